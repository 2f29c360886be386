package io.throughline.cli.transfer;

/** Spaces of every kind: spreadsheets and web pages leave no-break ones, which look like any other. */
public final class Spaces {

    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final char ZERO_WIDTH_SPACE = '\u200B';

    private Spaces() {}

    public static boolean isSpace(char character) {
        return Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || character == BYTE_ORDER_MARK
                || character == ZERO_WIDTH_SPACE;
    }

    /** The text without those around it. */
    public static String strip(String text) {
        return strip(text, true, true);
    }

    public static String strip(String text, boolean before, boolean behind) {
        int from = 0;
        int to = text.length();
        while (before && from < to && isSpace(text.charAt(from))) {
            from++;
        }
        while (behind && from < to && isSpace(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }
}
