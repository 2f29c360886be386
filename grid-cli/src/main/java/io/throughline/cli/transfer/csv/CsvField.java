package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.Spaces;

/**
 * @param text without its quotes
 * @param quoted whether it had some: only then do an empty field and outer spaces certainly mean what they say
 */
record CsvField(String text, boolean quoted) {

    static final CsvField NULL = new CsvField("", false);

    /** Neither quotes nor anything but spaces. */
    boolean isBlank() {
        return !quoted && Spaces.strip(text).isEmpty();
    }

    boolean hasOuterSpace() {
        return beginsWithSpace() || endsWithSpace();
    }

    /** Quotes that are there nevertheless may be the field's own. */
    boolean needsNoQuotes() {
        return quoted
                && !text.isEmpty()
                && Spaces.strip(text).equals(text)
                && text.chars().noneMatch(c -> c == '"' || c == '\t' || c == '\n' || c == '\r');
    }

    /** Spaces around quotes are gone, and those of an empty field may be. */
    boolean mayBeginWithPadding() {
        return quoted || text.isEmpty() || beginsWithSpace();
    }

    boolean mayEndWithPadding() {
        return quoted || text.isEmpty() || endsWithSpace();
    }

    boolean beginsWithSpace() {
        return !quoted && !text.isEmpty() && Spaces.isSpace(text.charAt(0));
    }

    boolean endsWithSpace() {
        return !quoted && !text.isEmpty() && Spaces.isSpace(text.charAt(text.length() - 1));
    }
}
