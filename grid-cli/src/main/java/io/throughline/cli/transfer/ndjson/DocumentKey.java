package io.throughline.cli.transfer.ndjson;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.JsonText;
import io.throughline.mapstore.json.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The key in a field of a JSON document: a string, a whole number, or one of these in MongoDB's Extended JSON.
 *
 * @param kind the type, in words. MongoDB keeps 7 and "7" apart, and a map does not
 */
record DocumentKey(String text, String kind) {

    /** MongoDB's old shell stored every number as a double, which mongoexport writes as 7.0. */
    private static final Pattern WHOLE = Pattern.compile("(-?\\d++)(\\.0++)?");

    private static final List<String> NUMBERS = List.of("$numberLong", "$numberInt", "$numberDouble", "$numberDecimal");

    /**
     * Reads the parser's current value.
     *
     * @throws IllegalArgumentException if it can be no key
     */
    static DocumentKey read(String field, String line, JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_STRING) {
            return new DocumentKey(parser.getText(), "a string");
        }
        String raw = JsonText.raw(line, parser);
        String number = raw;
        JsonNode wrapper = token == JsonToken.START_OBJECT ? Json.MAPPER.readTree(raw) : Json.object();
        if (wrapper.size() == 1) {
            String type = wrapper.fieldNames().next();
            JsonNode content = wrapper.path(type);
            if (type.equals("$oid") && content.isTextual()) {
                return new DocumentKey(content.asText(), "an ObjectId");
            }
            if (type.equals("$uuid") && content.isTextual()) {
                return new DocumentKey(content.asText(), "a UUID");
            }
            // The order of the bytes in subtype 3, the legacy UUID, depends on the driver that wrote it.
            if (type.equals("$binary") && content.path("subType").asText().matches("0?4")) {
                return new DocumentKey(uuid(field, content.path("base64").asText()), "a UUID");
            }
            number = NUMBERS.contains(type) && content.isTextual() ? content.asText() : raw;
        }
        Matcher whole = WHOLE.matcher(number);
        if (!whole.matches()) {
            throw new IllegalArgumentException("the field '" + field + "' has " + Excerpt.of(raw) + ", but a key is a"
                    + " string, a whole number, an ObjectId or a UUID. Name another field with --key-column");
        }
        return new DocumentKey(whole.group(1), "a number");
    }

    private static String uuid(String field, String base64) {
        if (!base64.matches("[A-Za-z0-9+/]{22}(==)?")) {
            throw new IllegalArgumentException("the UUID in the field '" + field + "' is not 16 bytes in Base64");
        }
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(base64));
        return new UUID(bytes.getLong(), bytes.getLong()).toString();
    }
}
