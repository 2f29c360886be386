package io.throughline.mapstore.row;

import io.throughline.mapstore.config.TableShape.Column;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Comparator;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A value's place in the order that PostgreSQL gives its column's type. All spellings of a value compare as equal. */
record ColumnOrder(Rank rank, BigDecimal number, String text) implements Comparable<ColumnOrder> {

    /** In PostgreSQL, NaN equals itself and is greater than all numbers. */
    enum Rank {
        MINUS_INFINITY,
        FINITE,
        INFINITY,
        NAN
    }

    private static final Comparator<ColumnOrder> ORDER = Comparator.comparing(ColumnOrder::rank)
            .thenComparing(ColumnOrder::number)
            .thenComparing(ColumnOrder::text);

    /** It takes apart the spellings that {@link RowDocuments} accepts. */
    private static final Pattern TIME = Pattern.compile("((?<year>\\d+)-(?<month>\\d\\d)-(?<day>\\d\\d)[T ]?)?"
            + "((?<hour>\\d\\d):(?<minute>\\d\\d)(:(?<second>\\d\\d)(?<fraction>\\.\\d+)?)?)?"
            + "(Z|(?<offset>[+-][\\d:]+))?(?<era> BC)?");

    private static final Pattern UUID = Pattern.compile("\\{?(\\p{XDigit}{4}-?){7}\\p{XDigit}{4}}?");

    private static final int SECONDS_PER_DAY = 86_400;

    /** @throws InvalidRowException if the text is no value of the column's type */
    static ColumnOrder of(Column column, String text) throws InvalidRowException {
        RowDocuments.checkSpelling(column, text);
        try {
            return switch (column.kind()) {
                case BOOLEAN -> ofBoolean(text);
                case SMALLINT, INTEGER, BIGINT, NUMERIC -> ofNumber(text);
                case REAL -> ofNumber(text).rounded(BigDecimal::floatValue);
                case DOUBLE -> ofNumber(text).rounded(BigDecimal::doubleValue);
                case DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> ofTime(text);
                case UUID -> ofUuid(text);
                case BYTEA -> ofText(text.toLowerCase(Locale.ROOT));
                case TEXT, JSON -> ofText(text);
                case OTHER ->
                    ofText(
                            isPadded(column)
                                    ? text.replaceFirst("(?<! ) ++\\z", "")
                                    : ignoresCase(column) ? text.toLowerCase(Locale.ROOT) : text);
            };
        } catch (IllegalArgumentException | DateTimeException unfit) {
            throw RowDocuments.invalid("the field " + RowOperation.shown(column.field()) + " has "
                    + RowOperation.shown(text) + ", which is no value of the type "
                    + column.kind().name().toLowerCase(Locale.ROOT));
        }
    }

    /** Of the types of the kind OTHER, this class knows only {@code char(n)} and the equality of {@code citext}. */
    static boolean isPadded(Column column) {
        return column.type().name().equals("bpchar");
    }

    private static boolean ignoresCase(Column column) {
        return column.type().name().equals("citext");
    }

    static ColumnOrder ofText(String text) {
        return new ColumnOrder(Rank.FINITE, BigDecimal.ZERO, text);
    }

    private static ColumnOrder finite(BigDecimal number) {
        return new ColumnOrder(Rank.FINITE, number, "");
    }

    private static ColumnOrder ofBoolean(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "yes", "y", "on", "1" -> finite(BigDecimal.ONE);
            case "false", "f", "no", "n", "off", "0" -> finite(BigDecimal.ZERO);
            default -> throw new IllegalArgumentException(text);
        };
    }

    private static ColumnOrder ofNumber(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "-infinity" -> new ColumnOrder(Rank.MINUS_INFINITY, BigDecimal.ZERO, "");
            case "infinity" -> new ColumnOrder(Rank.INFINITY, BigDecimal.ZERO, "");
            case "nan" -> new ColumnOrder(Rank.NAN, BigDecimal.ZERO, "");
            default -> finite(new BigDecimal(text));
        };
    }

    /** Rounds as a put would. A number that is too large or too small for the type stays as it is, and so equals no value. */
    private ColumnOrder rounded(ToDoubleFunction<BigDecimal> rounding) {
        double held = rounding.applyAsDouble(number);
        return held == 0 || Double.isInfinite(held) ? this : finite(new BigDecimal(held));
    }

    private static ColumnOrder ofUuid(String text) {
        if (!UUID.matcher(text).matches()) {
            throw new IllegalArgumentException(text);
        }
        return ofText(text.replace("-", "").replace("{", "").replace("}", "").toLowerCase(Locale.ROOT));
    }

    /** The number counts seconds. PostgreSQL rounds to microseconds, and accepts the time 24:00 and the second 60. */
    private static ColumnOrder ofTime(String text) {
        Matcher parts = TIME.matcher(text);
        if (!parts.matches()) {
            return ofNumber(text);
        }
        int minute = whole(parts.group("minute"));
        int second = whole(parts.group("second"));
        long seconds = whole(parts.group("hour")) * 3_600L + minute * 60L + second;
        if (minute > 59 || second > 60 || seconds > SECONDS_PER_DAY) {
            throw new IllegalArgumentException(text);
        }
        if (parts.group("year") != null) {
            int year = ChronoField.YEAR_OF_ERA.checkValidIntValue(whole(parts.group("year")));
            LocalDate day = LocalDate.of(
                    parts.group("era") == null ? year : 1 - year,
                    whole(parts.group("month")),
                    whole(parts.group("day")));
            seconds += day.toEpochDay() * SECONDS_PER_DAY;
        }
        if (parts.group("offset") != null) {
            seconds -= ZoneOffset.of(parts.group("offset")).getTotalSeconds();
        }
        double fraction = parts.group("fraction") == null ? 0 : Double.parseDouble(parts.group("fraction"));
        return finite(BigDecimal.valueOf(seconds).add(BigDecimal.valueOf((long) Math.rint(fraction * 1e6), 6)));
    }

    private static int whole(@Nullable String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    @Override
    public int compareTo(ColumnOrder other) {
        return ORDER.compare(this, other);
    }
}
