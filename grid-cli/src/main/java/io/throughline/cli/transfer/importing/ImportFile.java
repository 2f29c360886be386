package io.throughline.cli.transfer.importing;

import io.throughline.cli.transfer.Compression;
import io.throughline.cli.transfer.EntryReader;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.LineLimit;
import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.Utf8Stream;
import io.throughline.cli.transfer.csv.ColumnOptions;
import io.throughline.cli.transfer.csv.CsvHeader;
import io.throughline.cli.transfer.csv.CsvOptions;
import io.throughline.cli.transfer.csv.CsvReader;
import io.throughline.cli.transfer.ndjson.DocumentReader;
import io.throughline.cli.transfer.ndjson.NdjsonReader;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A file of entries, opened at its start or further on. Places in it are told in bytes of UTF-8, whatever its encoding
 * and compression.
 *
 * @param file {@code -} for standard input
 * @param encoding null if the file is UTF-8 or has a byte order mark
 * @param keyFields the fields that make the key, if each line of NDJSON is a whole document; else empty
 */
public record ImportFile(
        Path file,
        FileFormat format,
        @Nullable Charset encoding,
        EntryDecoder decoder,
        CsvOptions csv,
        LineLimit limit,
        List<String> keyFields) {

    public ImportFile(
            Path file,
            FileFormat format,
            @Nullable Charset encoding,
            EntryDecoder decoder,
            CsvOptions csv,
            LineLimit limit) {
        this(file, format, encoding, decoder, csv, limit, List.of());
    }

    /**
     * Reads a file that has one column for each field to its end, to decide how it writes NULL and whether it has escapes. A file
     * that may be an export or sqlcmd's output is read to its end too.
     *
     * @throws IllegalArgumentException if the file leaves that open, or its header does not fit
     */
    ImportFile surveyed(Consumer<String> say) throws IOException {
        if (format == FileFormat.NDJSON || isReadOnce()) {
            return this;
        }
        CsvOptions settled;
        try (InputStream in = open()) {
            settled = CsvReader.settleDashes(new LineReader(in, 0, 1, limit), csv);
        }
        if (settled.columns() != null) {
            try (InputStream in = open()) {
                LineReader lines = new LineReader(in, 0, 1, limit);
                settled = settled.with(CsvReader.survey(lines, CsvHeader.read(lines, settled), settled.nulls(), say));
            }
        }
        return new ImportFile(file, format, encoding, decoder, settled, limit, keyFields);
    }

    private boolean isStandardInput() {
        return file.toString().equals("-");
    }

    /** Also pipes, such as {@code <(zcat …)}: whoever opened one a second time would take from the first reader. */
    boolean isReadOnce() {
        return isStandardInput() || !Files.isRegularFile(file);
    }

    /**
     * Returns the size of the content, or 0 where it isn't known. A gzip file is read to its end for this, which also
     * verifies its checksums before any damaged entry can be written.
     */
    long verifiedSize() throws IOException {
        if (isReadOnce()) {
            return 0;
        }
        try (InputStream start = Files.newInputStream(file)) {
            if (!Compression.isGzip(start)) {
                return Files.size(file);
            }
        }
        try (InputStream content = open()) {
            return content.transferTo(OutputStream.nullOutputStream());
        }
    }

    /** To be closed by the caller. */
    InputStream open() throws IOException {
        // Of a pipe, the stream of Files would ask for the place, and fail.
        InputStream bytes = isStandardInput() ? System.in : new BufferedInputStream(new FileInputStream(file.toFile()));
        try {
            return Utf8Stream.of(Compression.unpacked(bytes), encoding);
        } catch (IOException e) {
            bytes.close();
            throw e;
        }
    }

    /**
     * Goes on at a position; the stream stands at the file's start.
     *
     * @param say takes what a user should know of the file
     * @throws IllegalArgumentException if the header of a CSV file can't be read or doesn't have the columns
     */
    public EntryReader reader(InputStream in, Position from, Consumer<String> say) throws IOException {
        return switch (format) {
            case NDJSON ->
                keyFields.isEmpty()
                        ? new NdjsonReader(goOn(in, from), decoder.fileKeys(), decoder.fileValues())
                        : new DocumentReader(goOn(in, from), keyFields, decoder.mapKeys(), csv.columns(), say);
            case CSV, SPREADSHEET -> csv(in, from, say);
        };
    }

    private EntryReader csv(InputStream in, Position from, Consumer<String> say) throws IOException {
        if (from.offset() == 0) {
            LineReader lines = new LineReader(in, 0, 1, limit);
            return rows(lines, CsvHeader.read(lines, csv), say);
        }
        CsvHeader header;
        try (InputStream again = open()) {
            header = CsvHeader.read(new LineReader(again, 0, 1, limit), csv);
        }
        return rows(goOn(in, from), header, say);
    }

    private EntryReader rows(LineReader lines, CsvHeader header, Consumer<String> say) {
        ColumnOptions columns = csv.columns();
        if (columns != null && header.columns() == null) {
            String why = " has no effect, because the value column holds whole documents";
            if (columns.ignored().containsValue(ColumnOptions.BY_OPTION)) {
                say.accept("--ignore-column" + why);
            }
            if (columns.spellings().zone() != null && header.expiry() < 0) {
                say.accept("--time-zone" + why);
            }
        }
        return new CsvReader(lines, header, csv.skipNull(), csv.nulls(), say);
    }

    private LineReader goOn(InputStream in, Position from) throws IOException {
        in.skipNBytes(from.offset());
        return new LineReader(in, from.offset(), from.line(), limit);
    }
}
