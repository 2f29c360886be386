package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.ExpiryText;
import io.throughline.cli.transfer.csv.Spellings.DateOrder;
import io.throughline.mapstore.config.TableShape.Kind;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the dates and times of a CSV file's columns in ISO 8601. It puts the year first, and {@link ExpiryText} reads the result.
 * The methods throw a {@link DateTimeException} for a text that is no time or could mean two.
 */
public record TimeText(@Nullable DateOrder order, @Nullable ZoneId zone, boolean ofKey) {

    private static final String CLOCK = " \\d\\d:\\d\\d(:\\d\\d(\\.\\d+)?)?";
    private static final String OFFSET = "[+-]\\d\\d(:?\\d\\d(:\\d\\d)?)?";
    private static final Pattern FAR_DATE = beyondIso("");
    private static final Pattern FAR_LOCAL_TIMESTAMP = beyondIso("(" + CLOCK + ")?");
    private static final Pattern FAR_TIMESTAMP = beyondIso(CLOCK + OFFSET);
    private static final Pattern END_OF_DAY = Pattern.compile("24:00:00" + OFFSET);

    private static final String YEAR = "(?<year>\\d{4}|\\d\\d),?(?<time>[ T].*)?";
    private static final Pattern YEAR_LAST =
            Pattern.compile("(?<first>\\d\\d?)[-/.] ?(?<second>\\d\\d?)[-/.] ?" + YEAR);
    private static final Pattern DAY_AND_NAME =
            Pattern.compile("(?<day>\\d\\d?)\\.?[- /](?<month>[A-Z]{3,9})[.,]?[- /]" + YEAR);
    private static final Pattern NAME_AND_DAY = Pattern.compile("(?<month>[A-Z]{3,9})\\.? (?<day>\\d\\d?),? " + YEAR);
    private static final Pattern DIGITS_ONLY = Pattern.compile("^((?:19|20)\\d\\d)(\\d\\d)(\\d\\d)$");
    private static final Pattern TWELVE_HOURS = Pattern.compile("(?<= )(0?[1-9]|1[0-2])(:[\\d:.,]+) ?([AP])M");

    /** Matches what PostgreSQL writes outside the years 1 to 9999. */
    private static Pattern beyondIso(String time) {
        return Pattern.compile("-?infinity|\\d{4}-\\d\\d-\\d\\d" + time + " BC|\\d{5,7}-\\d\\d-\\d\\d" + time);
    }

    TimeText(@Nullable DateOrder order, @Nullable ZoneId zone) {
        this(order, zone, false);
    }

    /** Returns the text unchanged for a column that holds no date or time. */
    public String rewrite(Kind column, String text) {
        return switch (column) {
            case DATE -> date(text);
            case TIME -> timeOfDay(text);
            case TIMESTAMP -> localTimestamp(text);
            case TIMESTAMPTZ -> timestamp(text);
            default -> text;
        };
    }

    String date(String text) {
        if (FAR_DATE.matcher(text).matches()) {
            return text;
        }
        Matcher time = read(text);
        LocalDateTime local = ExpiryText.local(time);
        if (!local.toLocalTime().equals(LocalTime.MIDNIGHT) || time.group("zone") != null) {
            throw new DateTimeException("it has a time or a zone, which a date would lose. Write the date alone");
        }
        return local.toLocalDate().toString();
    }

    String timeOfDay(String text) {
        if (text.equals("24:00:00")) {
            return text;
        }
        Matcher time = onAnyDay(text);
        if (!time.matches() || time.group("zone") != null) {
            throw new DateTimeException("expected a time of day such as 13:30:00, without a date or a zone");
        }
        return DateTimeFormatter.ISO_LOCAL_TIME.format(ExpiryText.local(time));
    }

    String timeWithOffset(String text) {
        if (END_OF_DAY.matcher(text).matches()) {
            return text;
        }
        Matcher time = onAnyDay(text);
        if (!time.matches()) {
            throw new DateTimeException("expected a time of day such as 13:30:00+01:00, without a date");
        }
        if (time.group("zone") == null && (zone == null || !zone.getRules().isFixedOffset())) {
            throw new DateTimeException("it has no offset, and no date that would tell a region's offset. Add one, or"
                    + " pass a fixed one, as in --time-zone +01:00");
        }
        return DateTimeFormatter.ISO_OFFSET_TIME.format(ExpiryText.withOffset(time, zone));
    }

    private static Matcher onAnyDay(String time) {
        return ExpiryText.YEAR_FIRST.matcher(with24Hours("2000-01-01 " + ExpiryText.normalized(time)));
    }

    TimeText forKeys() {
        return new TimeText(order, zone, true);
    }

    /** For a column without a time zone. */
    String localTimestamp(String text) {
        if (FAR_LOCAL_TIMESTAMP.matcher(text).matches()) {
            return text;
        }
        Matcher time = read(text);
        if (time.group("zone") == null) {
            return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(ExpiryText.local(time));
        }
        if (zone == null) {
            throw new DateTimeException(
                    "it has a time zone, and the column has none. Name the zone of the column with --time-zone");
        }
        if (ofKey) {
            KeyTimes.requireDistinct(ExpiryText.withOffset(time, zone).toInstant(), zone);
        }
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(
                ExpiryText.withOffset(time, zone).atZoneSameInstant(zone));
    }

    String timestamp(String text) {
        return FAR_TIMESTAMP.matcher(text).matches()
                ? text
                : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(ExpiryText.withOffset(read(text), zone));
    }

    private Matcher read(String text) {
        Matcher time = ExpiryText.YEAR_FIRST.matcher(with24Hours(yearFirst(ExpiryText.normalized(text))));
        if (!time.matches()) {
            throw new DateTimeException("expected a date such as 2026-01-31 or 2026-01-31 13:30:00. In a spreadsheet,"
                    + " give the column the format yyyy-mm-dd hh:mm:ss");
        }
        return time;
    }

    private String yearFirst(String text) {
        Matcher numbers = YEAR_LAST.matcher(text);
        if (numbers.matches()) {
            return ordered(numbers);
        }
        Matcher named =
                (text.isEmpty() || Character.isDigit(text.charAt(0)) ? DAY_AND_NAME : NAME_AND_DAY).matcher(text);
        if (named.matches()) {
            return joined(year(named), month(named.group("month")), Integer.parseInt(named.group("day")), named);
        }
        return DIGITS_ONLY.matcher(text).replaceFirst("$1-$2-$3");
    }

    private String ordered(Matcher date) {
        String year = year(date);
        int first = Integer.parseInt(date.group("first"));
        int second = Integer.parseInt(date.group("second"));
        if (order == null && first != second && first <= 12 && second <= 12) {
            throw new DateTimeException("countries put day and month in different orders. Pass --date-order dmy if the"
                    + " day is first, or --date-order mdy if the month is");
        }
        boolean dayFirst = order == null ? first > 12 : order == DateOrder.DMY;
        int month = dayFirst ? second : first;
        if (order != null && month > 12) {
            throw new DateTimeException(
                    "it does not fit --date-order " + order.name().toLowerCase(Locale.ROOT));
        }
        return joined(year, month, dayFirst ? first : second, date);
    }

    private static String joined(String year, int month, int day, Matcher date) {
        return year + "-" + month + "-" + day + (date.group("time") == null ? "" : date.group("time"));
    }

    private static String year(Matcher date) {
        if (date.group("year").length() < 4) {
            throw new DateTimeException("its year has no century. Save the file with years of four digits");
        }
        return date.group("year");
    }

    private static int month(String name) {
        return Arrays.stream(Month.values())
                .filter(month -> month.name().startsWith(name))
                .findFirst()
                .orElseThrow(() -> new DateTimeException("only English names of months are read. Write 2026-01-31"))
                .getValue();
    }

    private static String with24Hours(String text) {
        return TWELVE_HOURS
                .matcher(text)
                .replaceFirst(time ->
                        (Integer.parseInt(time.group(1)) % 12 + (time.group(3).equals("P") ? 12 : 0)) + time.group(2));
    }
}
