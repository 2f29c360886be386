package io.throughline.cli.transfer.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.cli.transfer.EntryReader;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.Limits;
import io.throughline.cli.transfer.Parsed;
import io.throughline.cli.transfer.TimeColumns;
import io.throughline.cli.transfer.csv.ColumnOptions;
import io.throughline.cli.transfer.csv.CsvOptions;
import io.throughline.cli.transfer.csv.CsvWriter;
import io.throughline.cli.transfer.csv.NullMarkers;
import io.throughline.cli.transfer.csv.Spellings;
import io.throughline.cli.transfer.importing.Dialect.Row;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.json.Json;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The CSV files of MySQL, R, pandas and sqlcmd are read as they were meant, or refused with an option that settles them. */
class CsvDialectsTest {

    private static final int SEEDS = Integer.getInteger("tests.seeds", 40);
    private static final EntryDecoder DECODER =
            new EntryDecoder(KeyType.of(KeyFormat.LONG), ValueType.of(ValueFormat.JSON));
    private static final String OBJECT_ID = "64b7f0c2a1d3e4f5a6b7c8d9";
    private static final CsvOptions PLAIN = into(Kind.BIGINT, null, Map.of());
    private static final CsvOptions ESCAPES = into(Kind.BIGINT, true, Map.of());
    private static final CsvOptions NO_ESCAPES = into(Kind.BIGINT, false, Map.of());
    private static final CsvOptions QUOTE_ESCAPES = PLAIN.with(NullMarkers.named(List.of("\"N")));
    private static final CsvOptions TEXT_KEYS = into(Kind.TEXT, null, Map.of());
    private static final CsvOptions KEY_AND_VALUE = new CsvOptions("key", "value", null, null, false, null);

    private final List<String> said = new ArrayList<>();

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @EnumSource
    void random_tables_come_in_as_they_were_written_also_after_a_resume(Dialect dialect) throws IOException {
        CsvOptions options = switch (dialect) {
            case MYSQL, MYSQL_ENCLOSED, MYSQL_OPTIONALLY_ENCLOSED -> ESCAPES;
            case ESCAPED_BY_QUOTES -> QUOTE_ESCAPES;
            case R -> PLAIN;
            case PANDAS -> NO_ESCAPES;
            case SQLCMD, SQLCMD_TRIMMED -> PLAIN.withQuotes(false);
        };
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<Row> table = dialect.table(1 + random.nextInt(8), random);
            ImportFile file = file(dialect.write(table, random), options);
            List<Parsed.Entry> entries = entries(file, Position.START);
            int done = random.nextInt(table.size());

            assertThat(rows(entries)).as("seed %d", seed).isEqualTo(table);
            assertThat(entries(
                            file,
                            new Position(
                                    entries.get(done).end(), entries.get(done).nextLine())))
                    .as("seed %d", seed)
                    .isEqualTo(entries.subList(done + 1, entries.size()));
        }
    }

    @ParameterizedTest
    @EnumSource(names = "MYSQL.*", mode = EnumSource.Mode.MATCH_ALL)
    void escapes_are_never_stored_without_a_word(Dialect dialect) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            String text = "a" + List.of("\\", "\r\n", "\\\"").get(random.nextInt(3)) + "b";
            said.clear();
            try {
                read(dialect.write(List.of(new Row(1, "a", random.nextBoolean() ? 1L : null, text)), random), PLAIN);
            } catch (IllegalArgumentException refusal) {
                said.add(String.valueOf(refusal.getMessage()));
            }
            assertThat(said).as("seed %d", seed).anyMatch(line -> line.contains("--escapes"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"id|body\n1|a\\nb\n", "id,body\n1,a\\tb\n", "id\tbody\n1\t\"a\"\\nb\n"})
    void the_escapes_of_copy_and_of_the_mysql_client_are_never_stored_without_a_word(String content)
            throws IOException {
        assertThat(bodies(content, PLAIN.withQuotes(false)))
                .singleElement()
                .asString()
                .contains("\\");
        assertThat(said).singleElement().asString().contains("line 2", "--escapes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,\"N,\"x\"\n", "1,\"x\",\"N\n", "1,\"N,\"N\n2,\"N,\"N\n", "1,\"x\",\"a\"\nb\"\n"})
    void quotes_as_escapes_are_refused_with_their_option(String rows) throws IOException {
        assertThatThrownBy(() -> read("id,title,body\n" + rows, PLAIN)).hasMessageContaining("--null '\"N'");
        assertThat(read("id,title,body\n" + rows, QUOTE_ESCAPES)).isNotEmpty();
    }

    @Test
    void any_text_with_quotes_as_escapes_is_read_or_refused() throws IOException {
        Random random = new Random(102);
        List<String> pieces = List.of("\"", "\"", "\"N", ",", ",", "\n", "\r", "0", "7");
        for (int round = 0; round < 500; round++) {
            String rows = random.ints(random.nextInt(12), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            Throwable refusal = catchThrowable(() -> read("id,body\n" + rows, QUOTE_ESCAPES));

            assertThat(refusal == null || refusal instanceof IllegalArgumentException)
                    .as("%s: %s", rows, refusal)
                    .isTrue();
        }
    }

    @Test
    void a_bit_that_is_0_may_follow_a_null_and_never_merges_two_rows() throws IOException {
        assertThat(rows(read("id,title,amount,body\n2,\"N,\"\"0\",\"a\"\n", QUOTE_ESCAPES)))
                .containsExactly(new Row(2, null, 0L, "a"));
        assertThatThrownBy(() -> read("id,body\n1,\"a\"\n2,\"\"0b\"\n", QUOTE_ESCAPES))
                .hasMessageContaining("begins with a NUL");
    }

    @Test
    void a_bit_of_mysql_is_a_number() throws IOException {
        assertThat(rows(read("id\tamount\n1\t\1\n2\t\\0\n3\t0x01\n", ESCAPES)))
                .extracting(Row::amount)
                .containsExactly(1L, 0L, 1L);
    }

    @Test
    void the_mysql_clients_empty_string_does_not_become_null_without_a_note() throws IOException {
        String content = "id\tbody\n1\t\n";

        assertThat(bodies(content, PLAIN)).containsExactly("null");
        assertThat(said).singleElement().asString().contains("mysql client", "--escapes --null NULL");
        assertThat(bodies(content, ESCAPES.with(NullMarkers.named(List.of("NULL")))))
                .containsExactly("");
    }

    @Test
    void the_files_of_write_table_get_the_argument_that_mends_them() throws IOException {
        String header = "\"id\"\t\"body\"\n";

        assertThatThrownBy(() -> read(header + "1\t\"say \\\"hi\\\"\"\n", PLAIN))
                .hasMessageContaining("qmethod");
        assertThatThrownBy(() -> read(header + "\"1\"\t7\t\"a\"\n", PLAIN)).hasMessageContaining("row.names = FALSE");
        assertThatThrownBy(() -> read("\"id\" \"body\"\n1 \"a\"\n", PLAIN))
                .hasMessageContainingAll("only \"id\" \"body\";", "--separator");

        said.clear();
        assertThat(bodies(header + "1\t\"a\\\\b\"\n", ESCAPES)).containsExactly("a\\b");
        assertThat(said).isEmpty();
        assertThat(bodies(header + "1\t\"C:\\temp\"\n", ESCAPES)).containsExactly("C:\temp");
        assertThat(said).singleElement().asString().contains("line 2", "qmethod");
    }

    @Test
    void likely_escapes_are_refused_before_the_first_row() throws IOException {
        String content = "id,body,amount\n1,a\\\\b,1\n2,c,\\N\n";

        for (CsvOptions options : List.of(PLAIN, PLAIN.with(NullMarkers.named(List.of("\\N"))))) {
            assertThatThrownBy(() -> file(content, options))
                    .hasMessageContainingAll("line 2", "--escapes", "--no-escapes");
        }
        assertThat(bodies(content, ESCAPES)).startsWith("a\\b");
        assertThat(bodies(content, NO_ESCAPES)).startsWith("a\\\\b");
        assertThat(bodies(content + "3,C:\\Users,1\n", PLAIN)).startsWith("a\\\\b");
    }

    @Test
    void a_value_column_keeps_its_backslashes_with_a_warning() throws IOException {
        assertThat(read("key,value\na,x\\\\y\n", KEY_AND_VALUE).get(0).value()).isEqualTo("x\\\\y");
        assertThat(said).singleElement().asString().contains("line 2", "--escapes");
    }

    @Test
    void quotes_that_the_header_does_not_explain_need_an_option() throws IOException {
        for (Map.Entry<String, CsvOptions> file :
                Map.of("id,body\n", ESCAPES, "id,body\n--,----\n", PLAIN).entrySet()) {
            String content = file.getKey() + "1,\"a\"\n";

            assertThatThrownBy(() -> read(content, file.getValue())).hasMessageContainingAll("--quotes", "--no-quotes");
            assertThat(bodies(content, file.getValue().withQuotes(true))).containsExactly("a");
            assertThat(bodies(content, file.getValue().withQuotes(false))).containsExactly("\"a\"");
        }
        assertThat(bodies("id\tbody\n1\t\"a\"\n", ESCAPES)).containsExactly("\"a\"");
        assertThat(said).last().asString().contains("--quotes");
    }

    @Test
    void a_header_may_end_differently_from_escaped_rows() throws IOException {
        assertThat(bodies("id\tbody\r\n1\ta\n2\tb\n", ESCAPES)).containsExactly("a", "b");
        assertThat(bodies("id\tbody\n1\ta\r\n2\tb\r\n", ESCAPES)).containsExactly("a", "b");
        assertThatThrownBy(() -> read("id\tbody\r\n1\ta\nb\n", ESCAPES)).hasMessageContaining("line end");
    }

    @Test
    void an_import_resumes_only_if_quotes_mean_the_same() throws IOException {
        String content = "id\tbody\n1\t\"a\"\n2\tb\n";
        Position second = new Position(14, 3);
        try (ImportCheckpoint first = new ImportCheckpoint(file(content, ESCAPES), "m");
                ImportCheckpoint same = new ImportCheckpoint(file(content, ESCAPES.withQuotes(false)), "m");
                ImportCheckpoint other = new ImportCheckpoint(file(content, ESCAPES.withQuotes(true)), "m")) {
            first.noteWritten(1);
            first.write(() -> second);

            assertThat(same.read(said::add)).contains(second);
            assertThatThrownBy(() -> other.read(said::add)).hasMessageContainingAll("--quotes", "--restart");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"NULL,1\nb,NULL", "\\N,\\N", "\"a\",1\nNA,2", "--,------\nNULL,1"})
    void a_files_marker_is_null_in_its_keys(String rows) {
        assertThatThrownBy(() -> read("id,amount\n" + rows, TEXT_KEYS)).hasMessageContaining("means NULL in this file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"Ada Lovelace\"", "\"a@x.org\"", "\"a, b\"", "10115", "2026-01-31", "NA"})
    void the_na_of_r_is_null_whatever_else_its_column_has(String other) throws IOException {
        String content = "\"id\",\"title\",\"body\"\n1,\"a b\"," + other + "\n2,\"c d\",NA\n";

        assertThat(rows(read(content, PLAIN)).get(1).body()).isNull();
        assertThatThrownBy(() -> read("\"id\",\"body\"\n" + other + ",\"a b\"\nNA,\"c d\"\n", TEXT_KEYS))
                .hasMessageContaining("means NULL in this file");
    }

    @Test
    void a_word_stays_text_in_a_file_that_quotes_only_some_text() throws IOException {
        assertThat(bodies("\"id\",\"title\",\"body\"\n1,a,\"b c\"\n2,d,None\n", PLAIN))
                .endsWith("None");
        assertThat(bodies("id,body\n1,\"b c\"\n2,NA\n", PLAIN)).endsWith("NA");
    }

    @Test
    void the_word_null_stays_text_as_copy_means_it_but_never_without_a_word() throws IOException {
        String content = "id\tbody\n1\tAda\n2\tNULL\n";

        assertThat(bodies(content, ESCAPES)).endsWith("NULL");
        assertThat(said).singleElement().asString().contains("--null NULL");
        assertThat(rows(read(content, ESCAPES.with(NullMarkers.named(List.of("NULL")))))
                        .get(1)
                        .body())
                .isNull();
        assertThatThrownBy(() -> file("id\tbody\nNULL\ta\nNULL\tb\n", into(Kind.TEXT, true, Map.of())))
                .hasMessageContaining("--null NULL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NULL", "NA"})
    void rows_do_not_overwrite_each_other_under_a_marker(String marker) throws IOException {
        String content = "id,body\n%1$s,a\n%1$s,b\n".formatted(marker);

        assertThatThrownBy(() -> file(content, TEXT_KEYS)).hasMessageContainingAll("--null " + marker, "--null ''");
        assertThat(keys(content, TEXT_KEYS.with(NullMarkers.named(List.of("")))))
                .containsExactly(marker, marker);
    }

    @Test
    void a_key_that_pandas_writes_as_a_float_is_read_if_it_is_exact() throws IOException {
        assertThat(rows(read("id,body\n17.0,a\n-3.0,b\n", PLAIN)))
                .extracting(Row::id)
                .containsExactly(17L, -3L);
        for (String key : List.of("17.5", "17.000", "9007199254740992.0")) {
            assertThatThrownBy(() -> bodies("id,body\n" + key + ",a\n", PLAIN)).hasMessageContaining("whole number");
        }
    }

    @Test
    void a_key_that_only_looks_like_a_marker_stays_text() throws IOException {
        assertThat(read("id,amount\nnull,1\nNA,2\n\"NULL\",NULL\n", TEXT_KEYS))
                .extracting(Parsed.Entry::key)
                .containsExactly("null", "NA", "NULL");
        assertThat(said).anyMatch(line -> line.contains("'id' of line 2 has null"));
    }

    @Test
    void only_row_numbers_are_left_out_unasked() throws IOException {
        assertThat(bodies(",id,body\n0,1,a\n", PLAIN)).containsExactly("a");
        assertThat(said).singleElement().asString().contains("row numbers");

        String named = ",id,body\nMazda,1,a\n";
        assertThatThrownBy(() -> read(named, PLAIN)).hasMessageContaining("--ignore-column ''");
        assertThat(bodies(named, into(Kind.BIGINT, null, Map.of("", ColumnOptions.BY_OPTION))))
                .containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.23457E+15", "1E+05", "1.2E+11", "1e+15", "1.23457e+12", "1.20e+11", "1.2e+05"})
    void a_number_that_may_be_rounded_is_refused(String number) {
        assertThatThrownBy(() -> read("id,amount\n1," + number, PLAIN)).hasMessageContaining("all digits");
        assertThatThrownBy(() -> bodies("id,body\n" + number + ",a", PLAIN)).hasMessageContaining("whole number");
    }

    @Test
    void a_rounded_number_is_refused_as_a_tables_text_key_and_named_in_other_text() throws IOException {
        assertThatThrownBy(() -> read("id,body\n4.00638E+12,a\n", TEXT_KEYS)).hasMessageContaining("has rounded");

        assertThat(bodies("id,body\n1,4.00638E+12\n", PLAIN)).containsExactly("4.00638E+12");
        assertThat(said).singleElement().asString().contains("'body'", "has rounded");
    }

    @Test
    void text_keeps_an_exponent_with_a_warning() throws IOException {
        assertThat(bodies("id,body\n1,1e+05\n", PLAIN)).containsExactly("1e+05");
        assertThat(said).singleElement().asString().contains("'body'", "scipen");
    }

    @Test
    void an_exported_entry_of_dashes_is_no_underline() throws IOException {
        CsvWriter writer = new CsvWriter(TimeColumns.NONE);

        assertThat(read(writer.header() + writer.entry("---", "-----", EntryEnd.NEVER), KEY_AND_VALUE))
                .hasSize(1);
        assertThat(read("key,value\n-,-\n", KEY_AND_VALUE)).hasSize(1);
        assertThat(read("key,value\n---,-----\n\n(0 rows affected)\n", KEY_AND_VALUE.withQuotes(false)))
                .isEmpty();
        assertThat(read("key,value\n---,-----\na,NULL\nb,\"x,y\"\n", KEY_AND_VALUE))
                .hasSize(2);
        assertThatThrownBy(() -> read("id,body\n--,----\n1,Tea\n(2 bags)\n", PLAIN))
                .hasMessageContaining("line break");
    }

    @Test
    void a_count_or_a_title_tells_sqlcmd_from_an_export() throws IOException {
        String rows = "key,value\n---,-----\na,b\n";
        String count = "\n(1 rows affected)\n";

        assertThat(keys(rows + count, KEY_AND_VALUE)).containsExactly("a");
        assertThat(keys("Changed database context to 'shop'.\n" + rows, KEY_AND_VALUE))
                .containsExactly("a");
        assertThatThrownBy(() -> read(rows + "NULL,c\n" + count, KEY_AND_VALUE)).hasMessageContaining("means NULL");
        assertThatThrownBy(() -> file(rows + "c,\"d\"\n" + count, KEY_AND_VALUE))
                .hasMessageContainingAll("--quotes", "--no-quotes");
        assertThat(keys(rows + "c,\"\n" + count + "\"\n", KEY_AND_VALUE)).containsExactly("a", "c");
    }

    @Test
    void dashes_below_the_header_of_an_export_are_left_out_with_a_note() throws IOException {
        ColumnOptions all = new ColumnOptions(
                null, Map.of(), List.of("key"), true, Map.of(), Map.of(), new Spellings(null, null, null));

        assertThat(keys("key,value\n---,--------\n", KEY_AND_VALUE)).isEmpty();
        assertThat(keys("key,value\n---,-----\n", new CsvOptions("key", "value", null, null, false, null, all)))
                .isEmpty();
        assertThat(said).filteredOn(line -> line.contains("--no-quotes")).hasSize(2);
    }

    @Test
    void each_marker_below_the_header_of_an_export_is_named_with_its_option() throws IOException {
        String content = "key,value\nNULL,a\n\\N,NULL\nNULL,NULL\n";

        assertThat(keys(content, KEY_AND_VALUE)).containsExactly("NULL", "\\N", "NULL");
        assertThat(said)
                .satisfiesExactly(
                        word -> assertThat(word).contains("line 2: the key", "--null NULL"),
                        escape -> assertThat(escape).contains("line 3: the key", "--null '\\N'"),
                        value -> assertThat(value).contains("line 3: the value", "--null NULL --skip-null"));
        assertThatThrownBy(() -> read(content, KEY_AND_VALUE.with(NullMarkers.named(List.of("NULL")))))
                .hasMessageContaining("means NULL in this file");
    }

    @Test
    void the_mysql_clients_null_is_named_in_a_key_beside_expiry_times() throws IOException {
        CsvOptions options = new CsvOptions("key", "value", null, true, false, CsvOptions.ExpiryColumn.AS_EXPORTED);

        assertThat(keys("key\tvalue\texpires_at\nNULL\t\\\\N\t\n", options)).containsExactly("NULL");
        assertThat(said).singleElement().asString().contains("the key NULL", "--null NULL");
    }

    @Test
    void an_export_quotes_markers_and_so_needs_no_warning() throws IOException {
        CsvWriter writer = new CsvWriter(TimeColumns.NONE);
        String entry = writer.entry("NULL", "\\N", EntryEnd.NEVER);

        assertThat(entry).isEqualTo("\"NULL\",\"\\N\"\n");
        assertThat(keys(writer.header() + entry, KEY_AND_VALUE)).containsExactly("NULL");
        assertThat(said).isEmpty();
    }

    @Test
    void octal_and_hexadecimal_bytes_are_read_as_copy_reads_them() throws IOException {
        String content = "id\tbody\n1\ta\\x0ab\\x9z\n2\t\\012 \\303\\xA4\\1011\n3\t\\\\012\\x5cN\n";

        assertThat(bodies(content, ESCAPES)).containsExactly("a\nb\tz", "\n äA1", "\\012\\N");
        for (String bytes : List.of("\\344", "\\x00ff", "\\400")) {
            assertThatThrownBy(() -> read("id\tbody\n1\t" + bytes, ESCAPES)).hasMessageContaining("not UTF-8");
        }
    }

    @Test
    void a_nul_before_digits_needs_a_sign_of_mysql() throws IOException {
        assertThatThrownBy(() -> read("id\tbody\n1\ta\\012\n", ESCAPES)).hasMessageContainingAll("\\x0a", "--quotes");
        assertThat(bodies("\"id\",\"body\"\n1,\"a\\012\"\n", ESCAPES)).containsExactly("a\0" + "12");
        assertThat(bodies("id\tbody\n1\ta\\08\n2\ta\\0001\n", ESCAPES)).containsExactly("a\0" + "8", "a\0" + "001");
    }

    @Test
    void an_object_id_is_unwrapped_only_below_the_header_of_mongoexport() throws IOException {
        String id = "ObjectId(" + OBJECT_ID + ")";
        CsvOptions byId = new CsvOptions("_id", "value", null, null, false, null);

        assertThat(keys("_id,value\n" + id + ",a\n\"" + id + "\",b\n", byId)).containsExactly(OBJECT_ID, id);
        assertThat(said.get(0)).contains("line 2", "24 digits");

        said.clear();
        assertThat(keys("key,value\n" + id + ",\"{\"\"$date\"\":0}\"\n", KEY_AND_VALUE))
                .containsExactly(id);
        assertThat(said).singleElement().asString().contains(id, "mongoexport's JSON");
    }

    @Test
    void extended_json_in_a_cell_is_never_stored_without_a_word() throws IOException {
        String cell = "\"{\"\"user\"\":{\"\"$oid\"\":\"\"" + OBJECT_ID + "\"\"}}\"";

        assertThat(read("id,body\n" + (cell + "," + cell + "\n").repeat(2), TEXT_KEYS))
                .hasSize(2);
        assertThat(said).hasSize(2).allMatch(line -> line.contains("mongoexport's JSON"));
    }

    private static CsvOptions into(Kind key, @Nullable Boolean escapes, Map<String, String> ignored) {
        List<Column> columns = List.of(
                column("id", key),
                column("title", Kind.TEXT),
                column("amount", Kind.BIGINT),
                column("body", Kind.TEXT));
        TableShape table = new TableShape(
                "public.notes",
                false,
                columns.get(0),
                0,
                false,
                columns,
                false,
                List.of(new TableShape.KeyPart(columns.get(0), 0, false)));
        ColumnOptions options = new ColumnOptions(
                table, Map.of(), List.of(), false, Map.of(), ignored, new Spellings(null, null, null));
        return new CsvOptions("key", "value", null, escapes, false, null, options);
    }

    private static Column column(String name, Kind kind) {
        return new Column(name, name, kind, false, false, true);
    }

    private ImportFile file(String content, CsvOptions options) throws IOException {
        Path file = Files.writeString(folder.resolve("notes.csv"), content);
        return new ImportFile(file, FileFormat.CSV, null, DECODER, options, Limits.DEFAULT).surveyed(said::add);
    }

    private List<Parsed.Entry> read(String content, CsvOptions options) throws IOException {
        return entries(file(content, options), Position.START);
    }

    private List<String> keys(String content, CsvOptions options) throws IOException {
        return read(content, options).stream().map(Parsed.Entry::key).toList();
    }

    private List<String> bodies(String content, CsvOptions options) throws IOException {
        return rows(read(content, options)).stream()
                .map(row -> String.valueOf(row.body()))
                .toList();
    }

    /** @throws IllegalArgumentException at the first row that is refused */
    private List<Parsed.Entry> entries(ImportFile file, Position from) throws IOException {
        List<Parsed.Entry> entries = new ArrayList<>();
        try (InputStream in = file.open()) {
            EntryReader reader = file.reader(in, from, said::add);
            for (Parsed next = reader.read(); next != null; next = reader.read()) {
                if (!(next instanceof Parsed.Entry entry)) {
                    throw new IllegalArgumentException(next + " in\n" + Files.readString(file.file()));
                }
                entries.add(entry);
            }
        }
        return entries;
    }

    private static List<Row> rows(List<Parsed.Entry> entries) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (Parsed.Entry entry : entries) {
            JsonNode row = Json.MAPPER.readTree(entry.value());
            rows.add(new Row(
                    (Long) DECODER.key(entry).object(),
                    row.path("title").textValue(),
                    row.hasNonNull("amount") ? Long.valueOf(row.path("amount").asText()) : null,
                    row.path("body").textValue()));
        }
        return rows;
    }
}
