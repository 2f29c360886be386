package io.throughline.mapstore.table;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a row still holds what was read from it. Members and PostgreSQL both compute it: 60 bits of the value's SHA-256, and one
 * bit that sets it apart from the versions of Hazelcast's entries, in whose place a transaction carries it.
 */
public final class Fingerprint {

    /** A write with this expects nothing of its row. */
    public static final long ANY = 0;

    /** The fingerprint of a key without an entry. */
    public static final long ABSENT = 1L << 61;

    private static final long PRESENT = 1L << 62;

    private Fingerprint() {}

    /** @param column what a load has read, or null if it found no entry */
    public static long of(@Nullable Object column) {
        if (column == null) {
            return ABSENT;
        }
        byte[] bytes = column instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : (byte[]) column;
        try {
            return (ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(bytes))
                                    .getLong()
                            >>> 4)
                    | PRESENT;
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JVM has SHA-256", impossible);
        }
    }

    public static boolean isOne(long version) {
        return version >= ABSENT;
    }

    /** Returns SQL for the fingerprint of an expression of the type bytea. */
    public static String inSql(String bytes) {
        return "(('x' || encode(sha256(" + bytes + "), 'hex'))::bit(60)::bigint | " + PRESENT + ")";
    }
}
