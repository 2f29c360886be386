package io.throughline.mapstore.feature.heap;

import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.batch.MapLanes;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.feature.heap.EarlyEviction.Held;
import io.throughline.mapstore.hazelcast.Patches;
import io.throughline.mapstore.hazelcast.entries.EntryRecordStore;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.hook.Hooks;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import io.throughline.mapstore.heap.Allowance;
import io.throughline.mapstore.heap.HeapLimits;
import io.throughline.mapstore.heap.LoadBudget;
import io.throughline.mapstore.heap.ShardShares;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberCore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Keeps calls from filling a member's heap. Bytes are counted wherever they can pile up, against the shares of {@link HeapLimits}:
 *
 * <ul>
 *   <li>{@link ClientGate}: the requests of clients, from the socket to the answer;
 *   <li>{@link CountedOperations}: the operations in each partition's queue, whoever sent them;
 *   <li>{@link LoadBudget}: rows on their way from the shards;
 *   <li>{@link GatheredAnswers} and {@link QueryAnswers}: answers that are put together from many partitions;
 *   <li>{@link Outboxes}: answers and events that clients have yet to read;
 *   <li>{@link MapAdmission}: the maps themselves;
 *   <li>{@link EarlyEviction} and {@link EmptyStores}: entries, backup copies and record stores, which get what the others leave.
 * </ul>
 *
 * <p>A thread of its own adds up the entries up to 20 times a second, so a put pays nothing for that. Thread-safe.
 */
public final class HeapGuard implements Feature, MapFeature {

    private static final long CHECK_EVERY_NANOS = 50_000_000;
    private static final int CHECKS_BETWEEN_SWEEPS = 20;

    /** Adding up visits every record store, so a member with more of them does it less often. */
    private static final long STORE_BYTES_PER_CHECK = 10_000L * HeapLimits.BYTES_OF_RECORD_STORE;

    private final Patches patches;
    private final NodeEngineImpl engine;
    private final Predicate<String> maps;
    private final HeapLimits limits;
    private final MapLanes mapLanes;
    private final Overloads overloads;
    private final ShardShares operations;
    private final GatheredAnswers gathered;
    private final Outboxes outboxes;
    private final ClientGates gates;
    private final EarlyEviction eviction;
    private final MapAdmission admission;
    private final RetainedStatistics statistics;
    private final EmptyStores emptyStores;
    private final HeapActivity activity;
    private volatile Held held = Held.NOTHING;
    private long checks;
    private boolean sumIsWanted = true;
    private long nextSum;
    private long nextSweep;
    private volatile boolean closed;

    public HeapGuard(MemberCore core) {
        MeterRegistry meters = core.meters();
        this.patches = core.patches();
        this.engine = core.member().engine();
        this.maps = core.config().storedMaps();
        this.limits = core.heapLimits();
        this.activity = new HeapActivity(Runtime.getRuntime()::freeMemory, limits.unnoticedGrowth());
        this.mapLanes = core.lanes();
        this.overloads = new Overloads(core.refusals()::answer, core.migrationRetries()::mayCome);
        this.operations =
                new ShardShares(limits.operations(), () -> mapLanes.all().size(), System::nanoTime);
        this.gathered = new GatheredAnswers(engine, limits);
        this.outboxes = new Outboxes(limits, engine.getNode().getClientEngine(), overloads);
        Counter pauses = Counter.builder("throughline.heap.pauses")
                .description("Times that the member stopped reading from a client because memory was short")
                .register(meters);
        this.gates = new ClientGates(limits, mapLanes, outboxes, overloads, pauses);
        Counter evicted = Counter.builder("throughline.heap.evictions")
                .description("Entries that their owner evicted before they expired because memory was short")
                .register(meters);
        this.statistics = new RetainedStatistics(
                engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext());
        this.emptyStores = new EmptyStores(engine, maps, statistics);
        this.eviction = new EarlyEviction(engine, limits, evicted, emptyStores::drop);
        Predicate<String> ofPatterns = name ->
                core.config().map(name).filter(GridMapConfig::sharesTable).isPresent();
        this.admission = new MapAdmission(engine, ofPatterns, limits, overloads, () -> held.neededStores());
        gauge(meters, "entries", guard -> guard.held.entries());
        gauge(meters, "maps", guard -> guard.admission.held() + guard.held.stores());
        gauge(meters, "requests", HeapGuard::requests);
        gauge(meters, "loads", HeapGuard::loaded);
        gauge(meters, "answers", HeapGuard::answers);
    }

    private void gauge(MeterRegistry meters, String holder, ToDoubleFunction<HeapGuard> bytes) {
        Gauge.builder("throughline.heap.held", this, bytes)
                .description("Bytes of the heap that entries, maps, requests, loads and answers hold")
                .baseUnit("bytes")
                .tag("by", holder)
                .register(meters);
    }

    @Override
    public void install() {
        patches.install(Patch.HEAP_LIMITS, this::putInto);
    }

    @Override
    public MapFeature forMap(MapWiring map) {
        return this;
    }

    @Override
    public void prepare(EntryRecordStore records) {
        records.queueIn(() -> new CountedOperations(this, records.getName(), records.getPartitionId()));
    }

    @Override
    public void beforeServing(int partition) {
        emptyStores.partitionGained(partition);
    }

    /** @throws ReflectiveOperationException if this Hazelcast has other fields; the limits that need none of them still apply */
    private void putInto(Hooks hooks) throws ReflectiveOperationException {
        Consumer<Throwable> whenBroken = failure -> patches.failed(Patch.HEAP_LIMITS, failure);
        gathered.whenBroken(whenBroken);
        Thread thread = new Thread(this::watch, "throughline-heap");
        thread.setDaemon(true);
        thread.start();
        hooks.queries().checkAnswers(new QueryAnswers(engine, maps, limits, overloads)::check);
        Consumer<Throwable> withoutGate = whenBroken
                .andThen(failure -> patches.failed(Patch.GATHERED_HITS, failure))
                .andThen(failure -> patches.failed(Patch.GATHERED_MISSES, failure))
                .andThen(failure -> patches.failed(Patch.GATHERED_WRITES, failure));
        hooks.messages().add(ClientMessages.Stage.HEAP_GATE, gates.atLogin(hooks.messages(), withoutGate));
        hooks.maps().onTransactionLock(gates::locked);
        admission.putInto(hooks.maps());
        hooks.maps().replaceStatistics(statistics);
        QueuedBytes.link();
    }

    /** Clients that wait are woken from here, so no failure may end this thread. */
    private void watch() {
        PeriodicTask task = new PeriodicTask("checks the heap", () -> closed);
        while (!closed) {
            LockSupport.parkNanos(this, CHECK_EVERY_NANOS);
            task.run(this::check);
        }
    }

    private void check() {
        outboxes.check();
        gates.check(entriesFillHeap());
        sumIsWanted |= activity.callsForSum() || held.evictable() > limitOfEntries() / 2;
        if (++checks >= nextSum && sumIsWanted) {
            sumIsWanted = false;
            held = eviction.held();
            nextSum = checks + 1 + (held.stores() + held.neededStores()) / STORE_BYTES_PER_CHECK;
            makeRoom();
        }
        boolean noRoom = entriesFillHeap() || outboxes.isFull();
        mapLanes.all().forEach(shard -> shard.loadBudget().block(noRoom));
    }

    private void makeRoom() {
        long limit = limitOfEntries();
        if (held.evictable() > limit) {
            eviction.shrink(held, limit);
        } else if (held.stores() > limits.spareRecordStores() && checks >= nextSweep) {
            nextSweep = checks + CHECKS_BETWEEN_SWEEPS;
            eviction.sweep();
        }
    }

    /** A value on its way to a shard or a backup is copied, and so is one that was loaded. */
    private long limitOfEntries() {
        return limits.entries(2 * (requests() + loaded()) + answers(), admission.held());
    }

    /** A client's write counts in both. */
    private long requests() {
        return Math.max(gates.held(), operations.held());
    }

    /** Each shard's budget knows the sum for all shards. */
    private long loaded() {
        return mapLanes.byPartition().get(0).loadBudget().held();
    }

    private long answers() {
        return outboxes.held() + gathered.held();
    }

    /** Whether entries that nobody has asked for would only push others out. */
    public boolean isShortOfRoom() {
        return EarlyEviction.isNearLimit(held.evictable(), limits.entries(0, admission.held()));
    }

    boolean entriesFillHeap() {
        return held.entries() > limits.entriesAtMost();
    }

    boolean mapsFillHeap() {
        return admission.held() > limits.mapsAtMost();
    }

    /** Drops the record store that Hazelcast has created for a refused operation, once that operation has ended. */
    void dropUnless(RecordStore<?> store, BooleanSupplier used) {
        int partition = store.getPartitionId();
        engine.getOperationService()
                .execute(new PartitionTask(
                        partition,
                        () -> emptyStores.drop(
                                partition, map -> map == store.getMapContainer() && !used.getAsBoolean())));
    }

    NodeEngineImpl engine() {
        return engine;
    }

    HeapLimits limits() {
        return limits;
    }

    LoadBudget loads(String map, int partition) {
        return mapLanes.of(map, partition).loadBudget();
    }

    Overloads overloads() {
        return overloads;
    }

    /** Each shard has its own allowance, so that operations which hang on one don't crowd out the others'. */
    Allowance operations(String map, int partition) {
        return operations.of(mapLanes.of(map, partition).shard());
    }

    GatheredAnswers gathered() {
        return gathered;
    }

    @Override
    public void close() {
        closed = true;
    }
}
