package io.throughline.cli.transfer.ndjson;

import static io.throughline.cli.transfer.ndjson.JsonLines.require;

import io.throughline.cli.shards.SqlType;
import io.throughline.cli.transfer.JsonText;
import io.throughline.cli.transfer.csv.MoneyText;
import io.throughline.mapstore.config.TableShape.Kind;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A value of one of MongoDB's types, which knows the columns that can hold it. Immutable. */
sealed interface BsonValue {

    SqlType TEXT = new SqlType.Plain(Kind.TEXT);

    /** Names the type in messages. */
    String kind();

    /**
     * Returns the value as PostgreSQL reads it for this type.
     *
     * @param zone that of the columns which have none, if the user has named it
     * @throws IllegalArgumentException if the type has no such value. The message ends with a way out
     */
    String text(SqlType type, @Nullable ZoneId zone);

    default String json(SqlType type, @Nullable ZoneId zone) {
        return JsonText.quoted(text(type, zone));
    }

    default boolean canBeKey() {
        return !(this instanceof Bytes || this instanceof Undefined || this instanceof OnlyJson);
    }

    private static boolean is(SqlType type, Kind kind) {
        return type instanceof SqlType.Plain plain && plain.kind() == kind;
    }

    /** Other types, such as citext or an enum, check the text themselves. */
    private static boolean isText(SqlType type) {
        return is(type, Kind.TEXT) || is(type, Kind.OTHER);
    }

    private static IllegalArgumentException misfit(String kind, String types) {
        return new IllegalArgumentException(
                "its column cannot hold " + kind + ". Change the column's type to " + types);
    }

    record ObjectId(String hex) implements BsonValue {
        @Override
        public String kind() {
            return "an ObjectId";
        }

        @Override
        public String text(SqlType type, @Nullable ZoneId zone) {
            if (is(type, Kind.BYTEA)) {
                return "\\x" + hex;
            }
            if (isText(type)) {
                return hex;
            }
            throw misfit(kind(), "text");
        }
    }

    record Uuid(String hyphenated) implements BsonValue {
        @Override
        public String kind() {
            return "a UUID";
        }

        @Override
        public String text(SqlType type, @Nullable ZoneId zone) {
            if (is(type, Kind.BYTEA)) {
                return "\\x" + hyphenated.replace("-", "");
            }
            if (isText(type) || is(type, Kind.UUID)) {
                return hyphenated;
            }
            throw misfit(kind(), "uuid or text");
        }
    }

    record Bytes(String kind, String hex) implements BsonValue {
        @Override
        public String text(SqlType type, @Nullable ZoneId zone) {
            if (is(type, Kind.BYTEA)) {
                return "\\x" + hex;
            }
            throw misfit(kind, "bytea");
        }
    }

    /** A symbol, or JavaScript code. */
    record Text(String content) implements BsonValue {
        @Override
        public String kind() {
            return "a string";
        }

        @Override
        public String text(SqlType type, @Nullable ZoneId zone) {
            if (isText(type)) {
                return JsonLines.wellFormed(content);
            }
            throw misfit(kind(), "text");
        }
    }

    /** @param exact false for a double, whose digits are only the shortest that tell it from its neighbours */
    record Numeric(String digits, boolean exact) implements BsonValue {

        /** The lengths suffice for Decimal128, and keep a number from growing to megabytes when it is written out. */
        private static final Pattern FINITE = Pattern.compile("-?\\d{1,1000}(\\.\\d{1,1000})?([eE][-+]?\\d{1,4})?");

        private static final Pattern JSON = Pattern.compile("-?(0|[1-9]\\d*+)([.eE].*)?");
        private static final BigDecimal LAST_EXACT_DOUBLE = BigDecimal.valueOf(1L << 53);

        static boolean isValid(String digits) {
            return FINITE.matcher(digits).matches() || digits.matches("NaN|-?Infinity");
        }

        @Override
        public String kind() {
            return "a number";
        }

        @Override
        public String text(SqlType type, @Nullable ZoneId zone) {
            if (type instanceof SqlType.Money money) {
                return MoneyText.of(finite().toPlainString(), money);
            }
            if (type instanceof SqlType.Plain plain) {
                return switch (plain.kind()) {
                    case SMALLINT, INTEGER, BIGINT -> whole();
                    case REAL, DOUBLE, NUMERIC, BOOLEAN, TEXT, JSON, OTHER -> digits;
                    case UUID, BYTEA -> throw misfit(kind(), "numeric or text");
                    case DATE, TIME, TIMESTAMP, TIMESTAMPTZ ->
                        throw misfit(
                                kind(),
                                "numeric or text, or write times as text, which pandas does with date_format='iso'");
                };
            }
            if (type instanceof SqlType.Special special && special != SqlType.Special.TIMETZ) {
                return digits;
            }
            throw misfit(kind(), "numeric or text");
        }

        @Override
        public String json(SqlType type, @Nullable ZoneId zone) {
            String text = text(type, zone);
            return JSON.matcher(text).matches() ? text : JsonText.quoted(text);
        }

        /** MongoDB's old shell stored every number as a double, which mongoexport writes as 7.0 or 1E+06. */
        boolean isWhole() {
            if (!FINITE.matcher(digits).matches()) {
                return false;
            }
            BigDecimal value = finite();
            return value.stripTrailingZeros().scale() <= 0
                    && (exact || value.scale() >= 0 || value.abs().compareTo(LAST_EXACT_DOUBLE) <= 0);
        }

        String whole() {
            require(isWhole(), "it is no whole number with all its digits. Change the column's type to numeric");
            return finite().toBigInteger().toString();
        }

        private BigDecimal finite() {
            if (!FINITE.matcher(digits).matches()) {
                throw misfit("this number", "numeric");
            }
            return new BigDecimal(digits);
        }
    }

    record Moment(Instant instant) implements BsonValue {

        /** With a fixed length, the texts sort like the times. */
        private static final DateTimeFormatter AS_TEXT = new DateTimeFormatterBuilder()
                .appendPattern("uuuu-MM-dd'T'HH:mm:ss")
                .appendFraction(ChronoField.NANO_OF_SECOND, 3, 9, true)
                .appendOffsetId()
                .toFormatter(Locale.ROOT);

        @Override
        public String kind() {
            return "a date";
        }

        @Override
        public String text(SqlType type, @Nullable ZoneId zone) {
            ZonedDateTime utc = instant.atZone(ZoneOffset.UTC);
            if (isText(type)) {
                return AS_TEXT.format(utc);
            }
            if (is(type, Kind.TIMESTAMPTZ)) {
                return spelled(utc, clock(utc) + "Z");
            }
            ZonedDateTime local = instant.atZone(Objects.requireNonNullElse(zone, ZoneId.of("UTC")));
            if (is(type, Kind.TIMESTAMP)) {
                require(
                        zone != null,
                        "it has a time zone, and the column has none. Name the zone of the column, as in --time-zone UTC");
                return spelled(local, clock(local));
            }
            if (is(type, Kind.DATE)) {
                require(
                        local.isEqual(local.toLocalDate().atStartOfDay(local.getZone())),
                        "it is not midnight in " + local.getZone() + ", and a date would lose the time. Name the zone"
                                + " in which it is midnight with --time-zone, or change the column's type to timestamptz");
                return spelled(local, "");
            }
            throw misfit(kind(), "timestamptz or text");
        }

        private static String clock(ZonedDateTime time) {
            return "T" + DateTimeFormatter.ISO_LOCAL_TIME.format(time);
        }

        /** PostgreSQL reads no sign before a year, and calls the year 0 of ISO 8601 "1 BC". */
        private static String spelled(ZonedDateTime day, String clock) {
            return String.format(
                    Locale.ROOT,
                    "%04d-%02d-%02d%s%s",
                    day.get(ChronoField.YEAR_OF_ERA),
                    day.getMonthValue(),
                    day.getDayOfMonth(),
                    clock,
                    day.getYear() < 1 ? " BC" : "");
        }
    }

    /** MongoDB's Python driver also reads this deprecated type as null. */
    record Undefined() implements BsonValue {
        @Override
        public String kind() {
            return "undefined";
        }

        @Override
        public String text(SqlType type, @Nullable ZoneId zone) {
            throw new IllegalArgumentException("it is NULL. Give the field a value");
        }

        @Override
        public String json(SqlType type, @Nullable ZoneId zone) {
            return "null";
        }
    }

    /** A value of which any column but one of JSON would lose a part, such as the options of a regular expression. */
    record OnlyJson(String kind) implements BsonValue {
        @Override
        public String text(SqlType type, @Nullable ZoneId zone) {
            throw misfit(kind, "jsonb");
        }
    }
}
