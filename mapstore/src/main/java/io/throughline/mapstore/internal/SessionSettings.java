package io.throughline.mapstore.internal;

/** Settings that every connection to a shard needs, whoever opens it. */
public final class SessionSettings {

    /**
     * With these, a row of a user's table is the same document in every process. The driver would use the JVM's time zone, and a server
     * may be set up to round floats or to escape bytes.
     */
    public static final String OF_DOCUMENTS =
            "SET TimeZone = 'UTC'; SET extra_float_digits = 1; SET bytea_output = 'hex'";

    private SessionSettings() {}
}
