package io.throughline.mapstore.store;

import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.batch.MapLanes;
import io.throughline.mapstore.batch.ShardLanes;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.hazelcast.Patches;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.correction.OperationQueues;
import io.throughline.mapstore.heap.HeapLimits;
import io.throughline.mapstore.heap.LoadBudget;
import io.throughline.mapstore.routing.Routes;
import io.throughline.mapstore.routing.ShardMap;
import io.throughline.mapstore.settings.HazelcastSettings;
import io.throughline.mapstore.shard.ShardMetrics;
import io.throughline.mapstore.shard.Standbys;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.table.MemberTables;
import io.throughline.mapstore.writer.Membership;
import io.throughline.mapstore.writer.MigrationRetries;
import io.throughline.mapstore.writer.Ownership;
import io.throughline.mapstore.writer.ShardWriter;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What a member needs to write through, whichever features it has. Its maps and its features share this. Thread-safe. */
public final class MemberCore {

    private final MemberInternals member;
    private final GridConfig config;
    private final MemberTables tables;
    private final Patches patches;
    private final MeterRegistry meters;
    private final Refusals refusals;
    private final Membership membership;
    private final Ownership ownership;
    private final MigrationRetries migrationRetries;
    private final HeapLimits heapLimits;
    private final OperationQueues queues;
    private final Routes routes;
    private final MapLanes lanes;
    private final Map<String, MemberShard> shards = new LinkedHashMap<>();

    /** @param whenFenced is told the shard's name, possibly more than once, and must not block */
    public MemberCore(
            MemberInternals member,
            MemberTables tables,
            Patches patches,
            ShardMap shardMap,
            List<ShardAccess> access,
            MeterRegistry meters,
            Consumer<String> whenFenced) {
        this.member = member;
        this.config = tables.config();
        this.tables = tables;
        this.patches = patches;
        this.meters = meters;
        this.refusals = Refusals.provide(member.hazelcast(), meters);
        this.membership = new Membership(member.hazelcast(), config.majority());
        membership.watch();
        this.ownership = new Ownership(member.partitionTable());
        // A retried write may have used up its timeout at the old owner, behind another write that did.
        this.migrationRetries =
                new MigrationRetries(ownership, config.write().timeout().multipliedBy(2));
        this.heapLimits = HeapLimits.ofThisJvm(config.tables().stream()
                .mapToInt(GridMapConfig::maxValueBytes)
                .max()
                .orElse(0));
        this.queues = new OperationQueues(config.partitions());
        this.routes = new Routes(shardMap, config.shardsOfUserTables());
        Executor threads = patches.storePool();
        Iterator<LoadBudget> budgets =
                LoadBudget.ofShards(access.size(), heapLimits, System::nanoTime).iterator();
        for (ShardAccess shard : access) {
            shards.put(shard.config().name(), newShard(shard, threads, budgets.next(), whenFenced));
        }
        this.lanes = mapLanes();
    }

    private MemberShard newShard(ShardAccess access, Executor threads, LoadBudget budget, Consumer<String> whenFenced) {
        String name = access.config().name();
        Duration lease = config.strictLease()
                ? HazelcastSettings.longestTtl(member.hazelcast().getConfig(), config)
                : Duration.ZERO;
        ShardWriter writer = new ShardWriter(name, membership, ownership, lease, whenFenced);
        int standbyConnections = config.readsFromStandbys() ? config.read().lanes() : 0;
        ShardLanes ofShard = new ShardLanes(
                access.pool(),
                new Standbys(access.config(), access.connections(), standbyConnections),
                writer,
                migrationRetries,
                new ShardMetrics(meters, name),
                config.write(),
                CommitGuard.of(config),
                config.read(),
                config.attempts().maxClockSkew(),
                config.connections().socketTimeout(),
                threads,
                budget);
        return new MemberShard(access, writer, ofShard);
    }

    private MapLanes mapLanes() {
        Function<String, ShardLanes> ofShard = name -> shard(name).lanes();
        return new MapLanes(
                IntStream.range(0, config.partitions())
                        .mapToObj(routes.shardMap()::shardOf)
                        .map(ofShard)
                        .toList(),
                routes.shardsOfUserTables().entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, map -> ofShard.apply(map.getValue()))));
    }

    /** Tells whether the member has joined, and hears a majority. */
    public boolean serves() {
        return member.isJoined() && membership.hearsMajority();
    }

    /** Returns the shards in the configuration's order. */
    public List<MemberShard> shards() {
        return List.copyOf(shards.values());
    }

    public MemberShard shard(String name) {
        return Objects.requireNonNull(shards.get(name));
    }

    public MemberInternals member() {
        return member;
    }

    public GridConfig config() {
        return config;
    }

    public MemberTables tables() {
        return tables;
    }

    public Patches patches() {
        return patches;
    }

    public MeterRegistry meters() {
        return meters;
    }

    public Refusals refusals() {
        return refusals;
    }

    public Membership membership() {
        return membership;
    }

    public Ownership ownership() {
        return ownership;
    }

    public MigrationRetries migrationRetries() {
        return migrationRetries;
    }

    public OperationQueues queues() {
        return queues;
    }

    public HeapLimits heapLimits() {
        return heapLimits;
    }

    public Routes routes() {
        return routes;
    }

    public MapLanes lanes() {
        return lanes;
    }
}
