package io.throughline.mapstore.row;

import com.fasterxml.jackson.core.JsonParser;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.KeyPart;
import io.throughline.mapstore.config.TableShape.Kind;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and spells the parts of a key of several columns. The spelling is that of {@code jsonb_build_array(...)::text} with the time zone
 * UTC, so that PostgreSQL can print a row's key. All methods throw IllegalArgumentException for what is no part.
 */
public final class KeyParts {

    private static final Pattern TIME = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?) ?(Z|[+-]\\d\\d(?::?\\d\\d(?::\\d\\d)?)?)?)?");

    private static final Pattern FRACTION = Pattern.compile("\\.(\\d+)");

    private static final int LAST_YEAR = 9999;

    private KeyParts() {}

    public static String joined(List<String> spellings) {
        return "[" + String.join(", ", spellings) + "]";
    }

    /** Spells a part that an application has given. */
    public static String spelling(@Nullable Object part) {
        if (part instanceof Short || part instanceof Integer || part instanceof Long || part instanceof Boolean) {
            return part.toString();
        }
        if (part instanceof String || part instanceof UUID) {
            return quoted(part.toString());
        }
        if (part instanceof LocalDate date) {
            return quoted(text(date));
        }
        if (part instanceof LocalDateTime time) {
            return quoted(text(time));
        }
        if (part instanceof Instant || part instanceof OffsetDateTime || part instanceof ZonedDateTime) {
            Instant instant = Instant.from((TemporalAccessor) part);
            return quoted(text(LocalDateTime.ofInstant(instant, ZoneOffset.UTC)) + "+00:00");
        }
        throw new IllegalArgumentException(
                "a part of a key is a whole number, a Boolean, a String, a UUID, a date or a time, and not "
                        + (part == null ? "null" : "a " + part.getClass().getTypeName()));
    }

    /** Spells the part that a text stands for in this column. */
    static String spelling(Column column, String text) {
        Kind kind = column.kind();
        return switch (kind) {
            case TEXT, OTHER -> quoted(column.type().isPadded() ? withoutPadding(text) : text);
            case BOOLEAN ->
                switch (KeyFaults.strip(text).toLowerCase(Locale.ROOT)) {
                    case "true", "t", "1" -> "true";
                    case "false", "f", "0" -> "false";
                    default -> throw isNo(kind, text);
                };
            case DATE, TIMESTAMP, TIMESTAMPTZ -> timeSpelling(kind, KeyFaults.strip(text));
            default -> {
                try {
                    yield spelling(KeyType.of(kind.keyFormat().orElseThrow()).parse(text));
                } catch (IllegalArgumentException unparsable) {
                    throw isNo(kind, text);
                }
            }
        };
    }

    /** A char(n) ignores spaces at its end, and no other white space ({@code bpchartruelen} in varchar.c). */
    private static String withoutPadding(String text) {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        return text.substring(0, end);
    }

    /** PostgreSQL would cut spaces off a longer text and round a finer time, and so write another key's row. */
    static void checkFits(KeyPart part, String text, String subject) throws InvalidRowException {
        Kind kind = part.column().kind();
        boolean isTime = kind == Kind.TIMESTAMP || kind == Kind.TIMESTAMPTZ;
        Matcher fraction = FRACTION.matcher(text);
        boolean exceeds = isTime
                ? fraction.find() && fraction.group(1).length() > part.limit()
                : part.limit() > 0 && text.codePointCount(0, text.length()) > part.limit();
        if (exceeds) {
            throw new InvalidRowException(
                    ErrorCode.KEY_INVALID,
                    subject + " has more than the " + part.limit()
                            + (isTime ? " digits after the second" : " characters") + " of the column "
                            + part.column().quotedName());
        }
    }

    private static String timeSpelling(Kind kind, String text) {
        if (text.equals("infinity") || text.equals("-infinity")) {
            return quoted(text);
        }
        Matcher time = TIME.matcher(text);
        if (!time.matches()
                || (kind == Kind.DATE && time.group(2) != null)
                || (kind == Kind.TIMESTAMPTZ) != (time.group(3) != null)) {
            throw isNo(kind, text);
        }
        try {
            LocalDate date = LocalDate.parse(time.group(1));
            LocalDateTime local =
                    date.atTime(time.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(time.group(2)));
            return spelling(
                    switch (kind) {
                        case DATE -> date;
                        case TIMESTAMP -> local;
                        default -> local.atOffset(ZoneOffset.of(time.group(3)));
                    });
        } catch (DateTimeException impossible) {
            throw isNo(kind, text);
        }
    }

    private static IllegalArgumentException isNo(Kind kind, String text) {
        return new IllegalArgumentException(RowOperation.shown(text) + " is no "
                + switch (kind) {
                    case DATE -> "date such as 2026-01-31";
                    case TIMESTAMP -> "timestamp such as 2026-01-31T13:30:00, without an offset";
                    case TIMESTAMPTZ -> "timestamp such as 2026-01-31T13:30:00+00:00, with an offset";
                    default -> kind.name().toLowerCase(Locale.ROOT);
                });
    }

    private static String text(LocalDate date) {
        if (date.getYear() < 1 || date.getYear() > LAST_YEAR) {
            throw new IllegalArgumentException(date + " is not in the years 1 to " + LAST_YEAR);
        }
        return date.toString();
    }

    /** This formatter always prints the seconds, and no zeros at the end of their fraction, like PostgreSQL. */
    private static String text(LocalDateTime time) {
        if (!time.truncatedTo(ChronoUnit.MICROS).equals(time)) {
            throw new IllegalArgumentException(
                    time + " is finer than the microseconds that PostgreSQL keeps. Truncate it to those");
        }
        return text(time.toLocalDate()) + "T" + DateTimeFormatter.ISO_LOCAL_TIME.format(time);
    }

    /** This follows {@code escape_json} in PostgreSQL's json.c. Jackson writes hexadecimal digits in capitals. */
    private static String quoted(String text) {
        StringBuilder json = new StringBuilder(text.length() + 2).append('"');
        for (int index = 0; index < text.length(); index++) {
            char next = text.charAt(index);
            int escape = "\"\\\b\f\n\r\t".indexOf(next);
            if (escape >= 0) {
                json.append('\\').append("\"\\bfnrt".charAt(escape));
            } else if (next < ' ') {
                json.append("\\u").append(HexFormat.of().toHexDigits(next));
            } else {
                json.append(next);
            }
        }
        return json.append('"').toString();
    }

    /** Returns the texts of the parts. They stand between commas, in brackets or not, and each is in JSON's quotes, in SQL's, or in none. */
    static List<String> split(String key) {
        String list = key.strip();
        if ((list.startsWith("[") && list.endsWith("]")) || (list.startsWith("(") && list.endsWith(")"))) {
            list = list.substring(1, list.length() - 1);
        }
        List<String> parts = new ArrayList<>();
        for (int start = 0; start <= list.length(); ) {
            int end = endOfPart(list, start);
            parts.add(unquoted(list.substring(start, end).strip()));
            start = end + 1;
        }
        return parts;
    }

    private static int endOfPart(String list, int start) {
        int index = start;
        while (index < list.length() && Character.isWhitespace(list.charAt(index))) {
            index++;
        }
        // A doubled quote of SQL reads like two quoted texts in a row.
        while (index < list.length() && (list.charAt(index) == '"' || list.charAt(index) == '\'')) {
            char quote = list.charAt(index++);
            while (index < list.length() && list.charAt(index) != quote) {
                index += quote == '"' && list.charAt(index) == '\\' ? 2 : 1;
            }
            if (index++ >= list.length()) {
                throw new IllegalArgumentException("a quote is not closed");
            }
        }
        int comma = list.indexOf(',', index);
        return comma < 0 ? list.length() : comma;
    }

    static String unquoted(String part) {
        if (part.startsWith("\"")) {
            return jsonString(part);
        }
        if (part.length() > 1 && part.startsWith("'") && part.endsWith("'")) {
            return part.substring(1, part.length() - 1).replace("''", "'");
        }
        if (part.isEmpty() || part.startsWith("'") || part.equalsIgnoreCase("null")) {
            throw new IllegalArgumentException("a part is missing, null or badly quoted");
        }
        return part;
    }

    private static String jsonString(String json) {
        if (json.indexOf('\\') < 0 && json.startsWith("\"") && json.indexOf('"', 1) == json.length() - 1) {
            return json.substring(1, json.length() - 1);
        }
        try (JsonParser parser = JsonValues.PARSERS.createParser(json)) {
            String text = parser.nextTextValue();
            if (text != null && parser.nextToken() == null) {
                return text;
            }
        } catch (IOException notJson) {
            throw new IllegalArgumentException(RowOperation.shown(json) + " is no JSON string", notJson);
        }
        throw new IllegalArgumentException(RowOperation.shown(json) + " is no JSON string");
    }
}
