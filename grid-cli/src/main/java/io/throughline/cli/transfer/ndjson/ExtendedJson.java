package io.throughline.cli.transfer.ndjson;

import static io.throughline.cli.transfer.ndjson.JsonLines.require;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.mapstore.json.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads the wrappers, such as {@code {"$oid":"…"}}, in which MongoDB writes the types that JSON lacks. The canonical and relaxed forms
 * are in the conversion table of its specification "Extended JSON". The legacy forms are those of {@code json_format.go} in
 * mongo-tools and of PyMongo's {@code json_util}. Stateless.
 */
final class ExtendedJson {

    private static final Set<String> MARKS = Set.of(("$oid $uuid $binary $date $numberInt $numberLong $numberDouble"
                    + " $numberDecimal $symbol $code $undefined $timestamp $regularExpression $dbPointer $minKey $maxKey")
            .split(" ", -1));

    private static final String INVALID = "it is not valid Extended JSON. Correct it";

    /** PyMongo writes an offset without its colon. */
    private static final DateTimeFormatter DATE = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .appendPattern("[XXX][X]")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private ExtendedJson() {}

    /** Tells by the names of an object's fields. Alone, $regex is an operator in a query, and $ref is a link in a JSON schema. */
    static boolean isWrapper(Set<String> names) {
        return !Collections.disjoint(MARKS, names)
                || (names.contains("$regex") && names.contains("$options"))
                || isReference(names);
    }

    private static boolean isReference(Set<String> names) {
        return names.contains("$ref") && names.contains("$id");
    }

    /**
     * Reads a number or a wrapper, and returns null for any other JSON.
     *
     * @throws IllegalArgumentException if the wrapper is malformed
     */
    static @Nullable BsonValue read(String json) throws IOException {
        if (json.startsWith("-") || Character.isDigit(json.charAt(0))) {
            return new BsonValue.Numeric(json, false);
        }
        try (JsonParser parser = JsonLines.DOCUMENTS.createParser(json)) {
            JsonNode node = Json.MAPPER.readTree(parser);
            Set<String> names = new TreeSet<>();
            node.fieldNames().forEachRemaining(names::add);
            return isWrapper(names) ? unwrap(node, names) : null;
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IllegalArgumentException(INVALID, e);
        }
    }

    private static BsonValue unwrap(JsonNode wrapper, Set<String> sortedNames) {
        if (isReference(sortedNames)) {
            return new BsonValue.OnlyJson("a DBRef");
        }
        JsonNode content = wrapper.path(sortedNames.iterator().next());
        return switch (String.join(" ", sortedNames)) {
            case "$oid" -> new BsonValue.ObjectId(string(content));
            case "$uuid" -> new BsonValue.Uuid(string(content));
            case "$binary" -> binary(content.path("base64"), content.path("subType"));
            case "$binary $type" -> binary(content, wrapper.path("$type"));
            case "$date" -> new BsonValue.Moment(instant(content));
            case "$numberInt", "$numberLong", "$numberDecimal" -> number(content, true);
            case "$numberDouble" -> number(content, false);
            case "$symbol", "$code" -> new BsonValue.Text(string(content));
            case "$undefined" -> new BsonValue.Undefined();
            case "$code $scope" -> new BsonValue.OnlyJson("code with a scope");
            case "$timestamp" -> new BsonValue.OnlyJson("MongoDB's internal timestamp, which has a counter");
            case "$regularExpression", "$options $regex" -> new BsonValue.OnlyJson("a regular expression");
            case "$dbPointer" -> new BsonValue.OnlyJson("a DBPointer");
            case "$minKey", "$maxKey" -> new BsonValue.OnlyJson("a MinKey or a MaxKey");
            default -> throw new IllegalArgumentException(INVALID);
        };
    }

    private static BsonValue number(JsonNode content, boolean exact) {
        require(BsonValue.Numeric.isValid(string(content)), INVALID);
        return new BsonValue.Numeric(content.asText(), exact);
    }

    private static Instant instant(JsonNode content) {
        if (content.isTextual()) {
            return DATE.parse(content.asText(), Instant::from);
        }
        JsonNode millis = content.size() == 1 ? content.path("$numberLong") : content;
        return Instant.ofEpochMilli(Long.parseLong(millis.asText()));
    }

    private static BsonValue binary(JsonNode base64, JsonNode subtype) {
        byte[] bytes = Base64.getDecoder().decode(string(base64));
        int type = Integer.parseInt(subtype.asText(), 16);
        if (type == 4) {
            require(bytes.length == 16, INVALID);
            ByteBuffer halves = ByteBuffer.wrap(bytes);
            return new BsonValue.Uuid(new UUID(halves.getLong(), halves.getLong()).toString());
        }
        return new BsonValue.Bytes(
                type == 3 ? "a legacy UUID, whose order of bytes depends on the driver that wrote it" : "binary data",
                HexFormat.of().formatHex(bytes));
    }

    private static String string(JsonNode content) {
        require(content.isTextual(), INVALID);
        return content.asText();
    }
}
