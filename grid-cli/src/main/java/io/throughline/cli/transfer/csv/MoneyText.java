package io.throughline.cli.transfer.csv;

import io.throughline.cli.shards.SqlType.Money;
import io.throughline.cli.transfer.Spaces;
import io.throughline.cli.transfer.csv.Spellings.DecimalMark;
import java.util.regex.Pattern;

/** Rewrites an amount for a column of the type money, which PostgreSQL reads by the server's {@code lc_monetary}. Stateless. */
public final class MoneyText {

    private static final Pattern DIGITS = Pattern.compile("\\d.*\\d");
    private static final Pattern DECIMAL_COMMA = Pattern.compile("4\\.5|7,0");

    private MoneyText() {}

    /** @throws IllegalArgumentException if the text is no amount, could mean two, or would be rounded */
    static String rewrite(String text, Money type, NumberText numbers) {
        String currency = Spaces.strip(DIGITS.matcher(type.sample()).replaceFirst(""));
        char serversMark = serversMark(type);
        String amount = withLeadingSign(Spaces.strip(text.replace(currency, " ")));
        int mark = amount.indexOf(serversMark);
        boolean asServerWrites = text.contains(currency) && (mark < 0 ? 0 : amount.length() - mark - 1) == type.scale();
        String number = asServerWrites && numbers.mark() == null
                ? new NumberText(serversMark == ',' ? DecimalMark.COMMA : DecimalMark.POINT, false).number(amount)
                : NumberText.withoutExponent(numbers.unambiguous(amount));
        return of(number, type);
    }

    /**
     * @param number has a decimal point if it has a fraction, and no exponent
     * @throws IllegalArgumentException if it would be rounded
     */
    public static String of(String number, Money type) {
        if (!number.matches("-?\\d++(\\.\\d{0," + type.scale() + "}+0*+)?")) {
            throw new IllegalArgumentException("money has at most " + type.scale()
                    + " decimal places. Round the amount, and write all its digits");
        }
        return (type.scale() == 0 ? number.replaceFirst("\\..*", "") : number).replace('.', serversMark(type));
    }

    private static char serversMark(Money type) {
        return DECIMAL_COMMA.matcher(type.sample()).find() ? ',' : '.';
    }

    /** Some locales write a debt as (5) or as 5-. */
    private static String withLeadingSign(String amount) {
        if (amount.startsWith("(") && amount.endsWith(")")) {
            return "-" + Spaces.strip(amount.substring(1, amount.length() - 1));
        }
        if (amount.endsWith("-")) {
            return "-" + Spaces.strip(amount.substring(0, amount.length() - 1));
        }
        return amount.startsWith("-") ? "-" + Spaces.strip(amount.substring(1)) : amount;
    }
}
