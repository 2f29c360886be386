package io.throughline.mapstore.store;

import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.FeedStatus;
import io.throughline.mapstore.LoadProgress;
import io.throughline.mapstore.PatchStatus;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.attempt.OpenedAttempts;
import io.throughline.mapstore.batch.MapLanes;
import io.throughline.mapstore.batch.ShardLanes;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.feed.FeedMember;
import io.throughline.mapstore.hazelcast.Patches;
import io.throughline.mapstore.hazelcast.access.ClockDifference;
import io.throughline.mapstore.hazelcast.access.Evictions;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.MemberMaps;
import io.throughline.mapstore.hazelcast.access.OrderedLeave;
import io.throughline.mapstore.hazelcast.access.PartitionGains;
import io.throughline.mapstore.hazelcast.correction.RowEnds;
import io.throughline.mapstore.hazelcast.feature.GetCounts;
import io.throughline.mapstore.hazelcast.feature.RefreshAhead;
import io.throughline.mapstore.hazelcast.feature.heap.HeapGuard;
import io.throughline.mapstore.hazelcast.feature.heap.Overloads;
import io.throughline.mapstore.hazelcast.feature.stored.StoredCalls;
import io.throughline.mapstore.heap.HeapLimits;
import io.throughline.mapstore.heap.LoadBudget;
import io.throughline.mapstore.routing.Routes;
import io.throughline.mapstore.routing.ShardMap;
import io.throughline.mapstore.scan.Scanners;
import io.throughline.mapstore.settings.HazelcastSettings;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardMetrics;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.shard.ShardPrimary;
import io.throughline.mapstore.shard.Standbys;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.writer.GridMembers;
import io.throughline.mapstore.writer.Membership;
import io.throughline.mapstore.writer.MigrationRetries;
import io.throughline.mapstore.writer.Ownership;
import io.throughline.mapstore.writer.ShardWriter;
import io.throughline.mapstore.writer.WriterKeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The stores of one member, and what they share: for each shard its writer, its lanes and its keeper. Thread-safe. */
public final class MemberStores implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(MemberStores.class);

    /** A shard that does not answer must not keep a member from leaving. */
    private static final Duration FAREWELL = Duration.ofSeconds(2);

    private final HazelcastInstance hazelcast;
    private final GridConfig config;
    private final Membership membership;
    private final Ownership ownership;
    private final GridMembers gridMembers;
    private final Evictions evictions;
    private final Map<String, ShardWriter> writers = new HashMap<>();
    private final Map<String, ShardLanes> lanes = new HashMap<>();
    private final List<WriterKeeper> keepers = new ArrayList<>();
    private final Map<String, RefreshAhead> refreshed = new ConcurrentHashMap<>();
    private final Routes routes;
    private final MapLanes mapLanes;
    private final Patches patches;
    private final HeapGuard heap;
    private final TombstonePurge purge;
    private final List<ExpiryPurge> expiryPurges;
    private final ChangeFeeds feeds;
    private final MapLoads loads;
    private final StoredCalls wholeMapCalls;
    private final MemoryOnlyMaps memoryOnly;

    /** Null if no map has the format any. */
    private final @Nullable SchemaKeeper schemas;

    /**
     * @param hazelcast a member that has not joined yet, so that no partition is gained unseen
     * @param gridId which grid the shards are of
     * @param pools of every shard, in the configuration's order
     * @param primaries through which those pools connect
     * @param connections by which the shards' standbys are reached, if loads go there
     * @param whenFenced told the shard, possibly more than once; must not block
     */
    public MemberStores(
            HazelcastInstance hazelcast,
            GridConfig config,
            UUID gridId,
            ShardMap shardMap,
            List<ShardPool> pools,
            Map<ShardConfig, ShardPrimary> primaries,
            ShardConnections connections,
            MeterRegistry meters,
            Consumer<String> whenFenced) {
        this.hazelcast = hazelcast;
        this.config = config;
        Refusals.provide(hazelcast, meters);
        MemberInternals member = MemberInternals.of(hazelcast);
        this.schemas = config.hasSerializedMaps() ? SchemaKeeper.start(member, config, pools) : null;
        this.gridMembers = new GridMembers(gridId, pools);
        this.patches = new Patches(member, config);
        patches.guardJoins(gridMembers);
        this.evictions = new Evictions(member);
        Executor threads = patches.storePool();
        this.membership = new Membership(hazelcast, config.majority());
        membership.watch();
        this.ownership = new Ownership(member.partitionTable());
        Duration lease =
                config.strictLease() ? HazelcastSettings.longestTtl(hazelcast.getConfig(), config) : Duration.ZERO;
        // One that waited for all of its time at the old owner, behind another one that did.
        MigrationRetries migrationRetries =
                new MigrationRetries(ownership, config.write().timeout().multipliedBy(2));
        int standbyConnections = config.readsFromStandbys() ? config.read().lanes() : 0;
        Map<String, Standbys> standbys = config.shards().stream()
                .collect(Collectors.toMap(
                        ShardConfig::name, shard -> new Standbys(shard, connections, standbyConnections)));
        HeapLimits heapLimits = HeapLimits.ofThisJvm(config.tables().stream()
                .mapToInt(GridMapConfig::maxValueBytes)
                .max()
                .orElse(0));
        Iterator<LoadBudget> loadBudgets =
                LoadBudget.ofShards(pools.size(), heapLimits, System::nanoTime).iterator();
        for (ShardPool pool : pools) {
            ShardWriter writer = new ShardWriter(pool.shard(), membership, ownership, lease, whenFenced);
            writers.put(pool.shard(), writer);
            ShardMetrics metrics = new ShardMetrics(meters, pool.shard());
            lanes.put(
                    pool.shard(),
                    new ShardLanes(
                            pool,
                            Objects.requireNonNull(standbys.get(pool.shard())),
                            writer,
                            migrationRetries,
                            metrics,
                            config.write(),
                            CommitGuard.of(config),
                            config.read(),
                            config.attempts().maxClockSkew(),
                            threads,
                            loadBudgets.next()));
        }
        this.routes = new Routes(shardMap, config.shardsOfUserTables());
        this.mapLanes = mapLanes();
        this.feeds = new ChangeFeeds(member, config, routes);
        for (ShardConfig shard : config.shards()) {
            ShardPool pool = pools.get(config.shards().indexOf(shard));
            FeedMember ofFeed = new MemberOfFeed(
                    member,
                    config,
                    membership,
                    Objects.requireNonNull(writers.get(shard.name())),
                    Objects.requireNonNull(lanes.get(shard.name())),
                    this::wire);
            feeds.watch(pool, Objects.requireNonNull(primaries.get(shard)), ofFeed, meters);
        }
        this.heap = new HeapGuard(
                member,
                config.storedMaps(),
                mapLanes,
                heapLimits,
                new Overloads(Refusals.of(hazelcast)::answer, migrationRetries::mayCome),
                meters);
        this.loads = new MapLoads(
                member,
                map -> Table.of(config.map(map).orElseThrow()),
                pools,
                config.read().timeout(),
                SpareMemory.of(member, heap::isShortOfRoom));
        this.wholeMapCalls = new StoredCalls(
                member,
                config,
                new Scanners(config, routes, primaries, connections),
                heapLimits,
                Refusals.of(hazelcast)::answer);
        patches.answerFromRows(wholeMapCalls);
        boolean canLoad = patches.install(
                mapLanes,
                heap,
                this::refreshAhead,
                loads,
                GetCounts.of(meters),
                HazelcastSettings.ofStoredMaps(hazelcast.getConfig(), config));
        new GridStart(
                        config.maps(),
                        loads,
                        () -> member.isJoined() && membership.hearsMajority(),
                        membership::isMaster,
                        () -> member.clusterSize() >= config.members()
                                && !member.hasOngoingMigration()
                                && feeds.haveBegun())
                .watch(canLoad);
        List<Table> expiring = config.tables().stream()
                .filter(GridMapConfig::rowsExpire)
                .map(Table::of)
                .toList();
        this.purge = new TombstonePurge(
                pools,
                config.tables().stream().map(Table::of).toList(),
                config.attempts().tombstoneRetention(),
                () -> member.isJoined() && membership.isMaster());
        PartitionGains.watch(
                member,
                partition -> routes.shardsOf(partition).stream()
                        .map(shard -> Objects.requireNonNull(writers.get(shard)))
                        .toList(),
                migrationRetries,
                feeds::gains,
                feeds::dropCopies);
        OrderedLeave leave = OrderedLeave.watch(member);
        pools.forEach(pool -> keepers.add(new WriterKeeper(
                pool, Objects.requireNonNull(writers.get(pool.shard())), member::isJoined, leave::begun)));
        purge.start();
        feeds.start();
        this.expiryPurges = pools.stream()
                .map(pool -> new ExpiryPurge(pool, expiring, () -> writablePartitions(member), new RowEnds(member)))
                .toList();
        expiryPurges.forEach(ExpiryPurge::start);
        this.memoryOnly = MemoryOnlyMaps.watch(member, config, meters);
        NearCacheWatch.start(member, config.storedMaps(), meters);
    }

    private List<Integer> writablePartitions(MemberInternals member) {
        return member.isJoined() && membership.hearsMajority()
                ? IntStream.range(0, config.partitions())
                        .filter(partition -> ownership.of(partition) == Ownership.State.MINE)
                        .boxed()
                        .toList()
                : List.of();
    }

    /** Called for each partition of a map, which all share the result. */
    private @Nullable RefreshAhead refreshAhead(String map) {
        double share = config.map(map).orElseThrow().refreshAhead();
        if (share == 0) {
            return null;
        }
        MemberInternals member = MemberInternals.of(hazelcast);
        if (!refreshed.containsKey(map)) {
            refreshed.keySet().retainAll(new MemberMaps(member).names()); // A pattern's maps come and go.
        }
        return refreshed.computeIfAbsent(
                map, absent -> new RefreshAhead(member, map, share, new BackgroundLoads(wire(map))));
    }

    /** Hazelcast does not tell the application that it ignores such settings. */
    private void warnOfIgnoredSettings(GridMapConfig map) {
        if (new MemberMaps(MemberInternals.of(hazelcast)).hasDynamicSettings(map.name())) {
            log.warn(
                    "The settings that were added at run time for map {} have no effect, because {} writes it through."
                            + " Put them into hazelcast.yaml",
                    map.name(),
                    map.setting());
        }
    }

    private MapLanes mapLanes() {
        Function<String, ShardLanes> ofShard = shard -> Objects.requireNonNull(lanes.get(shard));
        return new MapLanes(
                IntStream.range(0, config.partitions())
                        .mapToObj(routes.shardMap()::shardOf)
                        .map(ofShard)
                        .toList(),
                routes.shardsOfUserTables().entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, map -> ofShard.apply(map.getValue()))));
    }

    /** @throws RefusedException if throughline.yaml has no such map */
    public MapWiring wire(String map) {
        GridMapConfig mapConfig = config.map(map)
                .orElseThrow(() -> new RefusedException(
                        ErrorCode.MAP_UNDECLARED, "nothing was stored, as " + config.missing(map), null));
        if (mapConfig.sharesTable()) {
            warnOfIgnoredSettings(mapConfig);
        }
        return new MapWiring(
                hazelcast,
                OpenedAttempts.of(hazelcast),
                Table.of(mapConfig),
                mapLanes,
                config.write().timeout(),
                config.read().timeout(),
                evictions,
                ownership,
                !config.switchedOff().contains(Patch.SHARED_COMMITS),
                id -> schemas != null && schemas.isStored(id),
                feeds);
    }

    /**
     * The shards on which another grid's living writers were found. Waits until that is known of each, or for as long as given.
     */
    public List<String> shardsOfAnotherGrid(Duration patience) {
        long end = System.nanoTime() + patience.toNanos();
        for (ShardWriter writer : writers.values()) {
            writer.awaitUnknownWritersJudged(Duration.ofNanos(Math.max(0, end - System.nanoTime())));
        }
        return writers.entrySet().stream()
                .filter(writer -> writer.getValue().anotherGridWrites())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The members of this one's cluster that may own partitions, and write to no shard of this grid. */
    public List<String> strangers() {
        return gridMembers.strangers(hazelcast.getCluster().getMembers());
    }

    /** As {@link #strangers}, of a member that has just joined: others may have joined with it, and not shown yet that they are ours. */
    public List<String> strangersThatStay() {
        return gridMembers.strangersThatStay(hazelcast.getCluster()::getMembers);
    }

    /** Told the address of each that is turned away, and why. */
    public void onRefusedJoin(BiConsumer<String, String> listener) {
        gridMembers.onRefusal(listener);
    }

    /** To be called before a merge gives this member another UUID. */
    public void mergeBegins() {
        membership.mergeState().mergeBegins();
    }

    /** @return false if this member has to end */
    public boolean mergeEnds() {
        return membership.mergeState().mergeEnds();
    }

    /** Whether this member has lately heard a majority of the configured size. */
    public boolean hearsMajority() {
        return membership.hearsMajority();
    }

    /** What follows from its clock's difference from the cluster's time; empty where there is next to none. */
    public String clockRemark() {
        return ClockDifference.of(hazelcast).remark();
    }

    /** Maps in this member's memory that nobody has declared, where throughline.yaml doesn't say what becomes of such. */
    public List<String> undeclaredMaps() {
        return memoryOnly.names();
    }

    /** Of the maps with {@code initial-load}, on the member that loads them; else empty. */
    public List<LoadProgress> initialLoads() {
        return loads.progress();
    }

    public List<FeedStatus> changeFeeds() {
        return feeds.statuses();
    }

    public List<PatchStatus> patches() {
        return patches.statuses();
    }

    /** Finishes what is under way. To be called when Hazelcast calls no store any more. */
    @Override
    public void close() {
        feeds.close();
        purge.close();
        expiryPurges.forEach(ExpiryPurge::close);
        if (schemas != null) {
            schemas.close();
        }
        heap.close();
        loads.close();
        wholeMapCalls.close();
        lanes.values().forEach(ShardLanes::close);
        patches.close();
        keepers.forEach(WriterKeeper::end);
        long end = System.nanoTime() + FAREWELL.toNanos();
        keepers.forEach(keeper -> keeper.awaitEnd(Duration.ofNanos(end - System.nanoTime())));
    }
}
