package io.throughline.mapstore;

import io.throughline.mapstore.row.KeyParts;
import java.util.Arrays;

/** Makes the keys of a map on a table whose key has several columns (docs/guides/your-tables.md). */
public final class CompositeKey {

    private CompositeKey() {}

    /**
     * Returns the one spelling of a key. For example, {@code of(17, "a")} is {@code [17, "a"]}.
     *
     * @param parts in the order of the key's columns. Each is a {@code Short}, {@code Integer}, {@code Long}, {@code Boolean},
     *     {@code String} (also for an enum's label, and for a char(n) without its padding), {@code UUID}
     *     or {@code LocalDate}, a {@code LocalDateTime} for a timestamp, or an {@code Instant}, {@code OffsetDateTime} or
     *     {@code ZonedDateTime} for a timestamp with time zone.
     * @throws IllegalArgumentException if there are fewer than two parts, or a part is null, has another type, or is finer than a microsecond
     */
    public static String of(Object... parts) {
        if (parts.length < 2) {
            throw new IllegalArgumentException(
                    "Such a key has at least two parts. A key of one column is that column's value.");
        }
        return KeyParts.joined(Arrays.stream(parts).map(KeyParts::spelling).toList());
    }
}
