package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.GetAllOperation;
import com.hazelcast.spi.impl.operationservice.OperationService;
import io.throughline.mapstore.hazelcast.shared.MissingInterceptors;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keys of one partition whose rows are to come into memory. They come as for a {@code getAll}: in turn with all that is written there, so
 * that no put is overwritten by what was read before it. Hazelcast's own {@code loadAll} (5.7.0, {@code BasicRecordStoreLoader}) reads
 * beside the puts that are under way, and has everything else in the partition wait until all is loaded.
 */
final class GivenKeys {

    /** What others write in the partition waits for one query with so many. */
    private static final int AT_A_TIME = 32;

    private static final Logger log = LoggerFactory.getLogger(GivenKeys.class);

    private final OperationService operations;
    private final String map;
    private final int partition;
    private final Runnable whenEnded;

    /** @param whenEnded called in any case, once */
    GivenKeys(OperationService operations, String map, int partition, Runnable whenEnded) {
        this.operations = operations;
        this.map = map;
        this.partition = partition;
        this.whenEnded = whenEnded;
    }

    /** Doesn't wait. After a failure the rest is left to be loaded when it is asked for. */
    void load(List<Data> keys) {
        if (keys.isEmpty()) {
            whenEnded.run();
            return;
        }
        int next = Math.min(AT_A_TIME, keys.size());
        var unused = get(List.copyOf(keys.subList(0, next))).whenComplete((values, failure) -> {
            if (failure == null) {
                load(keys.subList(next, keys.size()));
            } else {
                log.warn(
                        "{} entries of map {} are not loaded before somebody asks for them: {}",
                        keys.size(),
                        map,
                        failure.getMessage());
                whenEnded.run();
            }
        });
    }

    private CompletableFuture<?> get(List<Data> keys) {
        try {
            return operations.invokeOnPartitionAsync(MapService.SERVICE_NAME, new Load(map, keys), partition);
        } catch (RuntimeException notSent) { // with Hazelcast's back pressure, too many are under way
            return CompletableFuture.failedFuture(notSent);
        }
    }

    /** Unlike an application's getAll, it does not count as a use of the entries. */
    static final class Load extends GetAllOperation implements MissingInterceptors.NotNeeded {
        Load(String map, List<Data> keys) {
            super(map, keys);
        }
    }
}
