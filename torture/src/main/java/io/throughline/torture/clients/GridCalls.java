package io.throughline.torture.clients;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.Request;
import java.util.Map;

/** The calls of one map of one client. Throws what the client throws. */
public interface GridCalls {

    /**
     * @param actions by key, with what was seen
     * @param direct whether the shard did it itself
     */
    record Done(Map<String, Action> actions, boolean direct) {}

    Done call(Request request);

    /** Whether a call that failed may have gone to the shard directly. */
    boolean mayGoDirectly();
}
