package io.throughline.cli.transfer.importing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.transfer.Checkpoint;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.ReadBefore;
import io.throughline.cli.transfer.csv.ColumnOptions;
import io.throughline.cli.transfer.csv.CsvOptions;
import io.throughline.cli.transfer.csv.NullMarkers;
import io.throughline.cli.transfer.csv.Spellings;
import io.throughline.mapstore.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Where an import of this file into this map has come to. It counts only while everything before that place is as it was: a
 * correction there would be left out, and one of another length would make the import begin inside an entry. What is read once
 * can't be gone on with, so nothing is kept of it. Thread-safe.
 */
final class ImportCheckpoint implements AutoCloseable {

    /** Checkpoints without "before", which earlier versions wrote, know a digest of so much of the file and no more. */
    private static final long HEAD_BYTES = 1 << 16;

    private static final String DOCUMENTS = "documents with the key in ";

    private final Checkpoint checkpoint;
    private final String map;
    private final ImportFile file;
    private final boolean readOnce;
    private final ReadBefore before;
    private boolean anyWritten;

    /** Reads the file beside the import, which needs its own stream. */
    ImportCheckpoint(ImportFile file, String map) throws IOException {
        this.checkpoint = Checkpoint.of(file.file());
        this.map = map;
        this.file = file;
        this.readOnce = file.isReadOnce();
        this.before = new ReadBefore(readOnce ? InputStream.nullInputStream() : file.open());
    }

    /** @throws CommandFailed if there is one, but of another map, or of a file that was another one before the place */
    synchronized Optional<Position> read(Consumer<String> say) throws IOException {
        Optional<JsonNode> content = readOnce ? Optional.empty() : checkpoint.read();
        if (content.isEmpty()) {
            return Optional.empty();
        }
        JsonNode json = content.get();
        Position position =
                new Position(json.path("offset").asLong(), json.path("line").asLong());
        if (!json.path("map").asText().equals(map)) {
            throw refused("is of another import, into map " + json.path("map").asText() + ".");
        }
        // A stored checkpoint of NDJSON may name options for CSV, which had no effect on it.
        boolean ofCsv = file.format() != FileFormat.NDJSON;
        String columns = json.path("columns").asText(columns());
        if (!columns.equals(columns()) && (ofCsv || !file.keyFields().isEmpty() || columns.startsWith(DOCUMENTS))) {
            throw refused("is of an import with other columns, " + columns + ".");
        }
        if (!isUnchanged(json, position)) {
            throw refused("is of another import, or " + file.file() + " has changed before line " + position.line()
                    + ", up to which it was imported: going on from there would leave out what has changed.");
        }
        anyWritten = json.path("anyWritten").asBoolean(true);
        if (anyWritten) {
            refuseOtherSpellings(json.path("spellings"), ofCsv);
        }
        if (anyWritten && ofCsv) {
            refuseAddedQuotes(json.path("spellings").path("--quotes").asText());
            // Earlier versions read only an empty cell as NULL in a column of text.
            String earlier = json.path("nulls").asText(options(NullMarkers.EMPTY_CELL));
            if (!earlier.equals(nulls())) {
                throw refused("is of an import that read its rows as with " + earlier + ", and this one would read"
                        + " them as with " + nulls() + ".");
            }
        }
        say.accept("going on from line " + position.line() + " (" + checkpoint.file() + "; --restart begins anew)");
        if (!json.has("before") && position.offset() > HEAD_BYTES) {
            say.accept(
                    "that checkpoint is of an earlier version, which did not record whether lines before it change: if you"
                            + " have corrected any of them, begin anew with --restart");
        }
        return Optional.of(position);
    }

    /** Whether this run or an earlier one of the same import has written an entry. */
    synchronized boolean anyWritten() {
        return anyWritten;
    }

    synchronized void noteWritten(long entries) {
        anyWritten |= entries > 0;
    }

    private boolean isUnchanged(JsonNode json, Position position) throws IOException {
        if (json.has("before")) {
            return before.digest(position.offset()).equals(json.path("before").asText());
        }
        boolean sameHead = before.digest(Math.min(HEAD_BYTES, position.offset()))
                .equals(json.path("head").asText());
        before.digest(position.offset());
        return sameHead && before.isBeginOfLine(position.offset());
    }

    private String nulls() {
        return options(Objects.requireNonNullElse(file.csv().nulls(), NullMarkers.EMPTY_CELL));
    }

    private String options(NullMarkers nulls) {
        return nulls.options(Boolean.TRUE.equals(file.csv().escapes()));
    }

    private String columns() {
        if (!file.keyFields().isEmpty()) {
            ColumnOptions columns = file.csv().columns();
            boolean ignoresAny = columns != null && columns.ignored().containsValue(ColumnOptions.BY_OPTION);
            return DOCUMENTS + String.join(", ", file.keyFields()) + (ignoresAny ? fields() : "");
        }
        String escapes = Boolean.TRUE.equals(file.csv().escapes()) ? ", with --escapes" : "";
        CsvOptions.ExpiryColumn expiry = file.csv().expiryColumn();
        String named = expiry != null && expiry.required() ? ", with --expiry-column " + expiry.name() : "";
        return file.csv().keyColumn() + " and " + file.csv().valueColumn() + escapes + named + fields();
    }

    /** Is empty without the options that shape a document, as in the checkpoints of earlier releases. */
    private String fields() {
        ColumnOptions columns = file.csv().columns();
        if (columns == null) {
            return "";
        }
        return (columns.always() ? ", with --all-columns" : "")
                + (columns.types().isEmpty() ? "" : ", with --column-type " + new TreeMap<>(columns.types()))
                + (columns.ignored().isEmpty()
                        ? ""
                        : ", without " + new TreeSet<>(columns.ignored().keySet()));
    }

    private ObjectNode spellings() {
        ObjectNode json =
                Json.object().put("--quotes", Objects.toString(file.csv().quotes(), ""));
        ColumnOptions columns = file.csv().columns();
        if (columns != null) {
            Spellings spellings = columns.spellings();
            // Without the option, 1.234 may have been read as a fraction.
            json.put("--decimal-mark", spellings.decimalMark() == Spellings.DecimalMark.COMMA ? "comma" : "point");
            json.put("--date-order", Objects.toString(spellings.dateOrder(), ""));
            json.put("--time-zone", Objects.toString(spellings.zone(), ""));
        }
        return json;
    }

    /** An option may be added, since the rows so far did not depend on it. */
    private void refuseOtherSpellings(JsonNode earlier, boolean ofCsv) {
        ObjectNode now = spellings();
        earlier.fieldNames().forEachRemaining(option -> {
            String was = earlier.path(option).asText();
            if (!was.isEmpty()
                    && (ofCsv || !option.equals("--quotes"))
                    && !was.equals(now.path(option).asText())) {
                throw refused("is of an import with another " + option + ", which may have read its rows differently.");
            }
        });
    }

    /** The rows so far were read as the default is: quotes are text with --escapes, and enclose fields without it. */
    private void refuseAddedQuotes(String earlier) {
        Boolean quotes = file.csv().quotes();
        if (earlier.isEmpty()
                && quotes != null
                && quotes.equals(Boolean.TRUE.equals(file.csv().escapes()))) {
            throw refused("is of an import without " + (quotes ? "--quotes" : "--no-quotes")
                    + ", which may have read its rows differently.");
        }
    }

    /** Returns a sentence after a space if the error suggests an option with which {@link #read} would refuse to resume. */
    synchronized String restartAdvice(String error) {
        List<String> options =
                new ArrayList<>(List.of("--escapes", "--all-columns", "--value-column", "--ignore-column"));
        options.add(Boolean.TRUE.equals(file.csv().escapes()) ? "--quotes" : "--no-quotes");
        options.removeIf(option -> !error.contains(option));
        if (anyWritten && error.contains("--null ")) {
            options.add("--null");
        }
        if (anyWritten && error.contains("--decimal-mark")) {
            boolean comma = spellings().path("--decimal-mark").asText().equals("comma");
            options.add("--decimal-mark " + (comma ? "point" : "comma"));
        }
        return options.isEmpty()
                ? ""
                : " If you pass " + String.join(" or ", options)
                        + ", pass --restart too, because the earlier rows were read without it.";
    }

    private CommandFailed refused(String why) {
        return new CommandFailed(
                ExitCode.BAD_INPUT,
                "The checkpoint " + checkpoint.file() + " " + why + " Give --restart to begin from the start.");
    }

    /**
     * Gives the place that was noted.
     *
     * @param reached asked for the place when no other thread writes one: what is before it can only be told moving on
     */
    synchronized Position write(Supplier<Position> reached) throws IOException {
        Position position = reached.get();
        if (!readOnce) {
            checkpoint.write(Json.object()
                    .put("map", map)
                    .put("columns", columns())
                    .put("nulls", nulls())
                    .put("before", before.digest(position.offset()))
                    .put("anyWritten", anyWritten)
                    .put("offset", position.offset())
                    .put("line", position.line())
                    .set("spellings", spellings()));
        }
        return position;
    }

    synchronized void delete() {
        if (!readOnce) {
            checkpoint.delete();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        before.close();
    }
}
