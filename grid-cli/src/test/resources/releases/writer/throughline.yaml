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
durability: standbys
undeclared-maps: store
excluded-maps: ["scratch-*"]
allowed-packages: [com.example]
whole-map-calls: stored
entry-ttl: memory
semantics: cache
speed-ups: {stacked-stores: true, early-loads: true, direct-hits: true, shared-commits: true, store-pool: true,
  coalesced-writes: true, inline-backup-acks: true, prompt-migrations: true, combined-processors: true,
  combined-writes: true, gathered-hits: true, member-reads: true, stacked-put-all: true, member-evictions: true,
  gathered-misses: true, gathered-writes: true}
management-center-writes: false
console: {enabled: true, show-values: true}
connections: {pool-size: 6, connect-timeout: 3s, socket-timeout: 6s, start-timeout: 1m, tls: prefer, channel-binding: prefer}
write: {timeout: 20s, queue-limit: 10000, batch-limit: 128, on-degraded: refuse}
read: {timeout: 20s, queue-limit: 10000, batch-limit: 128, lanes: 3, from: any}
attempts: {max-clock-skew: 90s, tombstone-retention: 720h}
fallback: {cache-timeout: 300ms, direct-timeout: 20s, overlay: 6s, connections: 3, queue-limit: 900}

maps:
  kv: {value-format: text, read-from: primary, refresh-ahead: 0.8}
  documents: {value-format: json, max-value-bytes: 65536, initial-load: recent}
  blobs: {value-format: binary, schema: pictures, whole-map-calls: memory}
  objects: {key-format: any, value-format: any}
  "orders-*": {key-format: long, value-format: text}
  codes: {value-format: text, entry-ttl: row}
  devices: {key-format: uuid, value-format: text}
  prices: {key-format: integer, value-format: text, read-from: primary, outside-writes: seen-at-once, keep-for: 6h}
  notes: {key-format: any, value-format: any, semantics: plain}
  __throughline.locks: {key-format: any, value-format: text, semantics: cache, entry-ttl: row, whole-map-calls: refuse}
  # The user's tables come last, because the first start has to leave them out.
  customers:
    table: customers
    shard: shard-1
    value-format: json
    allow-inserts: true
    outside-writes: seen-at-once
    columns:
      full_name: {field: name, read-only: false}
      secret: {omit: true}
  products: {table: products, shard: shard-2, key-column: code, value-format: columns, type-name: Product, read-only: false}
  deliveries: {table: deliveries, shard: shard-2, value-format: json, outside-writes: seen-at-once, same-for-all-users: false}
