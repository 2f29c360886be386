package io.throughline.torture;

import io.throughline.torture.check.StoredValue;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.Masks;
import io.throughline.torture.history.Operation;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The keys that were used while Hazelcast had forgotten the interceptor. Their values count with or without a mask, and all other checks
 * still apply to them. Immutable.
 */
record InterceptorGap(Set<String> keys) {

    static InterceptorGap of(List<Operation> operations, Predicate<Operation> inGap) {
        return new InterceptorGap(
                operations.stream().filter(inGap).map(Operation::key).collect(Collectors.toUnmodifiableSet()));
    }

    Operation excuse(Operation operation) {
        if (!keys.contains(operation.key())) {
            return operation;
        }
        return new Operation(
                operation.id(),
                operation.client(),
                operation.kind(),
                operation.call(),
                operation.key(),
                bare(operation.action()),
                operation.invoked(),
                operation.completed(),
                operation.outcome());
    }

    List<StoredValue> excuse(String key, List<StoredValue> copies) {
        return keys.contains(key)
                ? copies.stream()
                        .map(copy -> new StoredValue(copy.copy(), Masks.bare(copy.value()), copy.end()))
                        .toList()
                : copies;
    }

    private static Action bare(Action action) {
        if (action instanceof Action.Get get) {
            return new Action.Get(Masks.bare(get.seen()));
        }
        return action instanceof Action.Swap swap ? new Action.Swap(Masks.bare(swap.seen()), swap.value()) : action;
    }
}
