package io.throughline.cli.transfer;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads an entry's expiry time as exports, databases and spreadsheets write it. A spelling that could mean two times is refused. */
public final class ExpiryText {

    /** The ways in which databases write NULL, and PostgreSQL's time that never comes. */
    private static final Set<String> NEVER = Set.of("", "NULL", "\\N", "INFINITY");

    public static final Pattern YEAR_FIRST = Pattern.compile("(?<year>\\d{4})[-/.](?<month>\\d\\d?)[-/.](?<day>\\d\\d?)"
            + "(?:(?:T| +)(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?)?"
            + " *(?<zone>Z|UTC|GMT|[+-]\\d\\d(?::?\\d\\d(?::\\d\\d)?)?)?)?");

    /** Unix time has ten digits in seconds, and thirteen in milliseconds, from the year 2001 to 2286. */
    private static final Pattern UNIX_SECONDS = Pattern.compile("(?<seconds>\\d{10})(?:\\.(?<fraction>\\d{1,9}))?");

    private static final Pattern UNIX_MILLIS = Pattern.compile("\\d{13}");
    private static final Pattern YEAR_LAST = Pattern.compile("\\d\\d?[-/.] ?\\d\\d?[-/.] ?\\d\\d.*");
    private static final Pattern SPACE = Pattern.compile("\\h");
    private static final String EXAMPLE = "2030-01-31T18:00:00Z";

    private ExpiryText() {}

    /**
     * Returns nothing for an entry that does not expire.
     *
     * @param zone the zone of a time that names none
     * @throws IllegalArgumentException if the text is no time, or is ambiguous
     */
    public static Optional<Instant> parse(String text, @Nullable ZoneId zone) {
        try {
            return isNever(text) ? Optional.empty() : Optional.of(instant(normalized(text), zone));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "the expiry time '" + Excerpt.of(text) + "' cannot be read: " + e.getMessage(), e);
        }
    }

    static boolean isNever(String text) {
        return text.isEmpty() || NEVER.contains(normalized(text));
    }

    public static String normalized(String text) {
        return SPACE.matcher(Spaces.strip(text)).replaceAll(" ").toUpperCase(Locale.ROOT);
    }

    private static Instant instant(String time, @Nullable ZoneId zone) {
        Matcher date = YEAR_FIRST.matcher(time);
        if (date.matches()) {
            return withOffset(date, zone).toInstant();
        }
        Matcher unix = UNIX_SECONDS.matcher(time);
        if (unix.matches()) {
            return Instant.ofEpochSecond(Long.parseLong(unix.group("seconds")), nanos(unix));
        }
        if (UNIX_MILLIS.matcher(time).matches()) {
            return Instant.ofEpochMilli(Long.parseLong(time));
        }
        if (YEAR_LAST.matcher(time).matches()) {
            throw new DateTimeException("countries put day and month in different orders. Write the year first, as in "
                    + EXAMPLE + ". In a spreadsheet, give the column the format yyyy-mm-dd hh:mm:ss");
        }
        // The first also reads years after 9999. The second is the date of HTTP and cookies.
        return parsed(time, DateTimeFormatter.ISO_OFFSET_DATE_TIME)
                .or(() -> parsed(time, DateTimeFormatter.RFC_1123_DATE_TIME))
                .orElseThrow(() -> new DateTimeException(
                        "expected a time such as " + EXAMPLE + ", or seconds or milliseconds since 1970"));
    }

    private static Optional<Instant> parsed(String time, DateTimeFormatter format) {
        try {
            return Optional.of(format.parse(time, Instant::from));
        } catch (DateTimeException otherFormat) {
            return Optional.empty();
        }
    }

    /** @param date a match of {@link #YEAR_FIRST} */
    public static LocalDateTime local(Matcher date) {
        return LocalDateTime.of(
                number(date, "year"),
                number(date, "month"),
                number(date, "day"),
                number(date, "hour"),
                number(date, "minute"),
                number(date, "second"),
                nanos(date));
    }

    /** @param date a match of {@link #YEAR_FIRST} */
    public static OffsetDateTime withOffset(Matcher date, @Nullable ZoneId zone) {
        LocalDateTime local = local(date);
        ZoneId meant = date.group("zone") == null ? zone : ZoneId.of(date.group("zone"));
        if (meant == null) {
            throw new DateTimeException("it has no time zone. Name one with --time-zone, such as UTC or Europe/Berlin");
        }
        List<ZoneOffset> offsets = meant.getRules().getValidOffsets(local);
        if (offsets.size() != 1) {
            throw new DateTimeException("the clocks of " + meant + (offsets.isEmpty() ? " skip" : " repeat")
                    + " that time. Add its offset, such as +01:00");
        }
        return local.atOffset(offsets.get(0));
    }

    private static int number(Matcher match, String group) {
        return match.group(group) == null ? 0 : Integer.parseInt(match.group(group));
    }

    private static int nanos(Matcher match) {
        String fraction = match.group("fraction");
        return fraction == null ? 0 : Integer.parseInt((fraction + "00000000").substring(0, 9));
    }
}
