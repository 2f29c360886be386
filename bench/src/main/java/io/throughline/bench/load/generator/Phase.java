package io.throughline.bench.load.generator;

/** The parts into which the freeze of a member divides a step. A step without a freeze has only the first. */
public enum Phase {
    BEFORE,
    DURING,
    AFTER
}
