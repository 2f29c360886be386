# --- Written by ./grid up at each start:
members: 1
database: {password-file: ../postgres/secrets/throughline.password}
shards:
  shard-1: {hosts: ["127.0.0.1:15432", "127.0.0.1:15433", "127.0.0.1:15434"]}
  shard-2: {hosts: ["127.0.0.1:15435", "127.0.0.1:15436", "127.0.0.1:15437"]}
# --- From here on it is yours.

# All keys that this version had, but for those that name a grid's own files and servers.
grid: throughline
partitions: 271
strict-lease: false
connections: {pool-size: 6, connect-timeout: 3s, socket-timeout: 6s, start-timeout: 1m, tls: prefer}
write: {timeout: 20s, queue-limit: 10000, batch-limit: 128, on-degraded: refuse}
read: {timeout: 20s, queue-limit: 10000, batch-limit: 128, lanes: 3}
attempts: {max-clock-skew: 90s, tombstone-retention: 720h}
fallback: {cache-timeout: 300ms, direct-timeout: 20s, overlay: 6s, connections: 3, queue-limit: 900}

maps:
  kv: {value-format: text}
  documents: {value-format: json, max-value-bytes: 65536}
  blobs: {value-format: binary, schema: pictures}
