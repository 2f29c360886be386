package io.throughline.torture.check;

import io.throughline.torture.history.Call;
import io.throughline.torture.history.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * Follows one client's operations on a key, in the order of their invocation. Each comes after the one before it. {@link BurstOrder} orders
 * the calls of one burst among themselves. For one thread.
 */
final class OwnOrder {

    private final List<Integer> current = new ArrayList<>();
    private List<Integer> before = List.of();
    private long invoked = Long.MIN_VALUE;

    void advanceTo(Operation operation) {
        boolean sameBurst = operation.call() == Call.PIPELINED && operation.invoked() == invoked;
        if (!sameBurst && !current.isEmpty()) {
            before = List.copyOf(current);
            current.clear();
        }
        invoked = operation.invoked();
    }

    /** Notes the last step of the current operation, which was acknowledged. */
    void add(int step) {
        current.add(step);
    }

    /** Returns the ids of the steps that the current operation must follow. */
    List<Integer> before() {
        return before;
    }
}
