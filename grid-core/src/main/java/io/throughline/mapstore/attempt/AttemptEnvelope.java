package io.throughline.mapstore.attempt;

import io.throughline.mapstore.internal.Serialized;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A value on its way to a member, with its attempt. Only clients hold one: where a member reads it, the plain value comes
 * out, and everyone else, in memory, backups and events, sees nothing else.
 */
public record AttemptEnvelope(Attempt attempt, Object value) {

    /** Of the serialized form, on every client and member. */
    public static final int TYPE_ID = 1_953_000_001;

    /** The version of envelopes that hold a {@link Serialized} value. Its bytes follow the id, after their length. */
    static final byte SERIALIZED_VERSION = 2;

    private static final int HEADER_BYTES = 1 + 2 * Long.BYTES + Integer.BYTES;

    /** Reads the attempt's id from an envelope of any version. Returns 0 if the envelope is too short, which opening it will report. */
    public static long idIn(byte[] sealed) {
        int offset = Serialized.PAYLOAD_OFFSET + 1 + Long.BYTES;
        return sealed.length < offset + Long.BYTES ? 0 : ByteBuffer.wrap(sealed).getLong(offset);
    }

    /**
     * Opens an envelope around a serialized value, without deserializing anything.
     *
     * @throws com.hazelcast.nio.serialization.HazelcastSerializationException if it is another kind of envelope, or is malformed
     */
    public static AttemptEnvelope open(Serialized sealed) {
        ByteBuffer in = ByteBuffer.wrap(sealed.bytes()).position(Serialized.PAYLOAD_OFFSET);
        if (in.remaining() < HEADER_BYTES + Serialized.PAYLOAD_OFFSET || in.get() != SERIALIZED_VERSION) {
            throw AttemptSerializer.invalid("a map with value-format any takes only version " + SERIALIZED_VERSION
                    + ". Give the client the members' throughline.yaml");
        }
        Attempt attempt = new Attempt(in.getLong(), in.getLong());
        if (attempt.deadline() <= 0 || in.getInt() != in.remaining()) {
            throw AttemptSerializer.invalid("its deadline or the length of its value is wrong");
        }
        Serialized value = new Serialized(Arrays.copyOfRange(sealed.bytes(), in.position(), in.limit()));
        if (value.type() == TYPE_ID) {
            throw AttemptSerializer.invalid("there is another envelope in it");
        }
        return new AttemptEnvelope(attempt, value);
    }
}
