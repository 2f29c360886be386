package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.Excerpt;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Unwraps the ObjectIds in mongoexport's CSV, and warns of the wrappers that stay. Not thread-safe.
 *
 * <p>By csv.go and csv_format.go of mongo-tools, an ObjectId is written as {@code ObjectId(…)} without quotes, and an object or an array
 * as Extended JSON. Any file may have such text, so only a header with {@code _id} counts as mongoexport's.
 */
final class MongoCells {

    private static final String PREFIX = "ObjectId(";
    private static final Pattern OBJECT_ID = Pattern.compile("ObjectId\\(\\p{XDigit}{24}\\)");
    private static final Pattern WRAPPER = Pattern.compile(
            "\\{ *+\"\\$(oid|uuid|binary|date|number\\w++|undefined|timestamp|regex|minKey|maxKey)\" *+:");

    private final CsvHeader header;
    private final Consumer<String> say;
    private final boolean hasId;
    private final List<Integer> places;
    private final BitSet saidKept = new BitSet();
    private boolean saidUnwrapped;

    MongoCells(CsvHeader header, Consumer<String> say) {
        CsvColumns columns = header.columns();
        this.header = header;
        this.say = say;
        this.hasId = header.names().stream().anyMatch(name -> name.text().matches("_id(\\..+)?"));
        this.places = columns == null
                ? List.of(header.key(), header.value())
                : Stream.concat(columns.keyPlaces().stream(), columns.valuePlaces().stream())
                        .filter(place -> !columns.holdsJson(place))
                        .toList();
    }

    /** @param row as many cells as the header has */
    List<CsvField> unwrapped(long line, List<CsvField> row) {
        List<CsvField> cells = new ArrayList<>(row);
        for (int place : places) {
            CsvField cell = row.get(place);
            String text = cell.text();
            if (hasId
                    && !cell.quoted()
                    && takesText(place)
                    && OBJECT_ID.matcher(text).matches()) {
                cells.set(place, new CsvField(text.substring(PREFIX.length(), text.length() - 1), false));
                sayUnwrapped(line, text);
            } else if (!saidKept.get(place) && hasWrapper(place, text)) {
                say.accept("line " + line + ": " + Excerpt.of(text) + " is read as it stands, as is the rest of its"
                        + " column. If MongoDB's wrappers are not meant, remove them, or import mongoexport's JSON");
                saidKept.set(place);
            }
        }
        return cells;
    }

    /** Elsewhere, the digits could pass for a number or for Base64. */
    private boolean takesText(int place) {
        CsvColumns columns = header.columns();
        return columns == null ? place == header.key() : columns.holdsText(place);
    }

    /** A value column holds whole documents, which keep their Extended JSON. */
    private boolean hasWrapper(int place, String text) {
        boolean mayBeJson = place != header.value() && (text.startsWith("{") || text.startsWith("["));
        return mayBeJson ? WRAPPER.matcher(text).find() : text.startsWith(PREFIX);
    }

    private void sayUnwrapped(long line, String text) {
        if (!saidUnwrapped) {
            say.accept("line " + line + ": " + text + " is stored as its 24 digits, as are the ObjectIds below, because"
                    + " the header has mongoexport's _id. Quote such a cell to keep it as it stands");
            saidUnwrapped = true;
        }
    }
}
