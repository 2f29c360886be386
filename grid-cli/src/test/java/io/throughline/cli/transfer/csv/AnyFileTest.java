package io.throughline.cli.transfer.csv;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.cli.transfer.EntryReader;
import io.throughline.cli.transfer.Limits;
import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.Parsed;
import io.throughline.cli.transfer.TimeColumns;
import io.throughline.cli.transfer.Utf8Stream;
import io.throughline.cli.transfer.importing.Position;
import io.throughline.cli.transfer.ndjson.NdjsonReader;
import io.throughline.cli.transfer.ndjson.NdjsonWriter;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What holds for every file, tried with thousands that are made up. */
class AnyFileTest {

    private static final CsvOptions KEY_AND_VALUE = new CsvOptions("key", "value", null, null, false, null);

    private static final String[] PIECES = {
        "a",
        "b",
        " ",
        "\u00A0",
        "\"",
        "\"\"",
        ",",
        ";",
        "\t",
        "|",
        "\n",
        "\r",
        "\r\n",
        "ä",
        "😀",
        "\\",
        "{",
        "}",
        ":",
        "[",
        "{\"key\":\"k\",\"value\":\"v\"}",
        "key,value"
    };

    private final Random random = new Random(11);

    private String text(int longest) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(longest + 1); i > 0; i--) {
            text.append(PIECES[random.nextInt(PIECES.length)]);
        }
        return text.toString();
    }

    /** Gives a few bytes at a time, as pipes do. */
    private InputStream trickle(byte[] file) {
        return new FilterInputStream(new ByteArrayInputStream(file)) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return super.read(bytes, offset, Math.min(length, 1 + random.nextInt(7)));
            }
        };
    }

    private static List<Parsed> all(EntryReader reader) throws IOException {
        List<Parsed> all = new ArrayList<>();
        for (Parsed next = reader.read(); next != null; next = reader.read()) {
            all.add(next);
        }
        return all;
    }

    @Test
    void what_is_exported_is_imported_the_same_in_any_encoding() throws IOException {
        for (int round = 0; round < 2_000; round++) {
            List<String> entries = new ArrayList<>();
            StringBuilder csv = new StringBuilder(new CsvWriter(TimeColumns.NONE).header());
            StringBuilder ndjson = new StringBuilder();
            for (int i = random.nextInt(4); i >= 0; i--) {
                String key = "k" + text(3);
                String value = text(6);
                entries.add(key + "=" + value);
                csv.append(new CsvWriter(TimeColumns.NONE).entry(key, value, EntryEnd.NEVER));
                ndjson.append(new NdjsonWriter(KeyType.text(), ValueType.of(ValueFormat.TEXT))
                        .entry(key, value, EntryEnd.NEVER));
            }
            Charset charset = List.of(UTF_8, UTF_16LE, UTF_16BE).get(round % 3);
            String mark = charset.equals(UTF_8) ? "" : "\uFEFF";
            LineReader lines = lines((mark + csv).getBytes(charset));
            assertThat(entries(new CsvReader(lines, CsvHeader.read(lines, KEY_AND_VALUE), false, said -> {})))
                    .isEqualTo(entries);
            assertThat(entries(new NdjsonReader(
                            lines((mark + ndjson).getBytes(charset)), KeyType.text(), ValueType.of(ValueFormat.TEXT))))
                    .isEqualTo(entries);
        }
    }

    private LineReader lines(byte[] file) throws IOException {
        return new LineReader(Utf8Stream.of(trickle(file), null), 0, 1, Limits.DEFAULT);
    }

    private static List<String> entries(EntryReader reader) throws IOException {
        return all(reader).stream()
                .map(parsed -> ((Parsed.Entry) parsed).key() + "=" + ((Parsed.Entry) parsed).value())
                .toList();
    }

    @Test
    void whatever_a_file_holds_going_on_behind_an_entry_reads_the_same_rest() throws IOException {
        for (int round = 0; round < 4_000; round++) {
            String header = round % 2 == 0 ? "key,value\n" : "";
            byte[] file = (header + text(25)).getBytes(UTF_8);
            if (file.length > 20 && random.nextInt(4) == 0) {
                file[12 + random.nextInt(file.length - 12)] = (byte) 0xFC;
            }
            List<Parsed> whole = all(reader(file, header, Position.START));
            for (int i = 0; i < whole.size(); i++) {
                Position behind = new Position(whole.get(i).end(), whole.get(i).nextLine());
                assertThat(all(reader(file, header, behind)))
                        .as(() -> new String(file, UTF_8))
                        .isEqualTo(whole.subList(i + 1, whole.size()));
            }
        }
    }

    private static EntryReader reader(byte[] file, String header, Position from) throws IOException {
        InputStream in = new ByteArrayInputStream(file);
        in.skipNBytes(from.offset());
        LineReader lines = new LineReader(in, from.offset(), from.line(), Limits.DEFAULT);
        if (header.isEmpty()) {
            return new NdjsonReader(lines, KeyType.text(), ValueType.of(ValueFormat.TEXT));
        }
        CsvHeader columns =
                CsvHeader.read(new LineReader(new ByteArrayInputStream(file), 0, 1, Limits.DEFAULT), KEY_AND_VALUE);
        if (from.offset() == 0) {
            lines.read();
        }
        return new CsvReader(lines, columns, false, said -> {});
    }
}
