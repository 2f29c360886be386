package io.throughline.cli.transfer;

import io.throughline.mapstore.compact.CompactSchema;

/** One entry of a file, or what stands where an entry should. */
public sealed interface Parsed {

    /** Where it begins, from 1. */
    long line();

    /** The position in the file, in bytes, behind it. */
    long end();

    /** The line behind it. */
    long nextLine();

    /**
     * @param value as the file has it: text, JSON, or bytes in Base64
     * @param anyKey whether the file marks the key as having the format {@code any}
     * @param expiresAt as the file has it; empty if the entry has no expiry time
     */
    record Entry(
            long line,
            long end,
            long nextLine,
            String key,
            String value,
            boolean anyKey,
            boolean anyValue,
            String expiresAt)
            implements Parsed {

        Entry(long line, long end, long nextLine, String key, String value) {
            this(line, end, nextLine, key, value, false, false, "");
        }
    }

    /** A Compact schema, which the entries after it may need. */
    record Schema(long line, long end, long nextLine, CompactSchema schema) implements Parsed {}

    /** @param skippable whether it is certainly one row; if not, nobody can tell where the next row begins */
    record Malformed(long line, long end, long nextLine, String reason, boolean skippable) implements Parsed {}
}
