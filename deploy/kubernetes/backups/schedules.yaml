# A backup of each shard at once, and then every night. The first field of a schedule is the second.
# If you change the interval, also change throughline.backup_hours in archiving.patch.yaml.
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: shard-1
spec:
  cluster: {name: shard-1}
  schedule: "0 0 2 * * *"
  immediate: true
  backupOwnerReference: cluster
  method: plugin
  pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: shard-2
spec:
  cluster: {name: shard-2}
  schedule: "0 0 2 * * *"
  immediate: true
  backupOwnerReference: cluster
  method: plugin
  pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}
