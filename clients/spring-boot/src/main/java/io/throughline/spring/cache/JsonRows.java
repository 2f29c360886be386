package io.throughline.spring.cache;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the results of one cache as JSON and reads them back. Thread-safe.
 *
 * <p>A row is written only after it has been read back and found to be the same as the result. It has the first of three forms that
 * passes this check:
 *
 * <ol>
 *   <li>The result's plain JSON.
 *   <li>{@code ["throughline:exact", JSON]}, where the JSON has offsets, zones or decimals.
 *   <li>{@code ["throughline:typed", JSON]}, where the JSON also names the class of each value.
 * </ol>
 *
 * <p>If none passes, the last two are tried again with each {@link LeftOutNull} left out. Any version of the class that has
 * {@code @JsonAnySetter} would take the mark of such a null for a property. So the row then has the JSON twice: first without the marks, to
 * be read, and then with them, for {@link JsonFit}.
 */
final class JsonRows {

    private static final String EXACT = "[\"throughline:exact\",";
    private static final String TYPED = "[\"throughline:typed\",";

    /** Rows that were stored before 0.7.0 may have this element before the JSON. */
    private static final String GUARD = "1" + "0".repeat(1000) + ",";

    private final ObjectMapper typed = CacheJson.typed(new ResultClasses());

    /** Takes a sample through all three forms, so that a Jackson that is too old throws its {@link LinkageError} at the start. */
    static void tryJackson() {
        List<Object> sample = List.of(1L, new BigDecimal("9.90"), Instant.EPOCH.atZone(ZoneId.of("Europe/Berlin")));
        try {
            var unused = new JsonRows().write(sample, CacheJson.PLAIN.constructType(Object.class));
        } catch (NotCacheableException byModuleOfApplication) {
            // Each real result is checked in the same way, and gets its own warning.
        }
    }

    String write(@Nullable Object result, JavaType type) throws NotCacheableException {
        Optional<String> plain = plain(result, type);
        if (plain.isPresent()) {
            return plain.get();
        }
        try {
            return exactOrTyped(result, type, /* leavesOutNulls= */ false);
        } catch (NotCacheableException perhapsForNull) {
            return exactOrTyped(result, type, /* leavesOutNulls= */ true);
        }
    }

    private String exactOrTyped(@Nullable Object result, JavaType type, boolean leavesOutNulls)
            throws NotCacheableException {
        try {
            return marked(EXACT, LeftOutNull.requested(CacheJson.EXACT.writer(), leavesOutNulls), result, type);
        } catch (NotCacheableException needsClassNames) {
            return marked(TYPED, LeftOutNull.requested(typed.writer(), leavesOutNulls), result, type);
        }
    }

    private Optional<String> plain(@Nullable Object result, JavaType type) {
        try {
            String row = CacheJson.PLAIN.writeValueAsString(result);
            // A plain row must also mean the same to a reader that lacks the settings of EXACT.
            requireSame(result, CacheJson.PLAIN.readValue(row, type));
            requireSame(result, read(row, type));
            return Optional.of(row);
        } catch (IOException | RuntimeException | NotCacheableException needsAnotherForm) {
            return Optional.empty();
        }
    }

    private String marked(String mark, ObjectWriter writer, @Nullable Object result, JavaType type)
            throws NotCacheableException {
        try {
            String row = mark + onceOrTwice(writer.forType(type), result) + "]";
            requireSame(result, read(row, type));
            return row;
        } catch (IOException | RuntimeException failure) {
            throw new NotCacheableException("Jackson cannot write it and read it back: " + reason(failure));
        }
    }

    private static String onceOrTwice(ObjectWriter writer, @Nullable Object result) throws IOException {
        String json = writer.writeValueAsString(result);
        String withoutMarks = json.contains(LeftOutNull.MARK)
                ? LeftOutNull.withoutMarks(writer).writeValueAsString(result)
                : json;
        return withoutMarks.equals(json) ? json : withoutMarks + "," + json;
    }

    private static void requireSame(@Nullable Object result, @Nullable Object copy) throws NotCacheableException {
        Optional<String> difference = Comparison.difference(result, copy);
        if (difference.isPresent()) {
            throw new NotCacheableException(difference.get());
        }
    }

    static boolean namesClasses(String row) {
        return row.startsWith(TYPED);
    }

    /** @throws UnfitRowException if the row would give a result with defaults in place of values */
    @Nullable
    Object read(String row, JavaType type) throws IOException {
        boolean isTyped = namesClasses(row);
        ObjectMapper mapper = isTyped ? typed : CacheJson.EXACT;
        String json = isTyped ? unmarked(row, TYPED) : row.startsWith(EXACT) ? unmarked(row, EXACT) : row;
        Object result = parseWithoutLoss(mapper, type, json);
        String today = mapper.writerFor(type).writeValueAsString(result);
        String misfit = today.equals(json) ? null : JsonFit.misfit(last(mapper, json), mapper.readTree(today));
        if (misfit != null) {
            throw new UnfitRowException("result" + misfit + " in the row");
        }
        return result;
    }

    private static JsonNode last(ObjectMapper mapper, String onceOrTwice) throws IOException {
        JsonNode copies = mapper.readTree("[" + onceOrTwice + "]");
        return copies.path(copies.size() - 1);
    }

    private static @Nullable Object parseWithoutLoss(ObjectMapper mapper, JavaType type, String json)
            throws IOException {
        ObjectReader reader = mapper.readerFor(type);
        try {
            return parse(
                    reader.with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                            .without(DeserializationFeature.ACCEPT_FLOAT_AS_INT),
                    json);
        } catch (MismatchedInputException lossy) {
            Object result = parse(reader, json); // This throws if the row is of another type altogether.
            // Jackson also misses a constructor's primitive that is never written, and then nothing is lost.
            if (mapper.readTree(json)
                    .equals(mapper.readTree(mapper.writerFor(type).writeValueAsString(result)))) {
                return result;
            }
            throw new UnfitRowException("a number or a boolean is missing in the row, or has a fraction there");
        }
    }

    private static String unmarked(String row, String mark) {
        int start = mark.length() + (row.startsWith(GUARD, mark.length()) ? GUARD.length() : 0);
        return row.substring(start, row.lastIndexOf(']'));
    }

    private static @Nullable Object parse(ObjectReader reader, String json) throws IOException {
        try (JsonParser parser = new DecimalParser(reader.createParser(json))) {
            return reader.readValue(parser);
        }
    }

    /** Returns a failure's message without the excerpt of the JSON that Jackson adds. */
    static String reason(Exception failure) {
        if (failure instanceof UnfitRowException) {
            return String.valueOf(failure.getMessage());
        }
        return failure instanceof JsonProcessingException jackson ? jackson.getOriginalMessage() : failure.toString();
    }
}
