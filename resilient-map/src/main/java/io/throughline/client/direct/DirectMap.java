package io.throughline.client.direct;

import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.row.InvalidRowException;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.row.TimeToLive;
import io.throughline.mapstore.table.DirectWrite;
import io.throughline.mapstore.table.DirectWrite.Kind;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Trait;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * One map's operations at the shards. Making one checks its key and value, and sends nothing. Keys and values of the format
 * {@code any} come and go as {@code Serialized}. Thread-safe.
 *
 * <p>Every method throws {@link io.throughline.mapstore.RefusedException} where the key or a value can't be a row's, and
 * {@link NullPointerException} where one is null, as Hazelcast's maps do: a null value would be a remove.
 */
public final class DirectMap {

    private final Table table;
    private final DirectGrid grid;

    DirectMap(Table table, DirectGrid grid) {
        this.table = table;
        this.grid = grid;
    }

    Table table() {
        return table;
    }

    public boolean hasSerializedKeys() {
        return table.keyType().isSerialized();
    }

    public boolean hasSerializedValues() {
        return table.valueType().isSerialized();
    }

    /** Tells whether the map has {@code value-format: columns}, so that its values come and go as {@code GenericRecord}. */
    public boolean hasRecords() {
        return table.config().hasRecords();
    }

    /** Returns what an attempt carries to a member for a value that {@link #put} has accepted. A record travels as JSON. */
    public Object inAttempt(Object value) {
        try {
            return table.inAttempt(value);
        } catch (InvalidRowException e) {
            throw new IllegalArgumentException(e);
        }
    }

    public DirectOperation put(Object key, Object value) {
        return write(Kind.PUT, key, given(value), null);
    }

    /**
     * @param ttl counted on the shard's clock from when the row is written
     * @throws IllegalArgumentException if the time to live is not positive
     * @throws io.throughline.mapstore.RefusedException if the map lacks {@code entry-ttl: row}
     */
    public DirectOperation put(Object key, Object value, Duration ttl) {
        return write(Kind.PUT, key, given(value), null, Objects.requireNonNull(ttl, "the time to live is null"));
    }

    /** Leaves a tombstone, so that nothing late brings the key back. */
    public DirectOperation remove(Object key) {
        return write(Kind.REMOVE, key, null, null);
    }

    public DirectOperation putIfAbsent(Object key, Object value) {
        return write(Kind.PUT_IF_ABSENT, key, given(value), null);
    }

    /** Takes a time to live as {@link #put(Object, Object, Duration)} does. */
    public DirectOperation putIfAbsent(Object key, Object value, Duration ttl) {
        return write(
                Kind.PUT_IF_ABSENT, key, given(value), null, Objects.requireNonNull(ttl, "the time to live is null"));
    }

    /**
     * Makes the entry permanent, as Hazelcast's replace does.
     *
     * @param expected compared with the row's value byte for byte, and in a user's table field by field
     */
    public DirectOperation replace(Object key, Object expected, Object value) {
        return write(Kind.REPLACE, key, given(value), given(expected));
    }

    /** @param readNanos the {@link System#nanoTime} after which a write of the row, or a clear of its cache, keeps this value out */
    public DirectOperation fill(Object key, Object value, @Nullable Duration ttl, long readNanos) {
        DirectOperation fill = write(Kind.FILL, key, given(value), null, ttl);
        fill.wasReadAt(readNanos);
        return fill;
    }

    public DirectRead read(Object key) {
        RowAddress row = address(Verb.LOAD, key);
        return new DirectRead(row, grid.shardOf(table, row.partition()).reads(table));
    }

    private DirectOperation write(Kind kind, Object key, @Nullable Object value, @Nullable Object expected) {
        return write(kind, key, value, expected, null);
    }

    private DirectOperation write(
            Kind kind, Object key, @Nullable Object value, @Nullable Object expected, @Nullable Duration ttl) {
        RowAddress row = address(kind.verb(), key);
        if (ttl != null && !table.has(Trait.ROW_ENDS)) {
            throw row.lifetimeRefused();
        }
        long ttlMillis = ttl == null ? TimeToLive.NONE : TimeToLive.of(ttl);
        DirectWrite write = new DirectWrite(
                kind,
                row,
                value == null ? null : row.check(value),
                expected == null ? null : row.checkExpected(expected),
                newId(kind),
                ttlMillis);
        return new DirectOperation(write, grid.shardOf(table, row.partition()));
    }

    // A caller that isn't checked for nulls may bring one.
    private static Object given(@Nullable Object value) {
        return Objects.requireNonNull(value, "a value is null; remove takes a key away");
    }

    /** Odd where a condition decides: what was written without one overwrites whatever came before it. */
    private static long newId(Kind kind) {
        long random = ThreadLocalRandom.current().nextLong();
        return kind.conditional() ? random | 1 : random & ~1;
    }

    RowAddress address(Verb verb, Object key) {
        Objects.requireNonNull(key, "the key is null");
        if (!table.keyType().javaType().isInstance(key)) {
            // It has no partition here. Only a caller that has defeated the compiler's check of K can bring one.
            throw new ClassCastException("a key of map '" + table.map() + "' must be a "
                    + table.keyType().javaType().getName() + ", not a "
                    + key.getClass().getName());
        }
        int partition = KeyPartition.of(table.keyType(), key, grid.config().partitions());
        RowAddress row = RowAddress.of(
                verb, table, key, partition, grid.shardOf(table, partition).name());
        grid.requireRight(row, verb);
        return row;
    }

    /** Quotes a key as the errors of its operations do. */
    public static String shown(Object key) {
        return RowOperation.shown(String.valueOf(key));
    }
}
