package io.throughline.torture.history;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One call of a client. It is recorded as one {@link Operation} for each key, because no call is atomic over keys.
 *
 * @param actions by key. They are kept in the order of the keys, so that transactions take their locks in one order
 */
public record Request(MapName map, Call call, Map<String, Action> actions) {

    public Request {
        actions = Collections.unmodifiableMap(new TreeMap<>(actions));
    }

    public Request(Call call, Map<String, Action> actions) {
        this(MapName.KV, call, actions);
    }

    public static Request single(String key, Action action) {
        return new Request(Call.SINGLE, Map.of(key, action));
    }

    public static Request ofEach(Call call, List<String> keys, Supplier<Action> action) {
        return new Request(call, keys.stream().collect(Collectors.toMap(key -> key, key -> action.get())));
    }

    /** The key of a call that takes one key. */
    public String key() {
        return actions.keySet().iterator().next();
    }

    /** The action of a call that takes one key. */
    public Action action() {
        return actions.values().iterator().next();
    }
}
