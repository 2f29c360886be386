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
     */
    record Entry(
            long line, long end, long nextLine, String key, String value, boolean anyKey, boolean anyValue, Times times)
            implements Parsed {

        public Entry(long line, long end, long nextLine, String key, String value) {
            this(line, end, nextLine, key, value, false, false, Times.NONE);
        }
    }

    /** An entry's times as the file has them. A time that it lacks is empty. */
    record Times(String expiresAt, String maxIdle, String ttlEnd) {

        public static final Times NONE = new Times("", "", "");

        public boolean hasMaxIdle() {
            return !ExpiryText.isNever(maxIdle) && !maxIdle.equals("0");
        }

        public boolean arePermanent() {
            return ExpiryText.isNever(expiresAt) && !hasMaxIdle() && ExpiryText.isNever(ttlEnd);
        }
    }

    /** A Compact schema, which the entries after it may need. */
    record Schema(long line, long end, long nextLine, CompactSchema schema) implements Parsed {}

    /** A row at which an option must say how the whole file is to be read. */
    record Ambiguous(long line, long end, long nextLine, String reason) implements Parsed {}

    /** @param skippable whether it is certainly one row; if not, nobody can tell where the next row begins */
    record Malformed(long line, long end, long nextLine, String reason, boolean skippable) implements Parsed {}
}
