package io.throughline.mapstore.row;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.mapstore.ErrorCode;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Values that are a {@code HazelcastJsonValue}, stored as {@code json}. A value is parsed before it is sent, because one malformed value
 * would fail its whole batch.
 */
enum JsonValues implements ValueType {
    INSTANCE;

    /** This is far below what PostgreSQL's stack allows. */
    private static final int MAX_DEPTH = 500;

    /**
     * Jackson's table of field names is switched off. With it, values that have names of their own cost thirty times as much, and 150
     * names with the same hash are refused as an attack.
     */
    static final JsonFactory PARSERS = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();

    @Override
    public Class<?> javaType() {
        return HazelcastJsonValue.class;
    }

    @Override
    public int serializedType() {
        return -130;
    }

    @Override
    public ColumnType column() {
        return ColumnType.JSON;
    }

    @Override
    public boolean isJson() {
        return true;
    }

    @Override
    public ColumnValue check(Object value, int maxBytes) throws InvalidRowException {
        if (!(value instanceof HazelcastJsonValue json)) {
            throw ValueLimit.wrongType(value, "HazelcastJsonValue (value-format: json)");
        }
        String text = json.toString();
        int bytes = ValueLimit.textBytes(text, maxBytes);
        checkSyntax(text);
        return new ColumnValue(text, bytes);
    }

    private static void checkSyntax(String text) throws InvalidRowException {
        try (JsonParser parser = PARSERS.createParser(text)) {
            if (parser.nextToken() == null) {
                throw malformed("the value is empty, and an empty text is no JSON");
            }
            parser.skipChildren();
            if (parser.nextToken() != null) {
                throw malformed("the value holds more than one JSON document");
            }
        } catch (StreamConstraintsException tooDeep) {
            throw malformed("the value is nested deeper than " + MAX_DEPTH);
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            // Behind the flaw stands where an object begins in Jackson's source, which it doesn't show.
            String flaw = e.getOriginalMessage().replaceFirst("(?s)[:;]? *\\((for|start) .*", "");
            throw malformed("the value is no JSON: " + flaw + " (line " + at.getLineNr() + ", column "
                    + at.getColumnNr() + ")");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InvalidRowException malformed(String message) {
        return new InvalidRowException(ErrorCode.VALUE_JSON_INVALID, message);
    }

    @Override
    public Object fromColumn(Object column) {
        return new HazelcastJsonValue((String) column);
    }
}
