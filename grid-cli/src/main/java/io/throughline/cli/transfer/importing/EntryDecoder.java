package io.throughline.cli.transfer.importing;

import io.throughline.cli.transfer.Parsed;
import io.throughline.cli.transfer.csv.RoundNumbers;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.hazelcast.locks.LockEntries;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ObjectDescription;
import io.throughline.mapstore.row.PlainObjects;
import io.throughline.mapstore.row.ValueType;

/**
 * Turns the texts of a file's entry into the key and the value that the map takes. An object never changes its type on the way. The
 * methods throw an {@link IllegalArgumentException} for a text that is malformed, or that the map cannot hold.
 *
 * @param fileKeys the type of the keys that are not marked as {@code any}. If this is {@code any} too, nobody has said what they are
 * @param fileValues the same for the values
 * @param ofLocks whether the map is that of the locks and counters. The holders in a file do not hold the grid's locks
 */
public record EntryDecoder(
        KeyType mapKeys,
        ValueType mapValues,
        KeyType fileKeys,
        ValueType fileValues,
        ExpiryDecoder expiry,
        boolean ofLocks) {

    private static final KeyType ANY_KEYS = KeyType.of(KeyFormat.ANY);
    private static final ValueType ANY_VALUES = ValueType.of(ValueFormat.ANY);

    public EntryDecoder(
            KeyType mapKeys, ValueType mapValues, KeyType fileKeys, ValueType fileValues, ExpiryDecoder expiry) {
        this(mapKeys, mapValues, fileKeys, fileValues, expiry, false);
    }

    /** For a file that has the formats of the map, and a map whose rows do not expire. */
    public EntryDecoder(KeyType keys, ValueType values) {
        this(keys, values, keys, values, ExpiryDecoder.REFUSING);
    }

    /** @param spelling the key's text as an export would write it */
    public record DecodedKey(Object object, String spelling) {}

    public DecodedKey key(Parsed.Entry entry) {
        if (!entry.anyKey() && fileKeys.isSerialized()) {
            throw untyped("key", "text, long, integer or uuid");
        }
        KeyType type = entry.anyKey() ? ANY_KEYS : fileKeys;
        boolean isNumber = Number.class.isAssignableFrom(type.javaType());
        Object key = type.parse(isNumber ? RoundNumbers.ofKey(entry.key()) : entry.key());
        return new DecodedKey(convert("key", key, mapKeys.javaType()), type.print(key));
    }

    public Object value(Parsed.Entry entry) {
        if (!entry.anyValue() && fileValues.isSerialized()) {
            throw untyped("value", "text, json or binary");
        }
        Object value = (entry.anyValue() ? ANY_VALUES : fileValues).parse(entry.value());
        Object converted = convert("value", value, mapValues.javaType());
        return ofLocks && LockEntries.isLock(textOf(key(entry).object()))
                ? LockEntries.freed((String) converted)
                : converted;
    }

    /** A session counts as expired, whatever its times say. */
    boolean isSession(DecodedKey key) {
        return ofLocks && LockEntries.isSession(textOf(key.object()));
    }

    /** Returns an empty text for a key of another type. */
    static String textOf(Object key) {
        return (String) PlainObjects.withoutLoss(PlainObjects.serialize(key), String.class)
                .orElse("");
    }

    /** Only a map of {@code any} can hold Compact objects. */
    boolean needsSchemas() {
        return mapKeys.isSerialized() || mapValues.isSerialized();
    }

    private static IllegalArgumentException untyped(String part, String formats) {
        return new IllegalArgumentException(
                "the map has %1$s-format: any, and the file does not say which type this %1$s has. Name it with --%1$s-format %2$s"
                        .formatted(part, formats));
    }

    private static Object convert(String part, Object object, Class<?> wanted) {
        if (wanted.isInstance(object)) {
            return object;
        }
        Serialized serialized = PlainObjects.serialize(object);

        return PlainObjects.withoutLoss(serialized, wanted)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the %1$s is %2$s, and this map's %1$ss are %3$s. Import the file into a map with %1$s-format: any"
                                .formatted(part, ObjectDescription.kind(serialized), wanted.getSimpleName())));
    }
}
