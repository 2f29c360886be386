package io.throughline.mapstore.config;

import java.util.Locale;

/** Whether a SCRAM login is tied to its TLS connection, so that nobody in between can pass it on; libpq's {@code channel_binding}. */
public enum ChannelBinding {
    DISABLE,
    PREFER,
    REQUIRE;

    /** Returns the word that throughline.yaml, libpq and pgjdbc use. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
