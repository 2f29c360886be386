# A member of the grid. Read by grid-member (--config), by an application's own member, and by a stock Hazelcast 5.7.
# The reference of every key: https://docs.hazelcast.com/hazelcast/5.7/configuration/understanding-configuration
hazelcast:
  cluster-name: throughline

  network:
    # The first member takes 5701, the next on the same machine 5702, and so on. grid-member's --port overrides this.
    port:
      auto-increment: true
      port-count: 100
      port: 5701
    # Without this, a member that was killed could not take its port back for a minute.
    reuse-address: true
    # Loopback only, but for grid-member's --address, the pod's own (members.yaml). Unless the grid is secure, whoever reaches a
    # member can do anything.
    interfaces:
      enabled: true
      interfaces:
        - 127.0.0.1
    join:
      auto-detection:
        enabled: false
      multicast:
        enabled: false
      tcp-ip:
        enabled: false
      # Every member's address, from the name server: no rights at the API server are needed. A tcp-ip list of names would not
      # do: beside "interfaces" Hazelcast drops each name that doesn't lead to this member itself (5.7, TcpIpJoiner).
      kubernetes:
        enabled: true
        service-dns: members
    rest-api:
      enabled: false
    memcache-protocol:
      enabled: false

  map:
    # Text. In SQL: SELECT value FROM kv.living WHERE key = '…'
    kv: &written-through
      in-memory-format: BINARY
      # Each entry has two backup replicas on other members. A put returns when both have it.
      backup-count: 2
      async-backup-count: 0
      # Each read is from the owner, as only there the order of writes is known.
      read-backup-data: false
      # What someone else wrote to the shard directly is seen after this at the latest.
      time-to-live-seconds: 5
      max-idle-seconds: 0
      # Hazelcast's own eviction is not needed: Throughline evicts entries early when the heap runs short (docs/operations/members.md).
      eviction:
        eviction-policy: NONE
      statistics-enabled: true
      # After a split the smaller side's entries are thrown away: the shards have what was acknowledged.
      merge-policy:
        class-name: DiscardMergePolicy
      map-store:
        enabled: true
        initial-mode: LAZY
        factory-class-name: io.throughline.mapstore.ThroughlineMapStoreFactory
        # Zero is write-through: a put returns when its shard's quorum has it.
        write-delay-seconds: 0
        # A store waits for a commit; a partition's thread must not.
        offload: true
    # JSON, kept byte for byte.
    documents: *written-through
    # byte[].
    blobs: *written-through

  # Not here: the split-brain protection "throughline-majority", which Throughline adds to every map by itself, since its
  # minimum follows from "members" in throughline.yaml. A stock member spells it out (docs/guides/embedded.md).

  executor-service:
    # Stores and loads run here, one thread for each partition that this member may own: with fewer, a shard that is
    # down takes them all and the healthy shard's puts wait behind it.
    hz:map-store-offloadable:
      pool-size: 271
      statistics-enabled: false

  serialization:
    # What Java serialization may make an object of: errors that members report to each other, collections, and
    # nothing that could run code. Strings, JSON and bytes need none of this. To allow classes of your own, list their
    # packages under allowed-packages in throughline.yaml. That opens this filter and the next one for them.
    java-serialization-filter:
      defaults-disabled: true
      blacklist:
        prefix:
          - com.hazelcast.jet.
          - com.hazelcast.shaded.
          - io.throughline.shaded.
          - java.lang.invoke.
          - java.lang.reflect.
          - java.util.logging.
          - java.util.prefs.
      whitelist:
        prefix:
          - "["
          - com.hazelcast.
          - io.throughline.
          - java.lang.
          - java.math.
          - java.time.
          - java.util.
          - javax.cache.expiry.
        class:
          - java.io.EOFException
          - java.io.IOException
          - java.io.InvalidClassException
          - java.io.NotSerializableException
          - java.io.ObjectStreamException
          - java.io.UncheckedIOException
          - java.net.BindException
          - java.net.ConnectException
          - java.net.SocketException
          - java.net.SocketTimeoutException
          - java.net.UnknownHostException
          - java.nio.channels.ClosedChannelException
          - javax.cache.CacheException
          - javax.cache.configuration.FactoryBuilder$SingletonFactory
          - javax.cache.configuration.MutableCacheEntryListenerConfiguration
          - javax.cache.integration.CacheLoaderException
          - javax.cache.integration.CacheWriterException
          - javax.cache.processor.EntryProcessorException
    # No class is filled by reflection from Compact data that a client sends.
    compact-serialization:
      zero-config-filter:
        defaults-disabled: false
        blacklist:
          prefix:
            - ""

  # Nothing that a client sends is run here.
  management-center:
    scripting-enabled: false
    console-enabled: false
    data-access-enabled: false
  user-code-deployment:
    enabled: false
  user-code-namespaces:
    enabled: false
  jet:
    enabled: false
    resource-upload-enabled: false
  sql:
    java-reflection-filter:
      defaults-disabled: true
      blacklist:
        prefix:
          - ""
  integrity-checker:
    enabled: false
  # For Management Center; Prometheus reads grid-member's /metrics.
  metrics:
    enabled: true
    management-center:
      enabled: true
    jmx:
      enabled: false

  properties:
    # Must be what the grid was made with (partitions in throughline.yaml); it can't be changed afterwards.
    hazelcast.partition.count: 271
    # Listen on the address above and on no other.
    hazelcast.socket.bind.any: false
    # The others replace a grid-member that is silent for this long (docs/operations/members.md).
    # throughline.max.silence.seconds: 2
    # Any member that is silent for this long is replaced. By then it has refused reads and writes, and what it held has
    # expired: 4 s of tolerance, two heartbeats, and the time to live.
    hazelcast.heartbeat.interval.seconds: 1
    hazelcast.max.no.heartbeat.seconds: 11
    # A client's connection is closed after this much silence, so that no write arrives on it later (docs/guides/clients.md).
    hazelcast.client.max.no.heartbeat.seconds: 30
    # Two members that hear the oldest one and not each other: after so many heartbeats it drops one of them.
    hazelcast.partial.member.disconnection.resolution.heartbeat.count: 5
    # At a first start a member's name may be known a moment later than the member.
    hazelcast.wait.seconds.before.join: 5
    # Two halves of a split look for each other this often.
    hazelcast.merge.first.run.delay.seconds: 10
    hazelcast.merge.next.run.delay.seconds: 10
    # No member answers reads of a partition that is migrating: the next owner may have taken a write already.
    hazelcast.partition.migration.stale.read.disabled: true
    # A new member, whose code isn't compiled yet, gets its partitions gradually (docs/operations/members.md). Hazelcast's default is 10, and
    # the second line keeps that for the repair of backup replicas, which would follow the first.
    hazelcast.partition.max.parallel.migrations: 2
    hazelcast.partition.max.parallel.replications: 10
    # A call that cannot skip a silent backup replica waits this long for it. The time must be at least one TTL.
    hazelcast.operation.backup.timeout.millis: 5000
    # An expired entry stays in memory until it is swept. As Hazelcast comes, a sweep takes 12 of 271 partitions every 5 s
    # and a tenth of each: at 2,500 puts/s practically nothing was swept within 90 s. This sweeps
    # everything every second, for no more processor time.
    hazelcast.internal.map.expiration.task.period.seconds: 1
    hazelcast.internal.map.expiration.cleanup.percentage: 100
    hazelcast.internal.map.expiration.cleanup.operation.count: 271
    # How long a member that leaves in order may take to give its partitions to the others.
    hazelcast.graceful.shutdown.max.wait: 60
    # grid-member leaves in order on SIGTERM itself. A stock member sets this to true, and
    # hazelcast.shutdownhook.policy to GRACEFUL.
    hazelcast.shutdownhook.enabled: false
    # A line when heap or processor are short, and nothing otherwise.
    hazelcast.health.monitoring.level: SILENT
    hazelcast.health.monitoring.delay.seconds: 30
    hazelcast.health.monitoring.threshold.memory.percentage: 90
    hazelcast.phone.home.enabled: false
    hazelcast.logging.type: slf4j
