package io.throughline.cli.transfer.csv;

import java.util.regex.Pattern;

/**
 * Marks CSV cells as text with an apostrophe, and removes the marks again. A spreadsheet evaluates an unmarked cell such as
 * {@code =1+1}, quoted or not, and turns {@code 007} or {@code 1/2} into a number or a date.
 */
final class SpreadsheetText {

    private static final String MARK = "'";

    /**
     * A spreadsheet that expects semicolons between fields begins new cells in the middle of ours, after a semicolon or a
     * line break. A formula at such a place gets a mark too. Apostrophes that are there already get one more, which makes
     * the change reversible.
     */
    private static final Pattern INNER_FORMULA = Pattern.compile("(?<=[;\r\n])(?=['\" ]*+[=+@-])");

    private static final Pattern INNER_MARK = Pattern.compile("(?<=[;\r\n])'(?=['\" ]*+[=+@-])");

    private static final Pattern FORMULA = Pattern.compile("\\s*+[=+@-].", Pattern.DOTALL);
    private static final Pattern SIGNED_NUMBER = Pattern.compile("\\s*+[+-]\\d*+\\.?\\d*+([eE][+-]?\\d++)?");

    private SpreadsheetText() {}

    static String marked(String text) {
        return MARK + INNER_FORMULA.matcher(text).replaceAll(MARK);
    }

    /** A cell without a mark, such as one that somebody added in the spreadsheet, stays as it is. */
    static String unmarked(String cell) {
        return cell.startsWith(MARK) ? INNER_MARK.matcher(cell.substring(1)).replaceAll("") : cell;
    }

    static boolean isFormula(String cell) {
        return FORMULA.matcher(cell).lookingAt() && !SIGNED_NUMBER.matcher(cell).matches();
    }
}
