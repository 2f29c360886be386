package io.throughline.mapstore.feature.wholemap;

import static java.util.stream.Collectors.groupingBy;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.GetAllOperation;
import com.hazelcast.spi.impl.NodeEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a page's entries into memory before a client's iterator gets them one by one.
 *
 * <p>The owners load them as for a {@code getAll}: in turn with the partition's writes, and within the heap's limits. The values that the
 * page has read are not used, because a write may have replaced them since. Stateless.
 */
final class ReadAhead {

    private static final Logger log = LoggerFactory.getLogger(ReadAhead.class);

    /** What {@code IMap.iterator()} asks for (5.7.0, {@code AbstractMapIterator}). That is less than one key for each partition. */
    private static final int DEFAULT_PAGE = 100;

    /** A caller that needs 4 ms for each entry still gets through these before they leave memory. */
    private static final int LARGE_PAGE = 1_000;

    /** A stalled owner must not hold up a thread that other calls on whole maps need. */
    private static final long PATIENCE_SECONDS = 2;

    private ReadAhead() {}

    /** Keeps a size that the caller has chosen. The first page stays small too, because the caller may want only a few entries. */
    static int pageSize(int asked, boolean first) {
        return asked == DEFAULT_PAGE && !first ? LARGE_PAGE : asked;
    }

    /** A load that fails is left to the iterator's own get, which then reports the cause. */
    static void load(NodeEngine engine, String map, List<Data> keys) {
        List<CompletableFuture<?>> loads = new ArrayList<>();
        try {
            keys.stream()
                    .collect(groupingBy(engine.getPartitionService()::getPartitionId))
                    .forEach((partition, ofPartition) -> loads.add(engine.getOperationService()
                            .invokeOnPartitionAsync(
                                    MapService.SERVICE_NAME, new GetAllOperation(map, ofPartition), partition)
                            .thenAcceptAsync(unusedValues -> {}, Runnable::run)));
            CompletableFuture.allOf(loads.toArray(CompletableFuture<?>[]::new)).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | HazelcastException failure) {
            log.debug("Some entries of map {} were not loaded ahead of an iterator", map, failure);
        }
    }
}
