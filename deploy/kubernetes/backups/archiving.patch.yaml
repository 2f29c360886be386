# The plugin takes the place of spec.backup.barmanObjectStore, which CloudNativePG has announced to remove in 1.31.
- op: add
  path: /spec/plugins
  value:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters:
        barmanObjectName: backups
- op: remove
  path: /metadata/annotations/cnpg.io~1skipWalArchiving
# If all servers of a shard are lost, the writes of this period are lost with them. CloudNativePG's default is five minutes.
- op: add
  path: /spec/postgresql/parameters/archive_timeout
  value: 60s
