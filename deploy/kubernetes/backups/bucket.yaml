# Where all shards keep their WAL and backups, each in a folder of its name. For Azure, Google Cloud and roles in place of keys, see
# https://cloudnative-pg.io/plugin-barman-cloud/docs/object_stores/
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  name: backups
spec:
  # A shard can be restored to any moment of this period.
  retentionPolicy: 7d
  configuration:
    # Name a bucket for this grid alone. No bucket can have the name below, so no stranger's gets your rows.
    destinationPath: s3://<your bucket>/throughline
    # For a store other than Amazon's:
    # endpointURL: https://s3.example.com
    s3Credentials:
      accessKeyId: {name: throughline-backups, key: ACCESS_KEY_ID}
      secretAccessKey: {name: throughline-backups, key: ACCESS_SECRET_KEY}
    wal:
      compression: zstd
      maxParallel: 4
    data:
      compression: lz4
      # The backup would otherwise wait for a checkpoint that is spread over most of checkpoint_timeout.
      immediateCheckpoint: true
