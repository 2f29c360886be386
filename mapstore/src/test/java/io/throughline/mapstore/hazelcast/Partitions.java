package io.throughline.mapstore.hazelcast;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.partition.impl.PartitionStateManager;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationparker.impl.OperationParkerImpl;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationAccessor;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds keys by their partition, and looks into what a member keeps of the map kv there. */
public final class Partitions {

    /** The shard of the keys that {@link #newKey} returns. */
    public static final String SHARD = "shard-1";

    private Partitions() {}

    public static int of(HazelcastInstance hazelcast, String key) {
        return hazelcast.getPartitionService().getPartition(key).getPartitionId();
    }

    public static String newKey(HazelcastInstance hazelcast) {
        return newKeys().filter(key -> of(hazelcast, key) % 2 == 0).findFirst().orElseThrow();
    }

    public static String neighbourOf(HazelcastInstance hazelcast, String key) {
        return newKeys()
                .filter(other -> of(hazelcast, other) == of(hazelcast, key))
                .findFirst()
                .orElseThrow();
    }

    private static Stream<String> newKeys() {
        return Stream.generate(() -> UUID.randomUUID().toString());
    }

    /** Returns the value in a member's memory, as owner or as backup, whether or not it has expired. */
    public static @Nullable String inMemory(HazelcastInstance member, String key) {
        NodeEngineImpl engine = engine(member);
        Record<?> record = onPartitionThread(member, key, store -> store.getRecord(engine.toData(key)));
        return record == null ? null : engine.toObject(record.getValue());
    }

    /** Drops an entry on one member alone, past the queue, as its expiry does. */
    public static void expire(HazelcastInstance member, String key) {
        onPartitionThread(member, key, store -> store.evict(engine(member).toData(key), true));
    }

    /** Waits until so many operations have arrived for a key's partition, and are in its queue or wait for a lock. */
    public static void awaitOperations(HazelcastInstance owner, String key, int count) {
        await().until(() -> count
                == onPartitionThread(
                        owner, key, store -> store.getOffloadedOperations().size() + parked(owner)));
    }

    /** Puts the queued calls just past their timeout. Hazelcast would fail much older ones, whose heartbeats seem to be missing. */
    public static void ageQueue(HazelcastInstance owner, String key, int length) {
        awaitOperations(owner, key, length);
        onPartitionThread(owner, key, store -> {
            for (Operation call : store.getOffloadedOperations()) {
                OperationAccessor.setInvocationTime(call, call.getInvocationTime() - call.getCallTimeout() - 1);
            }
            return true;
        });
    }

    /** Returns how many operations the member has run in a key's partition, for any map. */
    public static long operationsRun(HazelcastInstance member, String key) {
        return engine(member)
                .getOperationService()
                .getOperationExecutor()
                .getPartitionOperationRunners()[of(member, key)]
                .executedOperationsCount();
    }

    /** Marks a key's partition as a migration does that has stopped waiting for its writes. Only the partition's own thread would wait. */
    public static void markMigrating(HazelcastInstance owner, String key) {
        int partition = of(owner, key);
        CompletableFuture.runAsync(() -> marks(owner).trySetMigratingFlag(partition), task -> new Thread(task).start())
                .join();
    }

    public static void clearMigrating(HazelcastInstance owner, String key) {
        marks(owner).clearMigratingFlag(of(owner, key));
    }

    public static PartitionStateManager marks(HazelcastInstance member) {
        return engine(member).getNode().partitionService.getPartitionStateManager();
    }

    /** Returns the values of a key's rows in the map kv, on both shards. */
    public static List<String> rows(GridDatabase database, String key) {
        String sql = "SELECT value FROM kv.entries WHERE value IS NOT NULL AND key = '" + key + "'";
        return Stream.of(SHARD, "shard-2")
                .flatMap(shard -> database.query(shard, sql).stream())
                .toList();
    }

    private static int parked(HazelcastInstance member) {
        return ((OperationParkerImpl) engine(member).getOperationParker()).getTotalValidWaitingOperationCount();
    }

    public static <T> T onPartitionThread(HazelcastInstance member, String key, Function<RecordStore<?>, T> look) {
        int partition = of(member, key);
        MapService maps = engine(member).getService(MapService.SERVICE_NAME);
        CompletableFuture<T> seen = new CompletableFuture<>();
        engine(member)
                .getOperationService()
                .execute(new PartitionTask(
                        partition,
                        () -> seen.complete(
                                look.apply(maps.getMapServiceContext().getRecordStore(partition, "kv")))));
        return seen.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    public static NodeEngineImpl engine(HazelcastInstance member) {
        return ((HazelcastInstanceProxy) member).getOriginal().node.getNodeEngine();
    }

    /** Locks and transactions belong to a thread, so each caller gets a new one. */
    public static <T> FutureTask<T> inBackground(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task, "caller");
        thread.setDaemon(true);
        thread.start();
        return task;
    }
}
