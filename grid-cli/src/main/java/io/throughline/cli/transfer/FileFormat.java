package io.throughline.cli.transfer;

import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** How entries are written in a file. */
public enum FileFormat {
    NDJSON,
    CSV,
    /** CSV whose cells are marked as text. An import recognises the marks by the header, so it reads both alike. */
    SPREADSHEET;

    /** Told by the file's name; empty if it doesn't tell. A standard stream has NDJSON. */
    public static Optional<FileFormat> ofName(String file) {
        String name = Compression.withoutSuffix(file).toLowerCase(Locale.ROOT);
        if (name.endsWith(".csv") || name.endsWith(".tsv") || name.endsWith(".tab")) {
            return Optional.of(CSV);
        }
        return name.equals("-") || name.endsWith(".ndjson") || name.endsWith(".jsonl")
                ? Optional.of(NDJSON)
                : Optional.empty();
    }

    /** @param say takes warnings about what is written */
    EntryWriter writer(KeyType keys, ValueType values, TimeColumns times, Consumer<String> say) {
        return switch (this) {
            case NDJSON -> new NdjsonWriter(keys, values);
            case CSV -> new FormulaWarning(new CsvWriter(times), say);
            case SPREADSHEET -> new SpreadsheetWriter(times);
        };
    }
}
