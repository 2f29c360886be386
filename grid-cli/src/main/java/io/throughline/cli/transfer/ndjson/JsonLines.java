package io.throughline.cli.transfer.ndjson;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.LineReader.Line;
import io.throughline.cli.transfer.Parsed;
import io.throughline.cli.transfer.Spaces;
import java.io.IOException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Hands each line of a file to a JSON parser, and reports a line that is no JSON as malformed. Not thread-safe. */
final class JsonLines {

    /** The limit of the members, which refuse a deeper document with VALUE_JSON_INVALID. */
    private static final int DEEPEST_VALUE = 500;

    static final String ONE_TO_A_LINE =
            "Each entry is one line: jq -c . makes such lines of objects over several, jq -c '.[]' of an array."
                    + " Run mongoexport without --jsonArray and --pretty";

    static final JsonFactory DOCUMENTS = parsers(0);

    /** What MongoDB's shell and its legacy formats write outside quotes. */
    private static final Pattern SHELL_TOKEN =
            Pattern.compile("token '(NaN|[-+]?Infinity|ObjectId|ISODate|Number(Int|Long|Decimal)|BinData|UUID)'");

    /**
     * Accepts every document that the members store. Jackson's table of field names is off, as it rejects a document with
     * many names of one hash, and keeps names from line to line.
     */
    private final JsonFactory json;

    private final LineReader lines;
    private final boolean ofDocuments;

    /** Reads one line, and throws an {@link IllegalArgumentException} if it is no entry. */
    interface Form {
        Parsed entry(Line line, String text, JsonParser parser) throws IOException;
    }

    /** @param wrappers how many objects a line has around the value */
    JsonLines(LineReader lines, int wrappers) {
        this.lines = lines;
        this.ofDocuments = wrappers == 0;
        this.json = parsers(wrappers);
    }

    private static JsonFactory parsers(int wrappers) {
        return JsonFactory.builder()
                .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(Integer.MAX_VALUE)
                        .maxNumberLength(Integer.MAX_VALUE)
                        .maxNameLength(Integer.MAX_VALUE)
                        .maxNestingDepth(DEEPEST_VALUE + wrappers)
                        .build())
                .build();
    }

    @Nullable
    Parsed read(Form form) throws IOException {
        Line line = lines.read();
        while (line != null && line.isBlank()) {
            line = lines.read();
        }
        return line == null ? null : parse(line, form);
    }

    private Parsed parse(Line line, Form form) {
        if (!line.flaw().isEmpty()) {
            // The text of a line that is too long is not kept. A first line of that size is often an array of all
            // entries.
            boolean mayBeArray =
                    ofDocuments && line.number() == 1 && line.text().isEmpty();
            return malformed(line, line.flaw() + (mayBeArray ? ". " + ONE_TO_A_LINE : ""));
        }
        String text = Spaces.strip(line.text());
        try (JsonParser parser = json.createParser(text)) {
            return form.entry(line, text, parser);
        } catch (StreamConstraintsException tooDeep) {
            return malformed(line, "the value is nested deeper than " + DEEPEST_VALUE + ", which the grid refuses");
        } catch (JsonProcessingException e) {
            return malformed(line, "not JSON" + flaw(e, line.text().indexOf(text)));
        } catch (IOException | IllegalArgumentException e) {
            return malformed(line, String.valueOf(e.getMessage()));
        }
    }

    /** Without what Jackson says to programmers: where in its source, and which of its features would let it pass. */
    private String flaw(JsonProcessingException e, int indent) {
        String flaw = e.getOriginalMessage()
                .replaceFirst("(?s)[:;]? *(\\((for|start|not rec|consider)|enable `|maybe a).*", "");
        String advice = ofDocuments && SHELL_TOKEN.matcher(flaw).find()
                ? ". If the file is from MongoDB, write it with mongoexport --jsonFormat=relaxed"
                : "";
        return flaw.startsWith("Unexpected end-of-input")
                ? ": the line ends before the object does. " + ONE_TO_A_LINE
                : " at column " + (indent + e.getLocation().getColumnNr()) + ": " + Excerpt.of(flaw) + advice;
    }

    /** Hazelcast's client would send half of a surrogate pair as a question mark, so no member could refuse it. */
    static String wellFormed(String text) {
        require(
                text.codePoints().noneMatch(c -> c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE),
                "a string has half of a surrogate pair (an escape from D800 to DFFF), which is not text");
        return text;
    }

    static void require(boolean met, String otherwise) {
        if (!met) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    static Parsed malformed(Line line, String reason) {
        return new Parsed.Malformed(line.number(), line.end(), line.number() + 1, reason, true);
    }
}
