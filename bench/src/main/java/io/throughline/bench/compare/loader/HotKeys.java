package io.throughline.bench.compare.loader;

import io.throughline.bench.load.ledger.KeyNames;
import io.throughline.bench.load.ledger.StampedValues;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the name of each hot key and the value that was read last. Building a name and verifying a checksum for every get would take
 * about as long as a hit in a Near Cache. Other keys are not remembered. Thread-safe.
 */
final class HotKeys {

    private record Read(String value, int version) {}

    private final KeyNames names;
    private final StampedValues values;
    private final String[] hotNames;
    private final AtomicReferenceArray<@Nullable Read> lastReads;

    HotKeys(KeyNames names, StampedValues values, int count) {
        this.names = names;
        this.values = values;
        this.hotNames = IntStream.range(0, count).mapToObj(names::name).toArray(String[]::new);
        this.lastReads = new AtomicReferenceArray<>(count);
    }

    String name(int key) {
        return key < hotNames.length ? hotNames[key] : names.name(key);
    }

    /** Returns the same as {@link StampedValues#version}. */
    OptionalInt version(int key, String value) {
        if (key >= hotNames.length) {
            return values.version(key, value);
        }
        Read last = lastReads.get(key);
        if (last != null && last.value().equals(value)) {
            return OptionalInt.of(last.version());
        }
        OptionalInt version = values.version(key, value);
        version.ifPresent(number -> lastReads.set(key, new Read(value, number)));
        return version;
    }
}
