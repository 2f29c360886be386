package io.throughline.cli.transfer;

/**
 * How long a line of an import may be. A CSV row that spans several lines has the same limit as a whole.
 *
 * @param longestBytes a longer line is malformed
 * @param heldBytes the most that the reader keeps of a line while it looks for the line's end
 */
public record LineLimit(int longestBytes, int heldBytes) {

    /** JSON writes a control character of one byte as an escape of six. No other form of a value grows as much. */
    private static final int WORST_ESCAPE = 6;

    private static final int KEY_AND_SYNTAX_BYTES = 1 << 16;

    /** A CSV row may have large columns that are not imported, so lines up to this length are read if the heap allows it. */
    private static final int WITH_OTHER_COLUMNS_BYTES = 64 << 20;

    /** A line exists in several copies while it is decoded and parsed, some of them with two bytes for a character. */
    private static final int HEAP_PER_LINE_BYTE = 16;

    /** Every entry that the map can store fits the limit, so a small heap never makes a valid entry count as malformed. */
    public static LineLimit of(int maxValueBytes, long heapBytes) {
        long longest = Math.max(
                (long) WORST_ESCAPE * maxValueBytes + KEY_AND_SYNTAX_BYTES,
                Math.min(WITH_OTHER_COLUMNS_BYTES, heapBytes / HEAP_PER_LINE_BYTE));
        return new LineLimit((int) longest, (int) Math.min(longest, heapBytes / 4));
    }
}
