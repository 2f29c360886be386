package io.throughline.torture.clients;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.Request;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** The calls of one map of one client. Throws what the client throws. */
public interface GridCalls {

    /**
     * @param actions by key, with what was seen
     * @param direct whether the shard did it itself
     * @param servedByMembers the keys of which {@code direct} is not true
     */
    record Done(Map<String, Action> actions, boolean direct, Set<String> servedByMembers) {

        public Done(Map<String, Action> actions, boolean direct) {
            this(actions, direct, Set.of());
        }
    }

    Done call(Request request);

    /** Sends a {@link io.throughline.torture.history.Call#PIPELINED} call, and returns what waits for its result. */
    default Supplier<Done> send(Request request) {
        throw new UnsupportedOperationException("this client sends no bursts");
    }

    /** Whether a call that failed may have gone to the shard directly. */
    boolean mayGoDirectly();
}
