package io.throughline.client;

import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import io.throughline.client.direct.DirectMap;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.Serialized;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts between an application's objects and what a map's rows take. Only the formats {@code any} and {@code columns} change them.
 * Thread-safe.
 *
 * @param fits null, or a check of each object that is read against its bytes
 */
record RowObjects(
        DirectMap rows,
        Serialization serialization,
        Executor deserializers,
        @Nullable BiPredicate<byte[], Object> fits) {

    Object key(Object key) {
        return rows.hasSerializedKeys()
                ? serialization.serializeKey(Objects.requireNonNull(key, "the key is null"))
                : key;
    }

    Object value(Object value) {
        Objects.requireNonNull(value, "a value is null; remove takes a key away");
        if (rows.hasRecords()) {
            return serialization.asRecord(value);
        }
        if (rows.hasSerializedValues()) {
            return serialization.serialize(value);
        }
        // The caller may reuse its array while the write waits for its turn or falls back.
        return value instanceof byte[] bytes ? bytes.clone() : value;
    }

    // The caller has named the type of the map's values as V.
    @SuppressWarnings("unchecked")
    <V, R> CompletableFuture<R> fromRow(@Nullable Object value, Function<@Nullable V, R> answer) {
        return value instanceof Serialized || value instanceof GenericRecord
                ? CompletableFuture.supplyAsync(() -> answer.apply((V) toObject(value)), deserializers)
                : CompletableFuture.completedFuture(answer.apply((V) value));
    }

    /** An object may wait for its Compact schema, which Hazelcast's own threads must not do. */
    Executor whereValuesMayBeRead() {
        return rows.hasSerializedValues() || rows.hasRecords() ? deserializers : Runnable::run;
    }

    /** Must run on {@link #whereValuesMayBeRead}. */
    @SuppressWarnings("unchecked") // The caller has named the type of the map's values as V.
    <V> Reading<V> fromMember(@Nullable Serialized value) {
        return new Reading<>(value == null ? null : (V) toObject(value), ServedBy.CACHE);
    }

    /** A record from the shard is serialized first, so that the application gets the same class as from a member. */
    private Object toObject(Object value) {
        Serialized stored = value instanceof Serialized bytes ? bytes : serialization.serialize(value);
        Object object = serialization.deserialize(stored);
        if (fits != null && !fits.test(stored.bytes(), object)) {
            throw new HazelcastSerializationException(
                    "the row lacks a field of today's " + object.getClass().getName() + " or of its parts");
        }
        return object;
    }
}
