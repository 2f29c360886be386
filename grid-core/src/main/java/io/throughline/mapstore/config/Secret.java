package io.throughline.mapstore.config;

import java.util.function.Supplier;

/**
 * A password. It never shows in {@link #toString}, so a logged config or exception can't give it away. Two secrets are equal if their
 * values are, wherever they come from.
 *
 * @param value the password as it was when the configuration was read
 * @param source gives the password as it is now; thread-safe
 */
public record Secret(String value, Supplier<String> source) {

    /** A password that never changes. */
    public Secret(String value) {
        this(value, () -> value);
    }

    /** The password to log in with now. One that came from a file is read from that file again. */
    public String current() {
        return source.get();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Secret secret && value.equals(secret.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return "(secret)";
    }
}
