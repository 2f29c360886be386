package io.throughline.cli.transfer;

import java.util.Locale;
import java.util.Optional;

/** How entries are written in a file. */
public enum FileFormat {
    NDJSON,
    CSV,
    /** CSV whose cells are marked as text. An import recognises the marks by the header, so it reads both alike. */
    SPREADSHEET;

    /** An import takes such a file for NDJSON, as mongoexport writes it. An export does not, because it is no single JSON text. */
    public static boolean isNamedJson(String file) {
        return Compression.withoutSuffix(file).toLowerCase(Locale.ROOT).endsWith(".json");
    }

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
}
