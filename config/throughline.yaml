# yaml-language-server: $schema=throughline.schema.json

# What Throughline adds to a Hazelcast member: where the shards are, and which maps are written through to them.
# Every key with its bounds and reasons: docs/reference/configuration.md. Keys that are commented out show their default.

# grid: throughline               # the grid's name
# partitions: 271                 # the same as hazelcast.partition.count in hazelcast.yaml; fixed once the grid is made
# members: 3                      # the size that the cluster is meant to have; a majority of it must be heard to serve
# strict-lease: false             # true: what a member that was lost had owned is not written for one TTL (docs/internals/writers.md)
# resharding: false               # './grid shards enable' sets it, so that earlier releases refuse this file
# durability: standbys            # who keeps a second copy: standbys, provider (a managed service) or single (nobody)

# What becomes of a map that neither this file nor hazelcast.yaml names, such as a misspelt one. refuse: its operations fail, with
# the names that there are. memory: Hazelcast keeps it in memory and nowhere else, for plain caches beside the grid.
# With store it is written through, whatever the types of its keys and values (docs/guides/objects.md).
undeclared-maps: refuse

# What size, queries, iterators and clear see: all rows (stored), or only the entries in memory (memory). With refuse they fail.
# A map can have a value of its own for this key and the next two (docs/guides/whole-maps.md, docs/guides/expiry.md).
whole-map-calls: stored
# entry-ttl: memory               # row: the time to live that a put gives an entry ends it for good
# semantics: cache                # plain: maps behave as if they had no store, so evict deletes (docs/guides/drop-in.md)

# Logins, rights and TLS need a block named security, which --secure writes (docs/operations/security.md).

# For entry processors and other classes of your own, put their jars into the folder member-jars beside this file, and add a line
# such as "allowed-packages: [com.example.orders]" (docs/operations/members.md).

database:
  # name: throughline             # the database, of the same name on every shard
  # user: throughline             # reads and writes rows, nothing else
  password-file: secrets/throughline.password       # relative to this file, mode 0600; or password-env: NAME

# With this block a starting member makes and updates schemas and tables; without it, it only checks them.
migration:
  # user: throughline_owner       # owns the schemas and tables
  password-file: secrets/throughline_owner.password # or password-env: NAME

# Each shard: its primary and its standbys, in any order. Which one is primary is found at each connect.
shards:
  shard-1:
    hosts: ["127.0.0.1:15432", "127.0.0.1:15433", "127.0.0.1:15434"]
  shard-2:
    hosts: ["127.0.0.1:15442", "127.0.0.1:15443", "127.0.0.1:15444"]

# connections:
#   pool-size: 5                  # of one member to one shard; at least read.lanes + 3
#   connect-timeout: 2s           # for one host
#   socket-timeout: 5s            # a connection that is silent for longer is given up
#   tls: prefer                   # or disable, require, verify-ca, verify-full; the last two need root-certificate: FILE
#   channel-binding: prefer       # or disable, require; ties the login to the TLS connection
#   start-timeout: 30s            # how long a starting member waits for a shard that can't be reached

# write:
#   timeout: 15s                  # stores are sent again for this long while a primary is replaced
#   queue-limit: 20000            # stores waiting for one shard on one member; past it a store is refused
#   batch-limit: 256              # rows in one commit
#   on-degraded: refuse           # or warn: acknowledge what is on one machine only, while replication is not in force

# read:
#   timeout: 15s
#   queue-limit: 20000
#   batch-limit: 256              # keys in one query
#   lanes: 2                      # queries side by side, for one shard on one member
#   from: primary                 # or standby, any: who reads the rows that a miss needs; what is acknowledged is seen in any case

# attempts:
#   max-clock-skew: 60s           # how far ahead of a shard's clock a resilient client's deadline may be
#   tombstone-retention: 1h       # how long a deleted key is remembered, so that no late attempt brings it back

# For resilient clients, which read this file too (docs/internals/attempts.md); members read overlay only.
# fallback:
#   cache-timeout: 250ms          # how long an operation waits for the cache
#   direct-timeout: 15s           # how long it may take at its shard
#   overlay: 5s                   # what was written directly is read from the shard for so long: the maps' time to live
#   connections: 4                # of one client to one shard, at most
#   queue-limit: 1000             # operations waiting for one shard in one client; past it one is refused

# Changes that make Hazelcast faster (docs/guides/stock-member.md). Set one to false if you suspect it of a fault. No promise depends on them.
# speed-ups:
#   stacked-stores: true
#   stacked-put-all: true
#   early-loads: true
#   direct-hits: true
#   gathered-hits: true
#   shared-commits: true
#   combined-writes: true
#   combined-processors: true
#   member-reads: true
#   member-evictions: true
#   store-pool: true
#   coalesced-writes: true
#   inline-backup-acks: true
#   prompt-migrations: true

# The page on each member's health port (docs/operations/console.md).
# console:
#   enabled: true
#   show-values: false            # true: whoever reaches that port can read the value of any key

# The maps that are written through. Each has a PostgreSQL schema of its own on every shard, with a table "entries":
#   SELECT value FROM kv.entries WHERE key = 'a'
# A key-format is text (String, the default), long, integer or uuid. Keys and values of every type have the format any.
# A value-format is text (String), json (HazelcastJsonValue) or binary (byte[]). With "refresh-ahead: 0.8" an entry that is read in the
# last fifth of its time to live is loaded anew in the background, so that nobody waits for what is read all the time.
maps:
  kv:
    value-format: text
    # schema: kv                  # the map's name in lower case, with _ for punctuation
    # max-value-bytes: 1048576    # a larger value is refused before anything is sent
    # read-from: primary          # where it differs from read.from
    # initial-load: none          # or recent, all: rows that are brought into memory when the grid starts
    # outside-writes: after-ttl   # or seen-at-once: triggers tell the members what SQL changes (docs/guides/sql.md)
  documents:
    value-format: json
  blobs:
    value-format: binary
