package io.throughline.mapstore.feature.combining;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.map.EntryProcessor;
import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which entry processors call their own map. They stay out of runs, because such a call makes the partition thread wait for the
 * run's commit. A null processor stands for a put or a get. Thread-safe.
 */
final class NestedCalls {

    private final Set<Class<?>> callers = Collections.newSetFromMap(Caffeine.newBuilder()
            .weakKeys()
            .executor(Runnable::run)
            .<Class<?>, Boolean>build()
            .asMap());

    boolean areExpectedOf(@Nullable EntryProcessor<?, ?, ?> processor) {
        return processor instanceof HazelcastInstanceAware
                || (processor != null && callers.contains(processor.getClass()));
    }

    void expectOf(@Nullable EntryProcessor<?, ?, ?> processor) {
        if (processor != null) {
            callers.add(processor.getClass());
        }
    }
}
