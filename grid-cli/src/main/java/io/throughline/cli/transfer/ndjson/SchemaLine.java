package io.throughline.cli.transfer.ndjson;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A Compact schema in NDJSON: {@code {"schema":{"id":"17","typeName":"Customer","fields":{"name":"STRING"}}}}. */
public final class SchemaLine {

    static final String FIELD = "schema";

    private SchemaLine() {}

    /** The id is a string, because many JSON tools round numbers above 2^53. */
    public static String write(CompactSchema schema) {
        ObjectNode line = Json.object();
        ObjectNode fields = line.putObject(FIELD)
                .put("id", Long.toString(schema.id()))
                .put("typeName", schema.typeName())
                .putObject("fields");
        for (int index = 0; index < schema.fieldNames().size(); index++) {
            fields.put(schema.fieldNames().get(index), schema.fieldKinds().get(index));
        }
        return line + "\n";
    }

    /**
     * @param parser stands at the value of {@link #FIELD}
     * @throws IllegalArgumentException if that is not a schema as an export has written it
     */
    static CompactSchema read(JsonParser parser) throws IOException {
        JsonNode json = Json.MAPPER.readTree(parser);
        List<String> names = new ArrayList<>();
        List<String> kinds = new ArrayList<>();
        json.path("fields").properties().forEach(field -> {
            names.add(field.getKey());
            kinds.add(field.getValue().asText());
        });
        CompactSchema schema = new CompactSchema(
                json.path("id").asLong(), json.path("typeName").asText(), names, kinds);
        if (!Serialization.isIntact(schema)) {
            throw new IllegalArgumentException("the Compact schema of '" + Excerpt.of(schema.typeName())
                    + "' does not match its id, so the line was changed after the export");
        }
        return schema;
    }
}
