package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.csv.Spellings.DecimalMark;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a number from a CSV file as a JSON number, without rounding it. The methods throw an {@link IllegalArgumentException} for a
 * text that is no number or could mean two.
 *
 * @param mark null if the user has not named it
 * @param likePostgres whether PostgreSQL may have written the file, in which 1.234 is then a fraction
 */
record NumberText(@Nullable DecimalMark mark, boolean likePostgres) {

    private static final Pattern WITH_POINT = pattern('.', ',');
    private static final Pattern WITH_COMMA = pattern(',', '.');
    private static final Pattern MARK_BEFORE_DIGITS = Pattern.compile("\\d++[.,]\\d++");
    private static final Pattern NOT_DIGITS = Pattern.compile("\\D");
    private static final Pattern LEADING_ZEROS = Pattern.compile("^0+");
    private static final Pattern SHORT_EXPONENT = Pattern.compile("[-\\d.]{1,100}[eE][-+]?\\d{1,3}");
    private static final Pattern ZERO_FRACTION = Pattern.compile("\\.0+$");

    /** Digits stand in groups of three, or as in India in groups of two before the last three. */
    private static Pattern pattern(char decimal, char thousands) {
        return Pattern.compile("(?<sign>[-+\u2212])?(?=[" + decimal + "]?\\d)"
                + "(?<whole>\\d*+|[1-9]\\d{0,2}(?<group>[" + thousands + "'\u2019\\h])"
                + "(?:(?:\\d{3}\\k<group>){0,40}|(?:\\d\\d\\k<group>){1,40})\\d{3})"
                + "(?:[" + decimal + "](?<fraction>\\d*+))?(?<exponent>[eE][-+]?\\d++)?");
    }

    String number(String text) {
        Optional<String> withPoint = read(WITH_POINT, text);
        Optional<String> withComma = read(WITH_COMMA, text);
        if (withPoint.isEmpty() && withComma.isEmpty()) {
            throw new IllegalArgumentException("it is no number. Write one such as 1234.5, without a unit");
        }
        if (mark != null) {
            return (mark == DecimalMark.POINT ? withPoint : withComma)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "it does not fit --decimal-mark " + mark.name().toLowerCase(Locale.ROOT)));
        }
        if (withPoint.isEmpty()) {
            // Accepting it would hide that a 1.234 elsewhere in this file was misread.
            if (likePostgres) {
                throw new IllegalArgumentException(
                        "it has a decimal comma, or points between thousands. Pass --decimal-mark comma");
            }
            return withComma.orElseThrow();
        }
        if (withComma.isEmpty() || withComma.equals(withPoint) || (likePostgres && text.contains("."))) {
            return withPoint.get();
        }
        throw new IllegalArgumentException("it is " + withPoint.get() + " with --decimal-mark point, and "
                + withComma.get() + " with --decimal-mark comma. Pass one of them");
    }

    /** For a type whose values PostgreSQL never writes as 1.234, so that this spelling has two meanings in every file. */
    String unambiguous(String text) {
        String number = number(text);
        return likePostgres && text.contains(".") ? new NumberText(mark, false).number(text) : number;
    }

    String wholeNumber(String text) {
        String number =
                ZERO_FRACTION.matcher(withoutExponent(unambiguous(text))).replaceFirst("");
        if (number.contains("e") || number.contains("E")) {
            throw new IllegalArgumentException("a spreadsheet drops digits when it writes a whole number with an"
                    + " exponent. Save the file with all digits, in R after options(scipen = 99)");
        }
        if (number.contains(".")) {
            throw new IllegalArgumentException("it is no whole number");
        }
        return number;
    }

    /** Writes 2.025E+03 as 2025, and R's 1e+05 as 100000. It leaves 2.03E+03 as it is, whose last digit may have been dropped. */
    static String withoutExponent(String number) {
        if (!SHORT_EXPONENT.matcher(number).matches()) {
            return number;
        }
        BigDecimal value = new BigDecimal(number);
        return value.scale() < 0 ? RoundNumbers.digits(number).orElse(number) : value.toPlainString();
    }

    private static Optional<String> read(Pattern spelling, String text) {
        Matcher number = spelling.matcher(text);
        if (!number.matches()) {
            return Optional.empty();
        }
        String sign = number.group("sign");
        String digits = NOT_DIGITS.matcher(number.group("whole")).replaceAll("");
        String whole = LEADING_ZEROS.matcher(digits).replaceFirst("");
        String fraction = number.group("fraction");
        String exponent = number.group("exponent");
        // No program groups the digits before an exponent, so the only mark in 2.025E+01 begins a fraction.
        if (exponent != null
                && fraction == null
                && MARK_BEFORE_DIGITS.matcher(number.group("whole")).matches()) {
            return Optional.empty();
        }
        return Optional.of((sign == null || sign.equals("+") ? "" : "-")
                + (whole.isEmpty() ? "0" : whole)
                + (fraction == null || fraction.isEmpty() ? "" : "." + fraction)
                + (exponent == null ? "" : exponent));
    }
}
