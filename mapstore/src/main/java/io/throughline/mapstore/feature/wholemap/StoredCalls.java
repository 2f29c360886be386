package io.throughline.mapstore.feature.wholemap;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.instance.impl.NodeState;
import com.hazelcast.internal.util.collection.PartitionIdSet;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.query.QueryResultSizeLimiter;
import com.hazelcast.query.Predicate;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationexecutor.impl.PartitionOperationThread;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionOn;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.config.WholeMapCalls;
import io.throughline.mapstore.hazelcast.Patches;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.correction.index.IndexScanProbe;
import io.throughline.mapstore.hazelcast.correction.index.TypedPredicates;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.hook.MapHooks;
import io.throughline.mapstore.heap.HeapLimits;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.store.RouteFollower;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.MemberTables;
import io.throughline.mapstore.table.open.Tables;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides by {@code whole-map-calls} who answers a call on a whole map. Hazelcast would ask every member for its partitions. With
 * {@code stored}, the member that receives the call reads all shards itself, so that each table is read once.
 *
 * <p>Calls arrive through {@link ClientCalls}, {@link MemberCalls} and {@link StoredQueryEngine}. Thread-safe.
 */
public final class StoredCalls implements Feature {

    /** Most of these wait for a shard's scanner or for the owners of keys. */
    private static final int CLIENT_THREADS = 32;

    private static final int WAITING_CALLS = 10_000;

    private final Patches patches;
    private final NodeEngineImpl engine;
    private final MapServiceContext context;
    private final GridConfig config;
    private final MemberTables memberTables;
    private final Scanners scanners;
    private final MemoryScans memoryScans;
    private final HeapLimits limits;
    private final AnswerBudget budget;
    private final QueryResultSizeLimiter hazelcastsLimit;
    private final Function<ThroughlineException, HazelcastException> answer;
    private final ExecutorService clientThreads;
    private final QueryCacheRepairs repairs;
    private final QueryCacheChecks checks;
    private final UnopenedMaps unopened;
    private final MemberInternals member;
    private final Function<String, Runnable> beforeGets;

    /** Building a table's SQL takes a tenth as long as a query that finds a few rows. */
    private final Cache<GridMapConfig, Table> tables =
            Caffeine.newBuilder().maximumSize(1_000).executor(Runnable::run).build();

    /** @param beforeGets gives what a member's own {@code IMap} of that name runs before each get */
    public StoredCalls(MemberCore core, Function<String, Runnable> beforeGets) {
        this.beforeGets = beforeGets;
        this.patches = core.patches();
        this.engine = core.member().engine();
        this.context = engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext();
        this.config = core.config();
        this.memberTables = core.tables();
        this.scanners = new Scanners(config, core.liveRoutes(), new RouteFollower(core)::follow);
        this.memoryScans = new MemoryScans(config);
        this.limits = core.heapLimits();
        this.budget = new AnswerBudget(limits);
        this.hazelcastsLimit = new QueryResultSizeLimiter(context, engine.getLogger(StoredCalls.class));
        this.answer = core.refusals()::answer;
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                CLIENT_THREADS,
                CLIENT_THREADS,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(WAITING_CALLS),
                Scanners.THREADS);
        threads.allowCoreThreadTimeOut(true);
        this.clientThreads = threads;
        this.repairs = new QueryCacheRepairs(core, this, context);
        this.checks = new QueryCacheChecks(this, repairs, context, limits);
        this.unopened = new UnopenedMaps(core, scanners);
        this.member = core.member();
    }

    @Override
    public void install() {
        patches.beforeMemoryScans(memoryScans::check);
        boolean memoryIsNotEnough =
                config.tables().stream().anyMatch(map -> map.wholeMapCalls() != WholeMapCalls.MEMORY);
        if (memoryIsNotEnough || config.tables().stream().anyMatch(GridMapConfig::hasUserTable)) {
            patches.require(Patch.WHOLE_MAP_CALLS);
        }
        patches.install(Patch.WHOLE_MAP_CALLS, hooks -> {
            hooks.context().wrapQueriesOfTransactions(hazelcasts -> new StoredQueryEngine(this, hazelcasts));
            PartitionCalls partitions = new PartitionCalls(engine, this::isWritable);
            MemberCalls.putInto(hooks.maps(), engine, config.storedMaps(), this, partitions, beforeGets);
            hooks.messages().add(ClientMessages.Stage.PARTITION_WRITES, partitions);
            hooks.messages().add(ClientMessages.Stage.WHOLE_MAP_CALLS, new ClientCalls(engine.getNode(), this));
            MapHooks.linkAccumulators();
            member.register(QueryCacheHandover.SERVICE_NAME, new QueryCacheHandover(context, repairs));
            hooks.maps().wrapQueries(hazelcasts -> new QueryCacheFiller(this, repairs, checks, hazelcasts));
            if (hasPlainMaps()) {
                unopened.putInto(hooks);
            }
        });
        if (memoryIsNotEnough && engine.getConfig().getJetConfig().isEnabled()) {
            patches.install(Patch.TOLERANT_INDEXES, hooks -> IndexScanProbe.run(context));
        }
    }

    @Override
    public void attach(MemberShard shard) {
        if (config.hasScannedMaps()) {
            shard.add(scanners.taskFor(shard.access()));
        }
    }

    @Override
    public void start() {
        if (config.hasScannedMaps()) {
            checks.start();
        }
        if (hasPlainMaps()) {
            unopened.start();
        }
    }

    private boolean hasPlainMaps() {
        return config.tables().stream().anyMatch(GridMapConfig::isPlain);
    }

    @Override
    public MapFeature forMap(MapWiring map) {
        return repairs;
    }

    PartitionIdSet ownPartitions() {
        return new PartitionIdSet(
                config.partitions(), engine.getPartitionService().getMemberPartitions(engine.getThisAddress()));
    }

    /** Every member calls this when a map has been destroyed. */
    void destroyed(String name) {
        unopened.destroyed(name);
    }

    private Table tableOf(GridMapConfig map) {
        return map.hasUserTable() ? memberTables.of(map) : tables.get(map, Tables::of);
    }

    private boolean isWritable(String name) {
        return config.map(name).filter(map -> !tableOf(map).isReadOnly()).isPresent();
    }

    boolean isPlain(String name) {
        return config.map(name).filter(GridMapConfig::isPlain).isPresent();
    }

    boolean hasUserTable(String name) {
        return config.map(name).filter(GridMapConfig::hasUserTable).isPresent();
    }

    /**
     * Refuses {@code clear} on a user's table, whose other programs need the rows. With {@code whole-map-calls: memory}, Hazelcast would
     * still delete those that happen to be in memory.
     */
    void checkClear(String name) {
        if (hasUserTable(name)) {
            Table table = tableOf(config.map(name).orElseThrow());
            throw answer.apply(new RefusedException(
                    ErrorCode.WHOLE_MAP_REFUSED,
                    "map '" + name + "' takes no clear, because that would delete the rows of your own table "
                            + table.name()
                            + ". Nothing was changed. To empty the cache, call evictAll. To delete rows, use SQL, or removeAll with"
                            + " a predicate.",
                    null));
        }
    }

    /** Returns whether {@code size}, queries and iterators see the rows of a map. */
    boolean seesRows(String name) {
        return config.map(name).filter(GridMapConfig::isScanned).isPresent();
    }

    /**
     * Deletes the rows of a plain map. Only the member that receives an application's {@code destroy} calls this, before it tells the others.
     * Hazelcast's own steps never delete, because they run on every member, may come late, and only log their failures.
     */
    void beforeDestroy(String name, @Nullable UUID caller) {
        if (isPlain(name)) {
            call(name, rows -> {
                writes(rows, caller).deleteAll();
                return true;
            });
        }
    }

    /** Returns whether a call is left to Hazelcast, which sees memory only. */
    boolean isForMemory(String name) {
        GridMapConfig map = config.map(name).orElse(null);
        if (map == null) {
            return true;
        }
        if (map.wholeMapCalls() != WholeMapCalls.MEMORY || memberTables.isOutOfService(name)) {
            return false;
        }
        memoryScans.warnOnce(name);
        return true;
    }

    /** Runs a call that is not {@linkplain #isForMemory for memory} on this thread. */
    <T extends @Nullable Object> T call(String name, Function<StoredRows, T> call) {
        try {
            GridMapConfig map = config.map(name).orElseThrow();
            check(map);
            StoredRows rows = new StoredRows(tableOf(map), scanners, context, limits.query());
            return rows.asMember(() -> call.apply(rows));
        } catch (ThroughlineException failure) {
            throw answer.apply(failure);
        }
    }

    private void check(GridMapConfig map) {
        if (engine.getNode().getState() == NodeState.SHUT_DOWN) {
            throw new HazelcastInstanceNotActiveException();
        }
        RefusedException outage = tableOf(map).outage();
        if (outage != null) {
            throw outage;
        }
        if (map.wholeMapCalls() == WholeMapCalls.MEMORY) {
            // The call came here only to be refused. A clear that was meant for memory must not delete every row.
            throw new RefusedException(
                    ErrorCode.MAP_OUT_OF_SERVICE,
                    "map '" + map.name()
                            + "' was out of service when this call arrived, and is back now. Repeat the call.",
                    null);
        }
        if (map.wholeMapCalls() == WholeMapCalls.REFUSE) {
            throw new RefusedException(
                    ErrorCode.WHOLE_MAP_REFUSED,
                    "map '" + map.name()
                            + "' takes no calls on all of its entries, such as size, queries, iterators and"
                            + " clear, because its whole-map-calls is refuse. Use keys, or set whole-map-calls: stored.",
                    null);
        }
        if (Thread.currentThread() instanceof PartitionOperationThread) {
            throw new IllegalThreadStateException("A call on all of map '" + map.name()
                    + "' cannot be made on a partition thread, for example from an entry processor.");
        }
        String protection = context.getMapContainer(map.name()).getSplitBrainProtectionName();
        if (protection != null) {
            engine.getSplitBrainProtectionService().ensureNoSplitBrain(protection, SplitBrainProtectionOn.READ);
        }
    }

    /**
     * Refuses a new listener whose predicate does not fit the columns of a user's table, and which would never hear an event.
     *
     * @param predicate serialized or not
     */
    void checkListener(String name, Object predicate) {
        if (hasUserTable(name)) {
            TypedPredicates.of(context.getMapContainer(name)).typed(engine.<Predicate<?, ?>>toObject(predicate));
        }
    }

    StoredQueries queries(StoredRows rows) {
        return new StoredQueries(rows, budget, hazelcastsLimit);
    }

    /** @param caller the client that has made the call, or null for this member */
    StoredWrites writes(StoredRows rows, @Nullable UUID caller) {
        return new StoredWrites(rows, budget, caller);
    }

    /** Hazelcast's threads for clients' requests are few, and must not wait for a shard. */
    void onClientThread(Runnable call) {
        try {
            clientThreads.execute(call);
        } catch (RejectedExecutionException full) {
            throw answer.apply(new RefusedException(
                    ErrorCode.OVERLOADED,
                    "this member is ending, or " + WAITING_CALLS
                            + " calls on whole maps wait in it. Slow down and try again.",
                    null));
        }
    }

    @Override
    public void close() {
        clientThreads.shutdownNow();
        checks.close();
        repairs.close();
        unopened.close();
        scanners.close();
    }
}
