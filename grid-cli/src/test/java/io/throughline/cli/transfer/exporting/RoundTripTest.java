package io.throughline.cli.transfer.exporting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.cli.transfer.Compression;
import io.throughline.cli.transfer.EntryReader;
import io.throughline.cli.transfer.EntryWriter;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.Limits;
import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.Parsed;
import io.throughline.cli.transfer.TimeColumns;
import io.throughline.cli.transfer.csv.CsvOptions;
import io.throughline.cli.transfer.importing.EntryDecoder;
import io.throughline.cli.transfer.importing.ImportFile;
import io.throughline.cli.transfer.importing.Position;
import io.throughline.cli.transfer.ndjson.NdjsonReader;
import io.throughline.cli.transfer.ndjson.NdjsonWriter;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.PlainObjects;
import io.throughline.mapstore.row.ValueType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What an export writes, an import reads back. The entries are random, and seeded. */
class RoundTripTest {

    private static final List<String> PIECES = List.of(
            "key", "value", "a", "N", "7", " ", "\u00A0", "\uFEFF", "\u200B", "\u2028", "\uFFFD", "\u0001", "\"", "'",
            ",", ";", "|", "\t", "\n", "\r", "\\", "=", "+", "-", "@", "ä", "😀");

    private static final List<String> JSON_SPACES = List.of("", "", "", "", " ", "\t", "\n", "\r");

    private final Random random = new Random(36);

    /** The CSV writer of the first release, commit 6f123ea. Later ones differ only by quoting more. */
    private static final class FirstCsvWriter implements EntryWriter {

        @Override
        public String header() {
            return "key,value\n";
        }

        @Override
        public String entry(String key, String value, EntryEnd end) {
            return field(key) + "," + field(value) + "\n";
        }

        private static String field(String text) {
            boolean plain = text.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
            return plain && !text.isBlank() ? text : "\"" + text.replace("\"", "\"\"") + "\"";
        }
    }

    @ParameterizedTest
    @EnumSource
    void in_every_format_with_and_without_gzip(FileFormat format) throws IOException {
        for (ValueFormat kind : List.of(ValueFormat.TEXT, ValueFormat.JSON, ValueFormat.BINARY)) {
            ValueType values = ValueType.of(kind);
            for (int round = 0; round < 100; round++) {
                check(
                        ExportJob.writer(
                                format,
                                KeyType.text(),
                                values,
                                List.of(TimeColumns.values()).get(round / 4 % 2),
                                warning -> {}),
                        format,
                        values,
                        entries(kind),
                        round % 4 == 0);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_markers_for_null_stay_text(FileFormat format) throws IOException {
        List<String> markers = List.of("NULL", "null", "\\N", "NA", "N/A", "#N/A", "None", "(null)", "\"NULL\"");
        ValueType text = ValueType.of(ValueFormat.TEXT);
        for (int round = 0; round < 50; round++) {
            List<Map.Entry<String, String>> entries = IntStream.range(0, 10)
                    .mapToObj(i -> Map.entry(any(markers), random.nextInt(4) == 0 ? text(1) : any(markers)))
                    .toList();
            EntryWriter writer = ExportJob.writer(format, KeyType.text(), text, TimeColumns.NONE, warning -> {});
            check(writer, format, text, entries, false);
        }
    }

    @Test
    void serialized_objects_keep_every_byte() throws IOException {
        KeyType keys = KeyType.of(KeyFormat.ANY);
        ValueType values = ValueType.of(ValueFormat.ANY);
        EntryDecoder decoder = new EntryDecoder(keys, values);
        for (int round = 0; round < 2_000; round++) {
            Serialized key = serialized();
            Serialized value = serialized();
            byte[] line = new NdjsonWriter(keys, values)
                    .entry(keys.print(key), values.print(value), EntryEnd.NEVER)
                    .getBytes(UTF_8);

            Parsed read = new NdjsonReader(
                            new LineReader(new ByteArrayInputStream(line), 0, 1, Limits.DEFAULT), keys, values)
                    .read();

            assertThat(read).isInstanceOfSatisfying(Parsed.Entry.class, entry -> {
                assertThat(decoder.key(entry).object()).isEqualTo(key);
                assertThat(decoder.value(entry)).isEqualTo(value);
            });
        }
    }

    private Serialized serialized() {
        byte[] noise = new byte[Serialized.PAYLOAD_OFFSET + random.nextInt(20)];
        random.nextBytes(noise);
        return switch (random.nextInt(4)) {
            case 0 -> new Serialized(noise);
            case 1 -> PlainObjects.serialize(random.nextLong());
            case 2 -> PlainObjects.serialize(new HazelcastJsonValue(document(1)));
            default -> PlainObjects.serialize(any(List.of("", "long:", "bytes:", "text:")) + text(4));
        };
    }

    @Test
    void from_the_csv_of_the_first_release() throws IOException {
        List<Map.Entry<String, String>> unquoted =
                List.of(Map.entry(" lead", "1"), Map.entry("key", "value"), Map.entry("\u00A0", "\u00A0"));
        check(new FirstCsvWriter(), FileFormat.CSV, ValueType.of(ValueFormat.TEXT), unquoted, false);
        for (int round = 0; round < 300; round++) {
            check(
                    new FirstCsvWriter(),
                    FileFormat.CSV,
                    ValueType.of(ValueFormat.TEXT),
                    entries(ValueFormat.TEXT),
                    false);
        }
    }

    private static void check(
            EntryWriter writer,
            FileFormat format,
            ValueType values,
            List<Map.Entry<String, String>> entries,
            boolean gzip)
            throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ExportFile output = ExportFile.stream(bytes, gzip)) {
            output.write(writer.header());
            for (Map.Entry<String, String> entry : entries) {
                output.write(writer.entry(entry.getKey(), entry.getValue(), EntryEnd.NEVER));
            }
        }
        CsvOptions csv = new CsvOptions("key", "value", null, null, false, null);
        InputStream in = Compression.unpacked(new ByteArrayInputStream(bytes.toByteArray()));
        EntryReader reader = new ImportFile(
                        Path.of("-"), format, null, new EntryDecoder(KeyType.text(), values), csv, Limits.DEFAULT)
                .reader(in, Position.START, warning -> {});
        List<Object> read = new ArrayList<>();
        for (Parsed next = reader.read(); next != null; next = reader.read()) {
            read.add(next instanceof Parsed.Entry entry ? Map.entry(entry.key(), entry.value()) : next);
        }
        assertThat(read).isEqualTo(entries);
    }

    private List<Map.Entry<String, String>> entries(ValueFormat values) {
        return IntStream.range(0, random.nextInt(40))
                .mapToObj(i -> Map.entry(any(PIECES) + text(2), value(values)))
                .toList();
    }

    private String value(ValueFormat values) {
        return switch (values) {
            case TEXT, ANY -> text(6);
            case JSON -> document(2);
            case BINARY -> Base64.getEncoder().encodeToString(text(6).getBytes(UTF_8));
        };
    }

    private String document(int depth) {
        String document = switch (random.nextInt(depth == 0 ? 2 : 4)) {
            case 0 -> any(List.of("null", "true", "-0", "1.50", "1e400"));
            case 1 -> new TextNode(text(4)).toString();
            case 2 -> "[" + document(depth - 1) + "," + document(depth - 1) + "]";
            default -> "{" + new TextNode(text(2)) + ":" + document(depth - 1) + "}";
        };
        return any(JSON_SPACES) + document + any(JSON_SPACES);
    }

    private String text(int mostPieces) {
        return IntStream.range(0, random.nextInt(mostPieces + 1))
                .mapToObj(i -> any(PIECES))
                .collect(Collectors.joining());
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
