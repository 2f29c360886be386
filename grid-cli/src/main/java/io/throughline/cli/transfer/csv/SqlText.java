package io.throughline.cli.transfer.csv;

import io.throughline.cli.shards.SqlType;
import io.throughline.cli.shards.SqlType.ArrayOf;
import io.throughline.cli.shards.SqlType.Composite;
import io.throughline.cli.shards.SqlType.Money;
import io.throughline.cli.shards.SqlType.Plain;
import io.throughline.cli.shards.SqlType.RangeOf;
import io.throughline.cli.shards.SqlType.Special;
import io.throughline.cli.transfer.Spaces;
import io.throughline.cli.transfer.csv.Spellings.DecimalMark;
import io.throughline.mapstore.config.TableShape.Kind;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Rewrites each number and time in a value, at any depth, so that PostgreSQL reads it as the import's options say, whatever the
 * session's date order and zone are. It throws what {@link NumberText} and {@link TimeText} throw.
 */
record SqlText(NumberText numbers, TimeText times) {

    static final Pattern NOT_FINITE = Pattern.compile("(?i)nan|[-+]?inf(inity)?");

    /** The fraction of a clock's seconds, or a quantity. PostgreSQL itself reads '1,5 hours' as a day and five hours. */
    private static final Pattern IN_INTERVAL = Pattern.compile(
            ":\\d++(?:[.,]\\d++)?|(?:(?<![\\p{L}.,])[.,])?\\d++(?:[.,'\u2019]\\d++|\\h\\d{3}(?![\\d:])){0,40}");

    /** The SQL standard negates all parts of '-3 4:05:06', and PostgreSQL by default only the days. */
    private static final Pattern ONE_SIGN_FOR_ALL = Pattern.compile("-[\\d-]++\\s[\\d\\s]++:[\\d:.,]++");

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"");
    private static final Pattern COMMA_IN_DIGITS = Pattern.compile("\\d,\\d");
    private static final Set<SqlType> WITH_FRACTIONS = Set.of(
            new Plain(Kind.REAL),
            new Plain(Kind.DOUBLE),
            new Plain(Kind.NUMERIC),
            Special.SHORT_NUMERIC,
            Special.INTERVAL);

    String rewrite(SqlType type, String value) {
        if (!type.isLocalized()) {
            return value;
        }
        String text = Spaces.strip(value);
        if (type instanceof Plain plain) {
            return plain(plain.kind(), text);
        }
        if (type instanceof Money money) {
            return MoneyText.rewrite(text, money, numbers);
        }
        if (type instanceof ArrayOf array) {
            refuseUnclearCommas(array, text);
            return Literal.array(text, rewriter(array.element()));
        }
        if (type instanceof RangeOf range) {
            UnaryOperator<String> bound = rewriter(range.bound());
            return range.multi() ? Literal.multirange(text, bound) : Literal.range(text, bound);
        }
        if (type instanceof Composite composite) {
            return Literal.composite(
                    text,
                    composite.fields().values().stream().map(this::rewriter).toList());
        }
        return switch ((Special) type) {
            case SHORT_NUMERIC -> NOT_FINITE.matcher(text).matches() ? text : numbers.unambiguous(text);
            case TIMETZ -> times.timeWithOffset(text);
            case INTERVAL -> interval(text);
        };
    }

    private UnaryOperator<String> rewriter(SqlType type) {
        return text -> rewrite(type, text);
    }

    private String plain(Kind kind, String text) {
        return switch (kind) {
            case SMALLINT, INTEGER, BIGINT -> numbers.wholeNumber(text);
            case REAL, DOUBLE, NUMERIC -> NOT_FINITE.matcher(text).matches() ? text : numbers.number(text);
            case DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> times.rewrite(kind, text);
            case BOOLEAN, TEXT, UUID, BYTEA, JSON, OTHER -> text;
        };
    }

    /** ISO 8601 allows both decimal marks and no groups of digits, so PT1.234S has one meaning in every country. */
    private String interval(String text) {
        if (ONE_SIGN_FOR_ALL.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "its minus sign may apply to the first part or to all parts. Give each part a sign, as in -3 -4:05:06");
        }
        return text.startsWith("P")
                ? text.replace(',', '.')
                : IN_INTERVAL.matcher(text).replaceAll(part -> partOfInterval(part.group()));
    }

    private String partOfInterval(String part) {
        return part.startsWith(":") || part.chars().allMatch(Character::isDigit)
                ? part.replace(',', '.')
                : numbers.unambiguous(part);
    }

    /** Ranges and composite values need no such check, because the number of their parts is fixed. */
    void refuseUnclearCommas(ArrayOf type, String text) {
        if (numbers.mark() == DecimalMark.COMMA
                && (type.element() instanceof Money || WITH_FRACTIONS.contains(type.element()))
                && COMMA_IN_DIGITS.matcher(QUOTED.matcher(text).replaceAll(" ")).find()) {
            throw new IllegalArgumentException("a comma between digits may be a decimal comma or separate two elements."
                    + " Put double quotes around each element, as in {\"1,5\",\"2\"}");
        }
    }
}
