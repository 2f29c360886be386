package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapEntries;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.spi.impl.NodeEngine;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.hazelcast.shared.StoreErrors;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses keys and values whose faults the store can't see, because Hazelcast hands it only deserialized objects: a key that was sent
 * to another partition than its own, a key whose bytes are not UTF-8, and anything that this member can't deserialize.
 */
public final class InputCheck {

    private static final Set<Integer> KEY_TYPES = Arrays.stream(KeyFormat.values())
            .map(KeyType::of)
            .filter(type -> !type.isSerialized())
            .map(KeyType::serializedType)
            .collect(Collectors.toUnmodifiableSet());

    private static final Set<Integer> VALUE_TYPES = Stream.concat(
                    Arrays.stream(ValueFormat.values())
                            .map(ValueType::of)
                            .filter(type -> !type.isSerialized())
                            .map(ValueType::serializedType),
                    Stream.of(AttemptEnvelope.TYPE_ID))
            .collect(Collectors.toUnmodifiableSet());

    private record Entry(Data key, @Nullable Object value) {}

    private InputCheck() {}

    /**
     * Whether an entry has the serialized types that the store takes. Deserializing any other type runs other people's code, which may
     * take its time, so it must not happen on a partition thread or a lane.
     */
    public static boolean hasOwnTypes(Data key, @Nullable Object value, State state) {
        MapContainer map = state.getRecordStore().getMapContainer();
        return isOwnKey(key, map) && isOwnValue(value, map);
    }

    /** As {@link #hasOwnTypes}, for a key alone. The store still refuses a type that is not that of its map. */
    public static boolean isOwnKey(Data key, MapContainer map) {
        return KEY_TYPES.contains(key.getType())
                || StoreArguments.of(map).store().takesSerializedKeys();
    }

    /** An object in a map of serialized values has yet to be serialized, by the application's code. */
    private static boolean isOwnValue(@Nullable Object value, MapContainer map) {
        if (StoreArguments.of(map).store().takesSerializedValues()) {
            return value == null || value instanceof Data;
        }
        return !(value instanceof Data data)
                || VALUE_TYPES.contains(data.getType())
                || (data.isCompact() && StoreArguments.of(map).store().takesRecords());
    }

    /** Returns the given first step of an operation, or a step before it that may refuse the operation. */
    static Step<?> before(Step<?> first, State state) {
        try {
            List<Entry> foreign = checkAndFindForeign(state);
            return foreign.isEmpty() ? first : new Deserialization(foreign, first);
        } catch (RuntimeException refusal) {
            // Hazelcast answers the caller only for what is thrown inside a step.
            return RoutedStep.step(
                    ignored -> {
                        throw refusal;
                    },
                    null);
        }
    }

    private static List<Entry> checkAndFindForeign(State state) {
        List<Entry> foreign = new ArrayList<>(0);
        MapEntries entries = state.getMapEntries();
        if (state.getKey() != null) {
            boolean stored =
                    state.getStaticParams() == null || !state.getStaticParams().isTransient();
            check(state.getKey(), stored ? state.getNewValue() : null, state, foreign);
        } else if (entries != null) {
            for (int index = 0; index < entries.size(); index++) {
                check(entries.getKey(index), entries.getValue(index), state, foreign);
            }
        } else if (state.getKeys() != null) {
            // These get checkKey if they have to be loaded.
            for (Data key : state.getKeys()) {
                if (!isOwnKey(key, state.getRecordStore().getMapContainer())) {
                    foreign.add(new Entry(key, null));
                }
            }
        }
        return foreign;
    }

    private static void check(Data key, @Nullable Object value, State state, List<Entry> foreign) {
        checkKey(key, state.getOperation());
        if (!hasOwnTypes(key, value, state)) {
            foreign.add(new Entry(key, value));
        }
    }

    /** Tells whether a key has one of our own types and would pass {@link #checkKey}, without counting a refusal. */
    public static boolean accepts(Data key, GridRecordStore records) {
        MapContainer map = records.getMapContainer();
        if (StoreArguments.of(map).store().takesSerializedKeys()) {
            return true;
        }
        if (!isOwnKey(key, map)) {
            return false;
        }
        NodeEngine engine = map.getMapServiceContext().getNodeEngine();
        try {
            Data plain = engine.toData(engine.toObject(key));
            return plain.equals(key) && records.isInPartition(plain);
        } catch (RuntimeException unreadable) {
            return false;
        }
    }

    /** Refuses a key whose row would not be the one that the operation's partition is responsible for. */
    static void checkKey(Data key, MapOperation operation) {
        MapContainer map = operation.getMapContainer();
        // The row of a serialized key has its partition hash, so any strategy is right.
        if (!isOwnKey(key, map) || StoreArguments.of(map).store().takesSerializedKeys()) {
            return;
        }
        NodeEngine engine = operation.getNodeEngine();
        Object object = keyOf(key, operation);
        Data plain = engine.toData(object);
        if (!plain.equals(key)) {
            throw StoreErrors.of(operation)
                    .refused(
                            StoreErrors.Call.of(operation),
                            String.valueOf(object),
                            ErrorCode.KEY_INVALID,
                            "the key's bytes are " + (object instanceof String ? "not UTF-8" : "malformed"),
                            "Correct the key.");
        }
        int partition = engine.getPartitionService().getPartitionId(plain);
        if (partition != operation.getPartitionId()) {
            throw StoreErrors.of(operation)
                    .refused(
                            StoreErrors.Call.of(operation),
                            String.valueOf(object),
                            ErrorCode.KEY_INVALID,
                            "the key belongs to partition " + partition
                                    + ", and the caller's partitioning strategy has sent it to another one",
                            "The whole key decides on its partition and shard, so remove the strategy"
                                    + " (hazelcast.partitioning.strategy.class) from the client, or use a map with key-format: any.");
        }
    }

    private static @Nullable Object keyOf(Data key, MapOperation operation) {
        try {
            return StoreArguments.of(operation.getMapContainer()).key(key);
        } catch (RuntimeException | LinkageError failure) {
            throw unreadable(
                    operation,
                    "(unreadable)",
                    ErrorCode.KEY_TYPE,
                    "key",
                    failure,
                    "Send what the map's key-format takes: a string for text, a Long, an Integer or a UUID."
                            + " A map with key-format: any takes every type.");
        }
    }

    /** The error keeps the class that Hazelcast gives it, which programs may catch. */
    private static HazelcastSerializationException unreadable(
            MapOperation operation, String key, ErrorCode code, String part, Throwable failure, String wayOut) {
        // What follows the first sentence of Hazelcast's message sends the reader to its serialization settings.
        String reason = String.valueOf(failure.getMessage()).split("\\. |\\R", 2)[0];
        String what = "members can't deserialize the " + part + " (" + reason + ")";
        return new HazelcastSerializationException(StoreErrors.of(operation)
                .refused(StoreErrors.Call.of(operation), key, code, what, wayOut)
                .getMessage());
    }

    /** Tries on a thread of the pool what Hazelcast will deserialize for the store, so that a failure gets a code. */
    private record Deserialization(List<Entry> entries, Step<?> next) implements IMapOpStep {

        @Override
        public boolean isLoadStep() {
            return true;
        }

        @Override
        public void runStep(State state) {
            MapOperation operation = state.getOperation();
            for (Entry entry : entries) {
                Object key = keyOf(entry.key(), operation);
                if (entry.value() instanceof Data value && !isOwnValue(value, operation.getMapContainer())) {
                    checkValue(String.valueOf(key), value, operation);
                }
            }
        }

        private static void checkValue(String key, Data value, MapOperation operation) {
            try {
                operation.getNodeEngine().toObject(value);
            } catch (RuntimeException | LinkageError failure) {
                throw unreadable(
                        operation,
                        key,
                        ErrorCode.VALUE_TYPE,
                        "value",
                        failure,
                        "Send what the map's value-format takes: a string for text, a HazelcastJsonValue for json,"
                                + " a byte[] (in Python a bytearray) for binary. A map with value-format: any takes every type.");
            }
        }

        @Override
        public Step<?> nextStep(State state) {
            return next;
        }
    }
}
