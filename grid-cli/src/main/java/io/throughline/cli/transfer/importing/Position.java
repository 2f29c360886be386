package io.throughline.cli.transfer.importing;

/**
 * A place in a file between two entries.
 *
 * @param offset in bytes
 * @param line that begins there, from 1
 */
public record Position(long offset, long line) {

    public static final Position START = new Position(0, 1);
}
