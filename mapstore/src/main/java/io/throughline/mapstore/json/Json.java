package io.throughline.mapstore.json;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/** Reads and writes Throughline's own documents. Thread-safe. */
public final class Json {

    /** Has Jackson's default settings. A class that needs others derives a reader or a writer, and leaves the mapper as it is. */
    public static final ObjectMapper MAPPER = new ObjectMapper();

    private Json() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** Skips the fields that the type lacks, because a member of a later release may have added them. */
    public static <T> T readKnownFields(byte[] json, Class<T> type) throws IOException {
        return MAPPER.readerFor(type)
                .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .readValue(json);
    }
}
