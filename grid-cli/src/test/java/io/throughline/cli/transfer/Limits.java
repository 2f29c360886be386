package io.throughline.cli.transfer;

/** The line limits that tests read with. */
public final class Limits {

    /** That of a map with the default {@code max-value-bytes}, and the heap that the launcher gives. */
    public static final LineLimit DEFAULT = LineLimit.of(1 << 20, 512 << 20);

    public static final LineLimit FORTY_BYTES = new LineLimit(40, 40);

    private Limits() {}
}
