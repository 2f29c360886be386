package io.throughline.mapstore.feature.combining;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.map.EntryProcessor;
import io.throughline.mapstore.hazelcast.correction.GridRecordStore;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Learns which entry processors call their own map. Hazelcast runs such a call at once, on memory that lacks the writes of the run, so it is
 * safe only at the head of a run that ends there. A class may therefore follow other calls only after it has been a head without such a call.
 *
 * <p>A null processor stands for a put or a get. Thread-safe.
 */
final class NestedCalls {

    private final Map<Class<?>, Boolean> callsItsMap = Caffeine.newBuilder()
            .weakKeys()
            .executor(Runnable::run)
            .<Class<?>, Boolean>build()
            .asMap();

    boolean areExpectedOf(@Nullable EntryProcessor<?, ?, ?> processor) {
        return processor instanceof HazelcastInstanceAware
                || (processor != null && callsItsMap.getOrDefault(processor.getClass(), false));
    }

    boolean trusts(@Nullable EntryProcessor<?, ?, ?> processor) {
        return processor == null || !callsItsMap.getOrDefault(processor.getClass(), true);
    }

    /** Returns the result of deciding a call, and notes meanwhile whether its processor calls the map. */
    long watch(
            @Nullable EntryProcessor<?, ?, ?> processor,
            boolean isHead,
            GridRecordStore records,
            LongSupplier decision) {
        if (processor == null) {
            return decision.getAsLong();
        }
        records.onNestedCall(() -> {
            callsItsMap.put(processor.getClass(), true);
            if (!isHead) {
                throw new IllegalStateException("The entry processor "
                        + processor.getClass().getName() + " has called its map '" + records.getName()
                        + "', where it would miss the writes that share its commit. Run it again, and let it implement"
                        + " HazelcastInstanceAware (docs/reference/limits.md#hot-keys).");
            }
        });
        try {
            return decision.getAsLong();
        } finally {
            records.onNestedCall(() -> {});
            callsItsMap.putIfAbsent(processor.getClass(), false);
        }
    }
}
