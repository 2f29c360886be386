package io.throughline.cli.transfer.csv;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the whole numbers that R writes with an exponent, such as {@code 1e+05}, and the keys that pandas writes as {@code 17.0}.
 *
 * <p>R writes 15 significant digits, so these are exact below 10^15. It uses an exponent only where that is shorter, with a small e and
 * without trailing zeros. Other spellings may be rounded: a spreadsheet's has a capital E, and that of C's {@code %g} has six digits.
 */
public final class RoundNumbers {

    private static final Pattern SPELLING = Pattern.compile("-?[1-9]([.,]\\d{0,13}[1-9])?e\\+(0\\d|1[0-4])");
    private static final Pattern WHOLE_FLOAT = Pattern.compile("-?\\d{1,15}\\.0");
    private static final Pattern SCIENTIFIC = Pattern.compile("-?[1-9]([.,]\\d{1,30})?[eE]\\+\\d{2,3}");
    private static final int DIGITS_OF_PRINTF = 6;

    private RoundNumbers() {}

    /** Returns the warning for such a number in a place that holds text, where it may also be meant as it stands. */
    public static String keptAsText(String text) {
        return text
                + " is stored as that text. If R wrote it for a number, write the file again after options(scipen = 99)";
    }

    /** Whether the text is a number with an exponent that leaves out its last digits, such as a spreadsheet's {@code 4.00638E+12}. */
    static boolean mayBeRounded(String text) {
        return text.indexOf('+') > 0
                && SCIENTIFIC.matcher(text).matches()
                && new BigDecimal(text.replace(',', '.')).scale() < 0
                && digits(text).isEmpty();
    }

    /** Says what is wrong with a text that {@link #mayBeRounded}, and how to get its digits back. */
    static String lostDigits(String text) {
        return text + " looks like a whole number that a spreadsheet has rounded. Format that column as text or as a"
                + " number without decimals in the original workbook, and save the file again with all digits";
    }

    /** Returns a numeric key as plain digits if it is exact. One missing value makes pandas write a whole column as floats. */
    public static String ofKey(String text) {
        return text.endsWith(".0") && WHOLE_FLOAT.matcher(text).matches()
                ? text.substring(0, text.length() - 2)
                : digits(text).orElse(text);
    }

    /** Returns all digits of the number, or nothing if the text is no such number. */
    public static Optional<String> digits(String text) {
        if (!text.startsWith("e+", text.length() - 4) || !SPELLING.matcher(text).matches()) {
            return Optional.empty();
        }
        BigDecimal number = new BigDecimal(text.replace(',', '.'));
        return Optional.of(number.toPlainString())
                .filter(digits -> digits.length() > text.length() && number.precision() != DIGITS_OF_PRINTF);
    }
}
