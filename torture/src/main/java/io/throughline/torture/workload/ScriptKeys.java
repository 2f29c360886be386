package io.throughline.torture.workload;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.MapName;
import io.throughline.torture.history.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keys that only one script uses, and its calls on them. Immutable. */
public record ScriptKeys(Stage stage, MapName map, List<String> names) {

    /**
     * Makes up new keys, which are spread over the partitions.
     *
     * @param kind decides on the map and on the types of the keys
     * @param purpose becomes a part of their names
     */
    public static ScriptKeys of(Stage stage, Workload kind, String purpose, int count) {
        return new ScriptKeys(
                stage,
                kind.map(),
                Stream.generate(() -> kind.prefix() + "-" + purpose + "-" + stage.fresh())
                        .limit(count)
                        .toList());
    }

    public ScriptKeys firstHalf() {
        return new ScriptKeys(stage, map, names.subList(0, names.size() / 2));
    }

    public ScriptKeys secondHalf() {
        return new ScriptKeys(stage, map, names.subList(names.size() / 2, names.size()));
    }

    /** Writes new values with one call, and returns whether all were acknowledged. */
    public boolean putAll(Hands client, Call call) {
        return client
                .perform(new Request(
                        map, call, Request.ofEach(call, names, this::put).actions()))
                .stream()
                .allMatch(put -> put.outcome() == AnswerKind.OK);
    }

    public void getAll(Hands client, Call call) {
        client.perform(new Request(
                map,
                call,
                Request.ofEach(call, names, () -> new Action.Get(null)).actions()));
    }

    /** Returns each key by itself. */
    public List<ScriptKeys> singly() {
        return names.stream()
                .map(name -> new ScriptKeys(stage, map, List.of(name)))
                .toList();
    }

    /** Writes new values with one call for each key. */
    public void putEach(Hands client, Call call) {
        each(client, call, this::put);
    }

    public void getEach(Hands client) {
        each(client, Call.SINGLE, () -> new Action.Get(null));
    }

    /** Leaves the remaining keys out when the run ends. */
    public void each(Hands client, Call call, Supplier<Action> action) {
        for (String name : names) {
            if (stage.pause(Duration.ZERO)) {
                client.perform(new Request(map, call, Map.of(name, action.get())));
            }
        }
    }

    private Action put() {
        return new Action.Put(stage.fresh());
    }
}
