- op: add
  path: /spec/bootstrap
  value:
    recovery:
      source: earlier
      recoveryTarget: {targetTime: "@MOMENT@"} # Without this line, the whole archive is replayed.
      database: throughline
      owner: throughline_owner
      secret: {name: throughline-owner}
- op: add
  path: /spec/externalClusters
  value:
    - name: earlier
      plugin:
        name: barman-cloud.cloudnative-pg.io
        parameters: {barmanObjectName: backups, serverName: "@FROM@"}
- {op: add, path: /spec/plugins/0/parameters/serverName, value: "@TO@"}
