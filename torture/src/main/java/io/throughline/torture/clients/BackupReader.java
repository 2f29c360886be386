package io.throughline.torture.clients;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.instance.impl.HazelcastInstanceImpl;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.Clock;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.PartitionSpecificRunnable;
import io.throughline.torture.format.KeyTexts;
import io.throughline.torture.format.ValueTexts;
import java.io.Serializable;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * A task that tells what a member would serve if it took over the partitions of which it is the first backup. It loads nothing and
 * changes nothing. Hazelcast has no public call for that, so the task reads the member's record store.
 */
final class BackupReader implements Callable<Map<String, String>>, HazelcastInstanceAware, Serializable {

    private static final long serialVersionUID = 1;
    private static final int FIRST_BACKUP = 1;

    private final String map;
    private final String[] keys;
    private transient @Nullable NodeEngineImpl engine;

    private BackupReader(String map, Collection<String> keys) {
        this.map = map;
        this.keys = keys.toArray(String[]::new);
    }

    /** Returns the values of those keys that are in their first backup's memory. */
    static Map<String, String> read(HazelcastInstance hazelcast, String map, Collection<String> keys)
            throws InterruptedException, ExecutionException {
        Map<String, String> held = new HashMap<>();
        for (Future<Map<String, String>> ofMember : hazelcast
                .getExecutorService("torture")
                .submitToAllMembers(new BackupReader(map, keys))
                .values()) {
            held.putAll(ofMember.get());
        }
        return held;
    }

    @Override
    public void setHazelcastInstance(HazelcastInstance member) {
        HazelcastInstanceImpl instance =
                member instanceof HazelcastInstanceProxy proxy ? proxy.getOriginal() : (HazelcastInstanceImpl) member;
        engine = instance.node.getNodeEngine();
    }

    @Override
    public Map<String, String> call() throws InterruptedException, ExecutionException {
        NodeEngineImpl member = Objects.requireNonNull(engine, "Hazelcast sets the instance before it runs a task");
        awaitEarlierBackups(member.getHazelcastInstance());
        Map<String, String> held = new HashMap<>();
        for (String key : keys) {
            Data data = member.toData(KeyTexts.key(key));
            int partition = member.getPartitionService().getPartitionId(data);
            if (member.getThisAddress()
                    .equals(member.getPartitionService().getPartition(partition).getReplicaAddress(FIRST_BACKUP))) {
                FutureTask<@Nullable String> read = new FutureTask<>(() -> value(member, partition, data));
                member.getOperationService().execute(new OnPartitionThread(partition, read));
                String value = read.get();
                if (value != null) {
                    held.put(key, value);
                }
            }
        }
        return held;
    }

    /**
     * On busy cores an owner may have excused this member, whose backups are then still on their way. An owner's answer comes behind them
     * on the same connection.
     */
    private static void awaitEarlierBackups(HazelcastInstance member) throws InterruptedException, ExecutionException {
        for (Future<Boolean> answer : member.getExecutorService("torture-echo")
                .submitToAllMembers(new Echo())
                .values()) {
            answer.get();
        }
    }

    private record Echo() implements Callable<Boolean>, Serializable {

        @Override
        public Boolean call() {
            return true;
        }
    }

    private @Nullable String value(NodeEngineImpl member, int partition, Data key) {
        MapService service = member.getService(MapService.SERVICE_NAME);
        RecordStore<?> store = service.getMapServiceContext().getExistingRecordStore(partition, map);
        Record<?> record = store == null ? null : store.getRecord(key);
        // Expiry is judged as on an owner: a backup keeps expired entries for some seconds more, but never serves them.
        return record == null || store.isExpired(key, Clock.currentTimeMillis(), false)
                ? null
                : ValueTexts.text(member.toObject(record.getValue()));
    }

    private record OnPartitionThread(int partition, Runnable task) implements PartitionSpecificRunnable {

        @Override
        public int getPartitionId() {
            return partition;
        }

        @Override
        public void run() {
            task.run();
        }
    }
}
