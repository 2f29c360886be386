package io.throughline.cli.command.entries;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.cli.client.Failure;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.node.RawEntries;
import io.throughline.mapstore.internal.Serialized;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** One operation on a map by a client that lives for it. */
public final class OneOperation {

    private OneOperation() {}

    /**
     * @param show receives the value's bytes while the client is still connected
     * @throws CommandFailed if there is no answer
     */
    public static <R> Optional<R> get(
            RunningGrid grid, String map, String key, BiFunction<Serialized, RawEntries, R> show) {
        Object parsed = grid.key(map, key);
        return on(
                grid,
                client -> {
                    RawEntries entries = new RawEntries(client, client.getMap(map));
                    return entries.get(parsed).map(value -> show.apply(value, entries));
                },
                e -> Failure.of(e).toReadFailed("get of key '" + key + "' in map '" + map + "'", e));
    }

    /**
     * @param verb what is done to the key
     * @param operation receives the map and the parsed key
     * @throws CommandFailed if it was refused, or its outcome is unknown
     */
    public static void write(
            RunningGrid grid, String map, String verb, String key, BiConsumer<IMap<Object, Object>, Object> operation) {
        Object parsed = grid.key(map, key);
        on(
                grid,
                client -> {
                    grid.requireStored(client, map);
                    operation.accept(client.getMap(map), Serialization.forHazelcast(parsed));
                    return true;
                },
                e -> Failure.of(e).toWriteFailed(verb + " of key '" + key + "' in map '" + map + "'", e));
    }

    private static <R> R on(
            RunningGrid grid,
            Function<HazelcastInstance, R> operation,
            Function<RuntimeException, CommandFailed> failed) {
        HazelcastInstance client = grid.connectForOneOperation();
        try {
            return operation.apply(client);
        } catch (CommandFailed e) {
            throw e;
        } catch (RuntimeException e) {
            throw failed.apply(e);
        } finally {
            // The process ends now: no need to say goodbye, which would take longer than the operation.
            client.getLifecycleService().terminate();
        }
    }
}
