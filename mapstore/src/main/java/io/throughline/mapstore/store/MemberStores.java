package io.throughline.mapstore.store;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceImpl;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.servicemanager.impl.ServiceManagerImpl;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.LoadProgress;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.attempt.OpenedAttempts;
import io.throughline.mapstore.batch.ShardLanes;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.hazelcast.GetCounts;
import io.throughline.mapstore.hazelcast.HeapGuard;
import io.throughline.mapstore.hazelcast.JoinCheck;
import io.throughline.mapstore.hazelcast.Overloads;
import io.throughline.mapstore.hazelcast.RefreshAhead;
import io.throughline.mapstore.hazelcast.StoreThreads;
import io.throughline.mapstore.heap.HeapLimits;
import io.throughline.mapstore.heap.LoadBudget;
import io.throughline.mapstore.routing.ShardMap;
import io.throughline.mapstore.row.ValueCodec;
import io.throughline.mapstore.settings.HazelcastSettings;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardMetrics;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.shard.Standbys;
import io.throughline.mapstore.statement.MapTable;
import io.throughline.mapstore.writer.ClockDifference;
import io.throughline.mapstore.writer.GridMembers;
import io.throughline.mapstore.writer.Membership;
import io.throughline.mapstore.writer.MigrationRetries;
import io.throughline.mapstore.writer.OrderedLeave;
import io.throughline.mapstore.writer.Ownership;
import io.throughline.mapstore.writer.PartitionGains;
import io.throughline.mapstore.writer.ShardWriter;
import io.throughline.mapstore.writer.WriterKeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The stores of one member, and what they share: for each shard its writer, its lanes and its keeper. Thread-safe. */
public final class MemberStores implements AutoCloseable {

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
    private final ShardLanes[] lanesByPartition;
    private final StoreThreads threads;
    private final HeapGuard heap;
    private final TombstonePurge purge;
    private final MapLoads loads;
    private final MemoryOnlyMaps memoryOnly;

    /**
     * @param hazelcast a member that has not joined yet, so that no partition is gained unseen
     * @param gridId which grid the shards are of
     * @param pools of every shard
     * @param connections by which the shards' standbys are reached, if loads go there
     * @param whenFenced told the shard, possibly more than once; must not block
     */
    public MemberStores(
            HazelcastInstance hazelcast,
            GridConfig config,
            UUID gridId,
            ShardMap shardMap,
            List<ShardPool> pools,
            ShardConnections connections,
            MeterRegistry meters,
            Consumer<String> whenFenced) {
        this.hazelcast = hazelcast;
        this.config = config;
        Refusals.provide(hazelcast, meters);
        NodeEngineImpl engine = ((HazelcastInstanceImpl) hazelcast).node.getNodeEngine();
        this.gridMembers = new GridMembers(gridId, pools);
        JoinCheck.watch(engine.getNode(), gridMembers);
        this.evictions = new Evictions(engine);
        StoreThreads threads = StoreThreads.provide(engine, config.partitions());
        this.membership = new Membership(hazelcast, config.majority());
        membership.watch();
        this.ownership = new Ownership(engine.getPartitionService());
        Duration lease =
                config.strictLease() ? HazelcastSettings.longestTtl(hazelcast.getConfig(), config) : Duration.ZERO;
        // One that waited for all of its time at the old owner, behind another one that did.
        MigrationRetries migrationRetries =
                new MigrationRetries(ownership, config.write().timeout().multipliedBy(2));
        int standbyConnections = config.readsFromStandbys() ? config.read().lanes() : 0;
        Map<String, Standbys> standbys = config.shards().stream()
                .collect(Collectors.toMap(
                        ShardConfig::name, shard -> new Standbys(shard, connections, standbyConnections)));
        HeapLimits heapLimits = HeapLimits.ofThisJvm(config.maps().stream()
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
                            config.read(),
                            config.attempts().maxClockSkew(),
                            threads,
                            loadBudgets.next()));
        }
        this.lanesByPartition = new ShardLanes[shardMap.partitionCount()];
        for (int partition = 0; partition < lanesByPartition.length; partition++) {
            lanesByPartition[partition] = Objects.requireNonNull(lanes.get(shardMap.shardOf(partition)));
        }
        Set<String> maps = config.maps().stream().map(GridMapConfig::name).collect(Collectors.toSet());
        this.heap = new HeapGuard(
                engine,
                maps,
                lanesByPartition,
                heapLimits,
                new Overloads(Refusals.of(hazelcast)::answer, migrationRetries::mayCome),
                meters);
        heap.start();
        List<MapTable> tables = config.maps().stream().map(MapTable::of).toList();
        this.loads = new MapLoads(
                engine, tables, pools, config.read().timeout(), SpareMemory.of(engine, heap::isShortOfRoom));
        boolean canLoad =
                threads.correctHazelcast(lanesByPartition, maps, refreshed(engine), loads, GetCounts.of(meters));
        new GridStart(
                        config.maps(),
                        loads,
                        () -> engine.getClusterService().isJoined() && membership.hearsMajority(),
                        membership::isMaster,
                        () -> engine.getClusterService().getSize() >= config.members()
                                && !((InternalPartitionServiceImpl) engine.getPartitionService()).hasOnGoingMigration())
                .watch(canLoad);
        this.threads = threads;
        this.purge = new TombstonePurge(
                pools,
                tables,
                config.attempts().tombstoneRetention(),
                () -> engine.getClusterService().isJoined() && membership.isMaster());
        noteGains(engine, shardMap, migrationRetries);
        OrderedLeave leave = new OrderedLeave();
        services(engine).registerService(OrderedLeave.SERVICE_NAME, leave);
        pools.forEach(pool -> keepers.add(new WriterKeeper(
                pool,
                Objects.requireNonNull(writers.get(pool.shard())),
                engine.getClusterService()::isJoined,
                leave::begun)));
        purge.start();
        this.memoryOnly = MemoryOnlyMaps.watch(engine, config, meters);
    }

    private Map<String, RefreshAhead> refreshed(NodeEngineImpl engine) {
        return config.maps().stream()
                .filter(map -> map.refreshAhead() > 0)
                .collect(Collectors.toMap(
                        GridMapConfig::name,
                        map -> new RefreshAhead(
                                engine, map.name(), map.refreshAhead(), new BackgroundLoads(wire(map.name())))));
    }

    private void noteGains(NodeEngineImpl engine, ShardMap shardMap, MigrationRetries migrationRetries) {
        InternalPartitionServiceImpl partitions = (InternalPartitionServiceImpl) engine.getPartitionService();
        PartitionGains gains = new PartitionGains(
                partitions,
                () -> engine.getLocalMember().getUuid(),
                partition -> Objects.requireNonNull(writers.get(shardMap.shardOf(partition))),
                migrationRetries);
        services(engine).registerService(PartitionGains.SERVICE_NAME, gains);
    }

    private static ServiceManagerImpl services(NodeEngineImpl engine) {
        return (ServiceManagerImpl) engine.getServiceManager();
    }

    /** @throws RefusedException if throughline.yaml has no such map */
    public MapWiring wire(String map) {
        GridMapConfig mapConfig = config.map(map)
                .orElseThrow(() -> new RefusedException(
                        ErrorCode.MAP_UNDECLARED, "nothing was stored, as " + config.missing(map), null));
        return new MapWiring(
                hazelcast,
                OpenedAttempts.of(hazelcast),
                MapTable.of(mapConfig),
                ValueCodec.of(mapConfig),
                lanesByPartition,
                config.write().timeout(),
                config.read().timeout(),
                evictions,
                ownership);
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

    /** Finishes what is under way. To be called when Hazelcast calls no store any more. */
    @Override
    public void close() {
        purge.close();
        heap.close();
        loads.close();
        lanes.values().forEach(ShardLanes::close);
        threads.close();
        keepers.forEach(WriterKeeper::end);
        long end = System.nanoTime() + FAREWELL.toNanos();
        keepers.forEach(keeper -> keeper.awaitEnd(Duration.ofNanos(end - System.nanoTime())));
    }
}
