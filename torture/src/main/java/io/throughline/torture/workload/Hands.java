package io.throughline.torture.workload;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Request;
import java.util.List;

/** Makes calls and returns them as they were recorded. */
@FunctionalInterface
public interface Hands {

    /** Returns one operation for each key. */
    List<Operation> perform(Request request);

    default Operation perform(String key, Action asked) {
        return perform(Request.single(key, asked)).get(0);
    }

    /** Makes these calls in their order. A real client sends them all before it waits for an answer. */
    default void pipeline(List<Request> burst) {
        burst.forEach(this::perform);
    }
}
