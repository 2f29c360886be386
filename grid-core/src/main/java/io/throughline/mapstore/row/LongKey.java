package io.throughline.mapstore.row;

import io.throughline.mapstore.internal.Serialized;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A serialized key that is too long for an index. The key's column holds its digest, which is its length, the type id of null and its
 * SHA-256. No key has that type id, so a digest never names the row of a short key.
 *
 * <p>Long keys are equal if their digests are. So a query by key needs to send and to return only digests.
 */
public final class LongKey implements Key {

    private static final int NULL_TYPE = 0;
    private static final int DIGEST_BYTES = Serialized.PAYLOAD_OFFSET + 32;

    private final Serialized digest;
    private final @Nullable Serialized whole;

    private LongKey(Serialized digest, @Nullable Serialized whole) {
        this.digest = digest;
        this.whole = whole;
    }

    static LongKey of(Serialized whole) {
        try {
            byte[] digest = ByteBuffer.allocate(DIGEST_BYTES)
                    .putInt(whole.bytes().length)
                    .putInt(NULL_TYPE)
                    .put(MessageDigest.getInstance("SHA-256").digest(whole.bytes()))
                    .array();
            return new LongKey(new Serialized(digest), whole);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JVM has SHA-256", impossible);
        }
    }

    static LongKey ofDigest(Serialized digest) {
        return new LongKey(digest, null);
    }

    static boolean isDigest(Serialized column) {
        return column.bytes().length == DIGEST_BYTES && column.type() == NULL_TYPE;
    }

    @Override
    public boolean isOnlyDigest() {
        return whole == null;
    }

    @Override
    public Object column() {
        return digest.bytes();
    }

    @Override
    public Serialized toObject() {
        if (whole == null) {
            throw new IllegalStateException("only the digest " + text() + " of a long key was read");
        }
        return whole;
    }

    @Override
    public String text() {
        return SerializedText.print(whole == null ? digest : whole);
    }

    /** Returns the size of the whole key, even if only its digest was read. */
    @Override
    public int estimatedBytes() {
        return ByteBuffer.wrap(digest.bytes()).getInt();
    }

    @Override
    public int compareTo(Key other) {
        return Arrays.compareUnsigned(digest.bytes(), (byte[]) other.column());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LongKey that && digest.equals(that.digest);
    }

    @Override
    public int hashCode() {
        return digest.hashCode();
    }
}
