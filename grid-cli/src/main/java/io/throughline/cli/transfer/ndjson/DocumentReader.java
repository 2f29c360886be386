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
import io.throughline.cli.transfer.csv.ColumnOptions;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.row.CompositeKeys;
import io.throughline.mapstore.row.KeyType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads one JSON document from each line, as mongoexport writes them. The value is the line as it stands, unless the map is on a user's
 * table. Not thread-safe.
 */
public final class DocumentReader implements EntryReader {

    private static final int NAMED_FIELDS = 10;
    private static final String ID = "_id";

    private final JsonLines lines;
    private final List<String> keyFields;
    private final KeyType keys;
    private final @Nullable DocumentRows rows;
    private final Consumer<String> say;
    private final Set<String> kindsOfKeys = new HashSet<>();

    /**
     * @param keyFields fields of the document itself, and not of an object in it; several only for a key of several columns
     * @param columns null unless the map is on a user's table
     */
    public DocumentReader(
            LineReader lines,
            List<String> keyFields,
            KeyType keys,
            @Nullable ColumnOptions columns,
            Consumer<String> say) {
        this.lines = new JsonLines(lines, 0);
        this.keyFields = keyFields;
        this.keys = keys;
        this.rows = columns == null ? null : new DocumentRows(columns, keyFields, say);
        this.say = say;
    }

    @Override
    public @Nullable Parsed read() throws IOException {
        Parsed next = lines.read(this::document);
        if (next == null && rows != null) {
            rows.reportLeftOut();
        }
        return next;
    }

    private Parsed document(Line line, String text, JsonParser parser) throws IOException {
        require(parser.nextToken() == JsonToken.START_OBJECT, "not a JSON object. " + JsonLines.ONE_TO_A_LINE);
        Map<String, DocumentKey> parts = new HashMap<>();
        List<String> others = new ArrayList<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            int start = (int) parser.currentTokenLocation().getCharOffset();
            parser.nextToken();
            if (keyFields.contains(field)) {
                require(
                        !parts.containsKey(field),
                        "'" + field + "' comes a second time"
                                + (rows == null ? "" : ". If a compound _id repeats it, pass --ignore-column _id"));
                parts.put(
                        field,
                        rows == null
                                ? DocumentKey.read(field, text, parser, Kind.TEXT, null)
                                : rows.keyPart(field, text, parser));
            } else {
                if (rows != null && field.equals(ID) && parser.isExpectedStartObjectToken()) {
                    String id = JsonText.raw(text, parser);
                    if (rows.holdsKeyParts(field, id)) {
                        return flattened(line, text, start, id);
                    }
                }
                parser.skipChildren();
                if (others.size() < NAMED_FIELDS) {
                    others.add(field);
                }
            }
        }
        require(parser.nextToken() == null, "something stands behind the object");
        List<DocumentKey> found = new ArrayList<>();
        for (String keyField : keyFields) {
            DocumentKey part = parts.get(keyField);
            if (part == null) {
                return malformed(
                        line,
                        "the document has no field '" + keyField + "'"
                                + (others.isEmpty() ? "" : ", but has " + Excerpt.of(String.join(", ", others)))
                                + ". Correct --key-column. If the file is an export, leave out that option and --all-columns"
                                + (others.contains(ID) ? DocumentKey.COMPOUND_ID : ""));
            }
            found.add(part);
        }
        DocumentKey key = keys instanceof CompositeKeys composite
                ? new DocumentKey(
                        composite.fromParts(
                                found.stream().map(DocumentKey::text).toList()),
                        "a list")
                : found.get(0);
        if (kindsOfKeys.add(key.kind()) && kindsOfKeys.size() == 2) {
            say.accept("line " + line.number() + ": the key is " + key.kind() + ", unlike the keys above. Keys of"
                    + " different types that are spelled alike become one key, and the last line wins");
        }
        String value = rows == null ? text : rows.value(text);
        return new Parsed.Entry(line.number(), line.end(), line.number() + 1, JsonLines.wellFormed(key.text()), value);
    }

    /** Reads the document with the fields of its compound _id in place of that field, which begins at {@code start}. */
    private Parsed flattened(Line line, String text, int start, String id) throws IOException {
        int end = text.indexOf('{', start) + id.length();
        String flat = text.substring(0, start) + id.substring(1, id.length() - 1) + text.substring(end);
        try (JsonParser parser = JsonLines.DOCUMENTS.createParser(flat)) {
            return document(line, flat, parser);
        }
    }
}
