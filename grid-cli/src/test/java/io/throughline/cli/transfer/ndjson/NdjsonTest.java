package io.throughline.cli.transfer.ndjson;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.internal.serialization.impl.compact.CompactGenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import io.throughline.cli.transfer.Limits;
import io.throughline.cli.transfer.LineLimit;
import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.Parsed;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NdjsonTest {

    private static List<Parsed> read(ValueType format, byte[] file) throws IOException {
        NdjsonReader reader = new NdjsonReader(
                new LineReader(new ByteArrayInputStream(file), 0, 1, Limits.DEFAULT), KeyType.text(), format);
        List<Parsed> all = new ArrayList<>();
        for (Parsed next = reader.read(); next != null; next = reader.read()) {
            all.add(next);
        }
        return all;
    }

    private static List<Parsed> read(ValueType format, String file) throws IOException {
        return read(format, file.getBytes(UTF_8));
    }

    private static String reasonOf(ValueType format, String line) throws IOException {
        List<Parsed> all = read(format, line);
        assertThat(all).singleElement().isInstanceOf(Parsed.Malformed.class);
        return ((Parsed.Malformed) all.get(0)).reason();
    }

    @Test
    void what_is_written_is_read_again_for_every_kind_of_value() throws IOException {
        String awkward = "ä€😀 \"quoted\" back\\slash\ttab\nline\r\n end";
        for (ValueType format : List.of(ValueType.of(ValueFormat.TEXT), ValueType.of(ValueFormat.BINARY))) {
            String line = new NdjsonWriter(KeyType.text(), format).entry(awkward, awkward, EntryEnd.NEVER);
            assertThat(line).endsWith("\n").containsOnlyOnce("\n");
            assertThat(read(format, line))
                    .singleElement()
                    .isEqualTo(new Parsed.Entry(1, line.getBytes(UTF_8).length, 2, awkward, awkward));
        }
    }

    @Test
    void a_json_document_is_kept_character_by_character() throws IOException {
        for (String document : List.of(
                "{ \"b\": 1.00, \"a\" :[ 1e400,2 ],\"a\":\"\\u00e4\" }",
                "\"text\"",
                "12345678901234567890.10",
                "null",
                "[ ]",
                "{\n  \"over\": \"lines\"\r\n}")) {
            String line = new NdjsonWriter(KeyType.text(), ValueType.of(ValueFormat.JSON))
                    .entry("k", document, EntryEnd.NEVER);
            assertThat(read(ValueType.of(ValueFormat.JSON), line))
                    .singleElement()
                    .extracting(parsed -> ((Parsed.Entry) parsed).value())
                    .isEqualTo(document);
        }
    }

    @Test
    void every_document_that_the_grid_stores_is_read() throws IOException {
        String namesOfOneHash = IntStream.range(0, 1 << 10)
                .mapToObj(i ->
                        Integer.toBinaryString(i | 1 << 10).replace("0", "Aa").replace("1", "B@"))
                .collect(Collectors.joining("\":1,\"", "{\"", "\":1}"));
        for (String document :
                List.of("[".repeat(500) + "]".repeat(500), "{\"" + "n".repeat(60_000) + "\":1}", namesOfOneHash)) {
            assertThat(read(
                            ValueType.of(ValueFormat.JSON),
                            new NdjsonWriter(KeyType.text(), ValueType.of(ValueFormat.JSON))
                                    .entry("k", document, EntryEnd.NEVER)))
                    .singleElement()
                    .isInstanceOf(Parsed.Entry.class);
        }
    }

    @Test
    void a_document_that_is_nested_too_deep_is_malformed() throws IOException {
        for (int depth : List.of(501, 100_000)) {
            String line = "{\"key\":\"a\",\"value\":" + "[".repeat(depth) + "]".repeat(depth) + "}";
            assertThat(reasonOf(ValueType.of(ValueFormat.JSON), line)).contains("nested deeper than 500");
        }
    }

    @Test
    void a_key_that_is_far_too_long_is_named() throws IOException {
        assertThat(reasonOf(ValueType.of(ValueFormat.TEXT), "{\"key\":\"/" + "k".repeat(5000) + "\",\"value\":\"1\"}"))
                .contains("512 bytes", "'/kkk")
                .hasSizeLessThan(300);
    }

    @Test
    void half_of_a_surrogate_pair_is_malformed() throws IOException {
        assertThat(reasonOf(ValueType.of(ValueFormat.TEXT), "{\"key\":\"a\\ud83d\",\"value\":\"1\"}"))
                .contains("surrogate");
        assertThat(reasonOf(ValueType.of(ValueFormat.TEXT), "{\"key\":\"a\",\"value\":\"\\ude00\"}"))
                .contains("surrogate");
    }

    @Test
    void the_longest_line_of_an_export_is_within_the_limit_whatever_the_heap() {
        String line = new NdjsonWriter(KeyType.text(), ValueType.of(ValueFormat.TEXT))
                .entry("\u0001".repeat(512), "\u0001".repeat(1 << 20), EntryEnd.NEVER);

        assertThat(LineLimit.of(1 << 20, 32 << 20).heldBytes()).isGreaterThan(line.length());
        assertThat(LineLimit.of(64 << 20, 512 << 20).longestBytes()).isGreaterThan(6 * (64 << 20));
    }

    @Test
    void positions_tell_where_to_go_on() throws IOException {
        String first = "{\"key\":\"ä\",\"value\":\"1\"}\r\n\n";
        String second = "{\"value\":\"2\",\"key\":\"b\"}";
        List<Parsed> all = read(ValueType.of(ValueFormat.TEXT), first + second);

        assertThat(all).hasSize(2);
        assertThat(all.get(0).nextLine()).isEqualTo(2);
        assertThat(all.get(1).line()).isEqualTo(3);
        assertThat(all.get(1).end()).isEqualTo((first + second).getBytes(UTF_8).length);
    }

    @Test
    void a_byte_order_mark_is_not_part_of_the_first_line() throws IOException {
        assertThat(read(ValueType.of(ValueFormat.TEXT), "\uFEFF{\"key\":\"a\",\"value\":\"1\"}"))
                .singleElement()
                .isInstanceOf(Parsed.Entry.class);
    }

    @Test
    void a_malformed_line_says_what_is_wrong_and_the_next_one_is_read() throws IOException {
        List<Parsed> all = read(ValueType.of(ValueFormat.TEXT), "{\"key\":\"a\",\n{\"key\":\"b\",\"value\":\"2\"}\n");

        assertThat(all.get(0)).isInstanceOf(Parsed.Malformed.class);
        assertThat(all.get(1)).isEqualTo(new Parsed.Entry(2, 36, 3, "b", "2"));
    }

    @Test
    void lines_may_end_as_on_any_system() throws IOException {
        String entry = "{\"key\":\"a\",\"value\":\"1\"}";
        for (String end : List.of("\n", "\r\n", "\r")) {
            assertThat(read(ValueType.of(ValueFormat.TEXT), entry + end + "\u00A0" + entry + "\u00A0" + end + end))
                    .extracting(Parsed::line)
                    .containsExactly(1L, 2L);
        }
    }

    @Test
    void entries_that_are_not_one_to_a_line_are_refused_with_the_way_out() throws IOException {
        for (String file : List.of("[{\"key\":\"a\",\"value\":\"1\"}]", "{", "[")) {
            assertThat(reasonOf(ValueType.of(ValueFormat.TEXT), file))
                    .contains("jq -c '.[]'")
                    .contains("jq -c .");
        }
    }

    @Test
    void what_is_no_json_is_told_with_its_column_and_for_users() throws IOException {
        assertThat(reasonOf(ValueType.of(ValueFormat.JSON), "  {\"key\":\"a\",\"value\":{\"x\":[1}]}"))
                .isEqualTo("not JSON at column 29: Unexpected close marker '}': expected ']'");
        assertThat(reasonOf(ValueType.of(ValueFormat.JSON), "{\"key\":\"a\",\"value\":NaN}"))
                .isEqualTo("not JSON at column 23: Non-standard token 'NaN'");
        assertThat(reasonOf(ValueType.of(ValueFormat.JSON), "{\u001E}")).endsWith("is allowed between tokens");
        for (String cut : List.of("{\"key\":\"a\",\"value\":{\"x\":1}", "{\"key\":\"a\",\"value\":{\"x\":1},")) {
            assertThat(reasonOf(ValueType.of(ValueFormat.JSON), cut))
                    .startsWith("not JSON: the line ends before the object does.");
        }
    }

    @Test
    void every_mistake_has_its_reason() throws IOException {
        assertThat(reasonOf(ValueType.of(ValueFormat.TEXT), "[1]")).contains("not a JSON object");
        assertThat(reasonOf(ValueType.of(ValueFormat.TEXT), "{\"value\":\"1\"}"))
                .contains("'key' is missing");
        assertThat(reasonOf(ValueType.of(ValueFormat.TEXT), "{\"key\":\"a\"}")).contains("'value' is missing");
        assertThat(reasonOf(ValueType.of(ValueFormat.TEXT), "{\"key\":1,\"value\":\"1\"}"))
                .contains("'key' must be a string");
        assertThat(reasonOf(ValueType.of(ValueFormat.TEXT), "{\"key\":\"a\",\"value\":1}"))
                .contains("'value' must be a string");
        assertThat(reasonOf(ValueType.of(ValueFormat.TEXT), "{\"key\":\"a\",\"value\":\"1\",\"ttl\":5}"))
                .contains("'ttl' is unknown");
        assertThat(reasonOf(ValueType.of(ValueFormat.TEXT), "{\"key\":\"a\",\"key\":\"b\",\"value\":\"1\"}"))
                .contains("second time");
        assertThat(reasonOf(ValueType.of(ValueFormat.TEXT), "{\"key\":\"a\",\"value\":\"1\"} x"))
                .contains("JSON");
        assertThat(reasonOf(ValueType.of(ValueFormat.JSON), "{\"key\":\"a\",\"value\":{]}"))
                .contains("not JSON");
    }

    @Test
    void a_line_that_is_not_utf_8_is_malformed_and_ends_at_its_line_end() throws IOException {
        List<Parsed> all = read(ValueType.of(ValueFormat.TEXT), new byte[] {'"', (byte) 0xC3, '"', '\n', '{', '}'});

        assertThat(all).hasSize(2).allMatch(Parsed.Malformed.class::isInstance);
        assertThat(((Parsed.Malformed) all.get(0)).reason()).contains("UTF-8");
        assertThat(all.get(1).line()).isEqualTo(2);
    }

    @Test
    void a_schema_line_is_read_as_it_was_written_or_is_malformed() throws IOException {
        CompactSchema schema =
                Serialization.fromHazelcast(((CompactGenericRecord) GenericRecordBuilder.compact("a \"type\"")
                                .setString("näme", "")
                                .setInt32("age", 1)
                                .build())
                        .getSchema());
        String line = SchemaLine.write(schema).strip();
        ValueType any = ValueType.of(ValueFormat.ANY);
        assertThat(read(any, line)).containsExactly(new Parsed.Schema(1, line.getBytes(UTF_8).length, 2, schema));
        assertThat(reasonOf(any, line.replace("INT32", "INT64"))).contains("does not match its id");

        Random random = new Random(39);
        for (int round = 0; round < 2_000; round++) {
            StringBuilder changed = new StringBuilder(line);
            int at = random.nextInt(line.length());
            changed.replace(
                    at,
                    at + random.nextInt(8),
                    List.of("", "\"", "{", "}", "[]", "null", "7", ",", ":").get(random.nextInt(9)));
            assertThat(read(any, changed.toString()))
                    .as("%s", changed)
                    .singleElement()
                    .matches(parsed -> parsed instanceof Parsed.Malformed
                            || (parsed instanceof Parsed.Schema read
                                    && read.schema().equals(schema)));
        }
    }

    @Test
    void spaces_around_a_document_are_kept_only_in_a_line_as_old_exports_wrote_it() throws IOException {
        for (String document : List.of(" {\"a\":1} ", "\t1", "null  ", " \" \"")) {
            String file = "{\"key\":\"a\\\"\",\"value\":" + document + "}\n{\"key\": \"b\", \"value\":" + document
                    + "}\n{\"key\":\"c\",\"value\":" + document + ",\"expiresAt\":null}\n";

            assertThat(read(ValueType.of(ValueFormat.JSON), file))
                    .extracting(parsed -> ((Parsed.Entry) parsed).value())
                    .containsExactly(document, document.strip(), document.strip());
        }
    }
}
