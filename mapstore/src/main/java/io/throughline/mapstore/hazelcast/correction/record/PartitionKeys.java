package io.throughline.mapstore.hazelcast.correction.record;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.GetAllOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.MultipleEntryOperation;
import com.hazelcast.map.impl.operation.steps.engine.State;
import io.throughline.mapstore.internal.Lists;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Leaves an operation only the keys of its own partition. Hazelcast (5.7.0) gives each partition all keys of an {@code executeOnKeys} or of
 * a member's {@code getAll}, so that every key would be looked at in every partition. Thread-safe.
 */
final class PartitionKeys {

    /** The operations of one call on one member share their collection of keys, which weak keys compare by identity. */
    private static final Cache<Collection<Data>, Map<Integer, List<Data>>> BY_CALL = Caffeine.newBuilder()
            .weakKeys()
            .weakValues()
            .executor(Runnable::run)
            .build();

    private PartitionKeys() {}

    /** Must be called before the operation's first step. */
    static void narrow(State state) {
        MapOperation operation = state.getOperation();
        if (!(operation instanceof MultipleEntryOperation || operation instanceof GetAllOperation)) {
            return;
        }
        // An operation with a call id was sent by itself, and shares its keys with no other.
        state.setKeys(
                operation.getCallId() == 0
                        ? byPartition(state).getOrDefault(state.getPartitionId(), List.of())
                        : Lists.filter(List.copyOf(state.getKeys()), GridRecordStore.of(state)::isInPartition));
    }

    private static Map<Integer, List<Data>> byPartition(State state) {
        var partitions = state.getOperation().getNodeEngine().getPartitionService();
        return BY_CALL.get(
                state.getKeys(), keys -> keys.stream().collect(Collectors.groupingBy(partitions::getPartitionId)));
    }
}
