package io.throughline.cli.transfer.ndjson;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.throughline.cli.shards.SqlType;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.JsonText;
import io.throughline.cli.transfer.csv.TimeText;
import io.throughline.mapstore.config.TableShape.Kind;
import java.io.IOException;
import java.time.ZoneId;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the Extended JSON in a value, at any depth, with what PostgreSQL reads for the column's type. All else keeps its characters.
 * Not thread-safe.
 *
 * @param parser reads the line
 */
record ColumnJson(String line, JsonParser parser, @Nullable ZoneId zone) {

    /**
     * Reads the parser's current value.
     *
     * @throws IllegalArgumentException if a part of it does not fit the type
     */
    String read(SqlType type) throws IOException {
        if (type instanceof SqlType.Plain plain && plain.kind() == Kind.JSON) {
            return JsonText.raw(line, parser);
        }
        JsonToken token = parser.currentToken();
        if (token.isStructStart()) {
            return container(type);
        }
        if (type instanceof SqlType.Plain plain && IsoTimes.appliesTo(plain.kind(), parser.getText())) {
            return JsonText.quoted(IsoTimes.rewrite(plain.kind(), parser.getText(), new TimeText(null, zone, false)));
        }
        return token.isNumeric() ? unwrapped(parser.getText(), type) : JsonText.raw(line, parser);
    }

    private String container(SqlType type) throws IOException {
        int start = offset();
        int copied = start;
        StringBuilder json = new StringBuilder();
        Set<String> names = new LinkedHashSet<>();
        while (!parser.nextToken().isStructEnd()) {
            // A column of text takes an object or an array as its JSON.
            SqlType part = BsonValue.TEXT;
            if (parser.currentToken() == JsonToken.FIELD_NAME) {
                names.add(parser.currentName());
                if (type instanceof SqlType.Composite composite) {
                    part = composite.fields().getOrDefault(parser.currentName(), part);
                }
                parser.nextToken();
            } else if (type instanceof SqlType.ArrayOf array) {
                part = parser.isExpectedStartArrayToken() ? array : array.element();
            }
            json.append(line, copied, offset()).append(read(part));
            copied = (int) parser.currentLocation().getCharOffset();
        }
        int end = offset() + 1;
        if (ExtendedJson.isWrapper(names)) {
            return unwrapped(line.substring(start, end), type);
        }
        if (type instanceof SqlType.Composite composite) {
            // PostgreSQL would drop an unknown field without an error.
            names.removeAll(composite.fields().keySet());
            if (!names.isEmpty()) {
                throw new IllegalArgumentException("'" + Excerpt.of(String.join("', '", names))
                        + "', which its column's type lacks. Add that to the type");
            }
        }
        return json.append(line, copied, end).toString();
    }

    private int offset() {
        return (int) parser.currentTokenLocation().getCharOffset();
    }

    private String unwrapped(String json, SqlType type) throws IOException {
        try {
            return Objects.requireNonNull(ExtendedJson.read(json)).json(type, zone);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(Excerpt.of(json) + ": " + e.getMessage(), e);
        }
    }
}
