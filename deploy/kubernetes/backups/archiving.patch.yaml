# The plugin takes the place of spec.backup.barmanObjectStore, which CloudNativePG has announced to remove in 1.31.
- op: add
  path: /spec/plugins
  value:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters:
        barmanObjectName: backups
# CloudNativePG reports WAL as archived even if it has nowhere to put it. This tells doctor and the alerts that it has.
- op: add
  path: /spec/postgresql/parameters/throughline.has_archive
  value: "on"
# The interval of schedules.yaml, by which doctor and the alerts tell that a backup is late.
- op: add
  path: /spec/postgresql/parameters/throughline.backup_hours
  value: "24"
# If all servers of a shard are lost, the writes of this period are lost with them. CloudNativePG's default is five minutes.
- op: add
  path: /spec/postgresql/parameters/archive_timeout
  value: 60s
