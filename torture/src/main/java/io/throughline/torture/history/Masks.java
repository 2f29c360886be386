package io.throughline.torture.history;

/**
 * What the interceptor of {@link MapName#MASKED} does to a value. A value that it has missed or has seen twice, in either direction, becomes
 * a text that no client wrote. Stateless.
 */
public final class Masks {

    private static final String MASK = "~";
    private static final String HAD_NO_MASK = "!";

    private Masks() {}

    public static String mask(String text) {
        return MASK + text;
    }

    public static String unmask(String stored) {
        return stored.startsWith(MASK) ? stored.substring(MASK.length()) : HAD_NO_MASK + stored;
    }
}
