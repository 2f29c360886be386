package io.throughline.cli.transfer.ndjson;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.throughline.cli.shards.SqlType;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.JsonText;
import io.throughline.cli.transfer.csv.KeyTimes;
import io.throughline.cli.transfer.csv.TimeText;
import io.throughline.mapstore.config.TableShape.Kind;
import java.io.IOException;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * The key, or a part of it, in a field of a JSON document. The field may be in MongoDB's Extended JSON.
 *
 * @param kind the type, in words. MongoDB keeps 7 and "7" apart, and a map does not
 */
record DocumentKey(String text, String kind) {

    static final String COMPOUND_ID =
            ". A compound _id needs --all-columns, and a table whose key has a column for each of its fields";

    /** By default, to_json writes one object that has an object for each column. */
    private static final String BY_COLUMNS = ". pandas must write the file with orient='records', lines=True";

    /**
     * Reads the parser's current value.
     *
     * @param column the kind of the key's column, which is text for a map that is not on a user's table
     * @throws IllegalArgumentException if it can be no key
     */
    static DocumentKey read(String field, String line, JsonParser parser, Kind column, @Nullable ZoneId zone)
            throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_STRING) {
            String text = parser.getText();
            boolean isTime = IsoTimes.appliesTo(column, text);
            return new DocumentKey(
                    isTime ? IsoTimes.rewrite(column, text, new TimeText(null, zone, true)) : text, "a string");
        }
        if (token.isBoolean() && column == Kind.BOOLEAN) {
            return new DocumentKey(parser.getText(), "a boolean");
        }
        String raw = JsonText.raw(line, parser);
        BsonValue value;
        try {
            value = ExtendedJson.read(raw);
            if (value instanceof BsonValue.Numeric number) {
                if (number.isWhole()) {
                    return new DocumentKey(number.whole(), number.kind());
                }
            } else if (value != null && value.canBeKey()) {
                if (column == Kind.TIMESTAMP && zone != null && value instanceof BsonValue.Moment moment) {
                    KeyTimes.requireDistinct(moment.instant(), zone);
                }
                return new DocumentKey(value.text(new SqlType.Plain(column), zone), value.kind());
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(has(field, raw) + ": " + e.getMessage(), e);
        }
        throw new IllegalArgumentException(has(field, raw) + (value == null ? "" : ", which is " + value.kind())
                + ", but a key is a string, a whole number with all its digits, an ObjectId, a UUID or a date."
                + " Convert the field, or name another with --key-column"
                + (value == null && token == JsonToken.START_OBJECT ? COMPOUND_ID + BY_COLUMNS : ""));
    }

    private static String has(String field, String raw) {
        return "the field '" + field + "' has " + Excerpt.of(raw);
    }
}
