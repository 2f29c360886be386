package io.throughline.mapstore.hazelcast;

import com.hazelcast.instance.BuildInfoProvider;
import com.hazelcast.internal.util.executor.ExecutorType;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import io.throughline.mapstore.batch.ShardLanes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads on which a member's stores wait for their commits where their lane doesn't begin them itself, as a pool of their
 * own. Hazelcast would take them from the member's cached threads, which ask for more work for a millisecond after each store
 * and go back: two more switches of threads a store (docs/threads.md).
 *
 * <p>Thread-safe.
 */
public final class StoreThreads implements Executor, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(StoreThreads.class);

    /** Without {@link GridOperations}. */
    private static final String PLAIN_OPERATIONS =
            "a transaction takes a row that has left memory for absent and may overwrite it, unless it calls getForUpdate first; a time"
                    + " to live of 0 keeps an entry for ever, whatever SQL writes; a delete can end in a NullPointerException though it is"
                    + " done, where its entry expires while the shard is slow; and gets of what is in memory wait for stores of their"
                    + " partition";

    /** Without {@link StackingExecutor}. */
    private static final String PLAIN_POOL =
            "when a member leaves, an operation that was on its way there can run twice at once: then its caller gets no answer (a"
                    + " put ends as unknown after two minutes, a get never), and what comes after it in its partition is done twice;"
                    + " and each store waits on a thread of its own, which is slower";

    /** Without {@link PatientNode}. */
    private static final String PLAIN_NETWORK =
            "a paused member can silence healthy ones, unless advanced-network is configured";

    private static final String POOL = ExecutionService.MAP_STORE_OFFLOADABLE_EXECUTOR;
    private static final long CHECK_EVERY_NANOS = 50_000_000;

    private final NodeEngineImpl engine;
    private final Executor pool;
    private final EarlyLoads earlyLoads;
    private volatile boolean closed;

    private StoreThreads(NodeEngineImpl engine) {
        this.engine = engine;
        this.pool = engine.getExecutionService().getExecutor(POOL);
        this.earlyLoads = new EarlyLoads(pool);
    }

    /**
     * To be called before the first store. {@code executor-service} in the member's configuration decides on the size, where
     * it names the pool.
     *
     * @param partitions one thread for each, where it doesn't
     */
    public static StoreThreads provide(NodeEngineImpl engine, int partitions) {
        try {
            engine.getExecutionService().register(POOL, partitions, Integer.MAX_VALUE, ExecutorType.CONCRETE);
        } catch (IllegalArgumentException alreadyThere) {
            log.debug("another map's store has brought Hazelcast's own pool up: {}", alreadyThere.getMessage());
        }
        return new StoreThreads(engine);
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    /**
     * From now on lanes begin the stores of their batches, on their own threads, hits don't wait for stores of other keys, and some
     * of Hazelcast's faults are corrected. Not on a Hazelcast that is not built as expected, nor on Enterprise, whose memory knows
     * its threads: the log says what can happen there (docs/stock-member.md).
     *
     * @param maps whose store is ours
     * @param refreshed those of them whose entries are to be refreshed
     * @param counts told of each get
     * @return whether entries can be refreshed, and whole maps be loaded
     */
    public boolean correctHazelcast(
            ShardLanes[] lanesByPartition,
            Set<String> maps,
            Map<String, RefreshAhead> refreshed,
            WholeMaps wholeMaps,
            GetCounts counts) {
        if (BuildInfoProvider.getBuildInfo().isEnterprise()) {
            log.warn(
                    "Hazelcast Enterprise is left as it is, with faults that Throughline corrects elsewhere: {}; {}; {}",
                    PLAIN_POOL,
                    PLAIN_OPERATIONS,
                    PLAIN_NETWORK);
            warnOfNoRefresh(refreshed.keySet());
            return false;
        }
        boolean ours = true;
        try {
            GridOperations.putInto(engine, maps, refreshed, wholeMaps, counts);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
            log.warn("this Hazelcast is built otherwise than 5.7.0 ({}), so {}", unknown.toString(), PLAIN_OPERATIONS);
            warnOfNoRefresh(refreshed.keySet());
            ours = false;
        }
        try {
            StackingExecutor.putInto(engine.getExecutionService(), POOL, lanesByPartition, maps, earlyLoads);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
            log.warn("this Hazelcast is built otherwise than 5.7.0 ({}), so {}", unknown.toString(), PLAIN_POOL);
        }
        Set<ShardLanes> lanes = Set.copyOf(List.of(lanesByPartition));
        Thread watch = new Thread(() -> watch(lanes), "throughline-stores");
        watch.setDaemon(true);
        watch.start();
        return ours;
    }

    private static void warnOfNoRefresh(Set<String> maps) {
        for (String map : maps) {
            log.warn("maps.{}.refresh-ahead has no effect on this Hazelcast: its entries expire as without it", map);
        }
    }

    private void watch(Set<ShardLanes> lanes) {
        while (!closed) {
            LockSupport.parkNanos(this, CHECK_EVERY_NANOS);
            lanes.forEach(ShardLanes::checkProgress);
            earlyLoads.checkProgress();
            PatientNode.checkProgress(engine.getNode());
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
