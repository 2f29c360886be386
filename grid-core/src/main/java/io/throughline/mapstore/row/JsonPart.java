package io.throughline.mapstore.row;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A value inside a valid JSON document. It keeps its text, so no number is rounded and no nested document is reformatted.
 *
 * @param json the value as the document has it
 * @param text a string without its quotes and escapes, and for other values the same as {@code json}
 */
record JsonPart(JsonToken token, String json, String text) {

    /** Returns the fields of an object in their order, including any that occur twice. */
    static List<Map.Entry<String, JsonPart>> fieldsOf(String object) {
        List<Map.Entry<String, JsonPart>> fields = new ArrayList<>();
        try (JsonParser parser = JsonValues.PARSERS.createParser(object)) {
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                fields.add(Map.entry(name, current(parser, object)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return fields;
    }

    /** Returns one field of an object, or null if there is none. */
    static @Nullable JsonPart fieldOf(String object, String field) {
        try (JsonParser parser = JsonValues.PARSERS.createParser(object)) {
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                if (name.equals(field)) {
                    return current(parser, object);
                }
                parser.skipChildren();
            }
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the elements of this array. */
    List<JsonPart> elements() {
        List<JsonPart> elements = new ArrayList<>();
        try (JsonParser parser = JsonValues.PARSERS.createParser(json)) {
            parser.nextToken();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(current(parser, json));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return elements;
    }

    private static JsonPart current(JsonParser parser, String source) throws IOException {
        JsonToken token = parser.currentToken();
        int start = (int) parser.currentTokenLocation().getCharOffset();
        String text = parser.getText();
        if (token != JsonToken.VALUE_STRING && !token.isStructStart()) {
            return new JsonPart(token, text, text);
        }
        String json = source.substring(
                start, (int) parser.skipChildren().currentLocation().getCharOffset());
        return new JsonPart(token, json, token == JsonToken.VALUE_STRING ? text : json);
    }

    boolean isNull() {
        return token == JsonToken.VALUE_NULL;
    }

    boolean isArray() {
        return token == JsonToken.START_ARRAY;
    }

    static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }
}
