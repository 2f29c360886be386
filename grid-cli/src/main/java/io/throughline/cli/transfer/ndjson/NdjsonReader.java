package io.throughline.cli.transfer.ndjson;

import static io.throughline.cli.transfer.ndjson.JsonLines.malformed;
import static io.throughline.cli.transfer.ndjson.JsonLines.require;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.throughline.cli.transfer.EntryReader;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.JsonText;
import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.LineReader.Line;
import io.throughline.cli.transfer.Parsed;
import io.throughline.cli.transfer.TimeColumns;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.row.CompositeKeys;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@code {"key":"a","value":…}}, one to a line. In a map of text the value is a JSON string; in one of bytes a string of
 * Base64; in one of JSON it is the document itself, taken character by character as it stands, or {@code "text"} with the
 * document in a string, where it has line breaks.
 *
 * <p>A key or a value of the format {@code any} is in the field {@code anyKey} or {@code anyValue}. So each line tells by itself how it
 * is to be read, and a release without that format refuses it. A line may also hold a {@linkplain SchemaLine schema}.
 *
 * <p>An entry that expires has the field {@code expiresAt}, and may have {@code maxIdleMillis} and {@code ttlEndsAt}.
 */
public final class NdjsonReader implements EntryReader {

    static final String ANY_KEY = "anyKey";
    static final String ANY_VALUE = "anyValue";
    static final String EXPIRES_AT = "expiresAt";
    static final String MAX_IDLE = "maxIdleMillis";
    static final String TTL_END = "ttlEndsAt";

    private static final int LONGEST_KEY = 4096;

    private final JsonLines lines;
    private final KeyType keys;
    private final ValueType format;

    public NdjsonReader(LineReader lines, KeyType keys, ValueType format) {
        this.lines = new JsonLines(lines, 1);
        this.keys = keys;
        this.format = format;
    }

    @Override
    public @Nullable Parsed read() throws IOException {
        return lines.read(this::entry);
    }

    private Parsed entry(Line line, String text, JsonParser parser) throws IOException {
        require(
                parser.nextToken() == JsonToken.START_OBJECT,
                "not a JSON object; expected {\"key\":\"…\",\"value\":…}. " + JsonLines.ONE_TO_A_LINE);
        String key = null;
        String value = null;
        String expiresAt = null;
        String maxIdle = null;
        String ttlEnd = null;
        boolean anyKey = false;
        boolean anyValue = false;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            parser.nextToken();
            if (field.equals(SchemaLine.FIELD) && key == null && value == null && expiresAt == null) {
                return schema(line, parser);
            }
            if (field.equals("key") || field.equals(ANY_KEY)) {
                require(key == null, "'key' comes a second time");
                anyKey = field.equals(ANY_KEY);
                key = anyKey ? string(field, parser) : key(text, parser);
            } else if (field.equals(EXPIRES_AT) || field.equals(TimeColumns.EXPIRES_AT)) {
                expiresAt = time(field, expiresAt, parser);
            } else if (field.equals(MAX_IDLE)) {
                maxIdle = time(field, maxIdle, parser);
            } else if (field.equals(TTL_END)) {
                ttlEnd = time(field, ttlEnd, parser);
            } else {
                if (!field.equals("value") && !field.equals("text") && !field.equals(ANY_VALUE)) {
                    return malformed(
                            line,
                            "'" + Excerpt.of(field) + "' is unknown; a line has 'key' and 'value', and may have '"
                                    + EXPIRES_AT
                                    + "'. If each line is a document for a JSON map, name its key's field with"
                                    + " --key-column, and add --all-columns if that name is key");
                }
                require(value == null, "'" + field + "' comes beside another value");
                anyValue = field.equals(ANY_VALUE);
                value = value(field, text, parser);
            }
        }
        require(parser.nextToken() == null, "something stands behind the object");
        if (key == null || value == null) {
            return malformed(line, "'" + (key == null ? "key" : "value") + "' is missing");
        }
        return new Parsed.Entry(
                line.number(),
                line.end(),
                line.number() + 1,
                key,
                format.isJson() ? withExportedSpaces(text, key, value) : value,
                anyKey,
                anyValue,
                new Parsed.Times(
                        Objects.toString(expiresAt, ""), Objects.toString(maxIdle, ""), Objects.toString(ttlEnd, "")));
    }

    private static String time(String field, @Nullable String earlier, JsonParser parser) throws IOException {
        require(earlier == null, "'" + field + "' comes a second time");
        require(parser.currentToken().isScalarValue(), "'" + field + "' must be a time, or null");
        return parser.getText();
    }

    /**
     * Exports up to version 0.1.0 wrote the spaces around a document into the line, and no others. In a line of exactly that form, they
     * therefore belong to the document.
     */
    private static String withExportedSpaces(String line, String key, String document) {
        String start = "{\"key\":" + JsonText.quoted(key) + ",\"value\":";
        if (!line.startsWith(start) || line.length() == start.length() + document.length() + 1) {
            return document;
        }
        String rest = line.substring(start.length(), line.length() - 1);
        return rest.strip().equals(document) ? rest : document;
    }

    private static Parsed schema(Line line, JsonParser parser) throws IOException {
        CompactSchema schema = SchemaLine.read(parser);
        require(
                parser.nextToken() == JsonToken.END_OBJECT && parser.nextToken() == null,
                "something stands behind the schema");
        return new Parsed.Schema(line.number(), line.end(), line.number() + 1, schema);
    }

    private String key(String text, JsonParser parser) throws IOException {
        if (parser.currentToken() == JsonToken.START_ARRAY && keys instanceof CompositeKeys) {
            return JsonText.raw(text, parser);
        }
        // Where the type is not known, EntryDecoder refuses the entry and says how to name the type.
        if (parser.currentToken().isNumeric()
                && (keys.isSerialized() || Number.class.isAssignableFrom(keys.javaType()))) {
            return parser.getText();
        }
        String rule = "'key' must be a string of 1 to 512 bytes";
        require(parser.currentToken() == JsonToken.VALUE_STRING, rule);
        if (parser.getTextLength() > LONGEST_KEY) {
            throw new IllegalArgumentException(rule + ", and '" + Excerpt.of(parser.getText()) + "' is longer");
        }
        return string(parser);
    }

    private String value(String field, String text, JsonParser parser) throws IOException {
        if (field.equals("value") && (format.isJson() || format.isSerialized())) {
            return JsonText.raw(text, parser);
        }
        return string(field, parser);
    }

    private static String string(String field, JsonParser parser) throws IOException {
        require(parser.currentToken() == JsonToken.VALUE_STRING, "'" + field + "' must be a string");
        return string(parser);
    }

    private static String string(JsonParser parser) throws IOException {
        return JsonLines.wellFormed(parser.getText());
    }
}
