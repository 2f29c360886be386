package io.throughline.cli.transfer.importing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.cli.transfer.EntryReader;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.Limits;
import io.throughline.cli.transfer.Parsed;
import io.throughline.cli.transfer.csv.ColumnOptions;
import io.throughline.cli.transfer.csv.ColumnOptions.ColumnType;
import io.throughline.cli.transfer.csv.CsvOptions;
import io.throughline.cli.transfer.csv.NullMarkers;
import io.throughline.cli.transfer.csv.Spellings;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** NULL markers in CSV, and JSON documents on lines. In the CSV files, n is a column of numbers, and t one of text. */
class OtherDatabasesFilesTest {

    private static final EntryDecoder JSON = new EntryDecoder(KeyType.text(), ValueType.of(ValueFormat.JSON));
    private static final CsvOptions KEY_AND_VALUE = new CsvOptions("key", "value", null, null, false, null);
    private static final Path PIPE = Path.of("-");

    private final List<String> said = new ArrayList<>();

    @TempDir
    private Path folder = Path.of("");

    private static CsvOptions columns(@Nullable Boolean escapes, String... nulls) {
        ColumnOptions columns = new ColumnOptions(
                null,
                Map.of(),
                List.of("id"),
                true,
                Map.of("n", ColumnType.NUMBER),
                Map.of("id", "the key"),
                new Spellings(null, null, null));
        return new CsvOptions("id", "value", null, escapes, false, null, columns)
                .with(nulls.length == 0 ? null : NullMarkers.named(List.of(nulls)));
    }

    /** @param rows with a space between them */
    private static String csv(String rows) {
        return "id,n,t\n" + rows.replace(' ', '\n') + "\n";
    }

    private ImportFile file(String content, CsvOptions options) throws IOException {
        Path file = Files.writeString(folder.resolve("rows.csv"), content);
        return new ImportFile(file, FileFormat.CSV, null, JSON, options, Limits.DEFAULT).surveyed(said::add);
    }

    private String fromFile(String rows, String... nulls) throws IOException {
        return values(file(csv(rows), columns(null, nulls)), csv(rows));
    }

    private String fromPipe(String content, CsvOptions options) throws IOException {
        return values(new ImportFile(PIPE, FileFormat.CSV, null, JSON, options, Limits.DEFAULT), content);
    }

    /** Returns n and t of each row, as in {@code 1,"a" null,null}, or why a row was refused. */
    private String values(ImportFile file, String content) throws IOException {
        List<String> values = new ArrayList<>();
        for (Parsed next : read(file, content)) {
            if (next instanceof Parsed.Ambiguous ambiguous) {
                return "stopped: " + ambiguous.reason();
            }
            values.add(
                    next instanceof Parsed.Entry entry
                            ? entry.value().replaceAll("[{}]|\"[nt]\":", "")
                            : ((Parsed.Malformed) next).reason());
        }
        return String.join(" ", values);
    }

    private List<Parsed> read(ImportFile file, String content) throws IOException {
        InputStream in = new ByteArrayInputStream(content.getBytes(UTF_8));
        EntryReader reader = file.reader(in, Position.START, said::add);
        List<Parsed> all = new ArrayList<>();
        for (Parsed next = reader.read(); next != null; next = reader.read()) {
            all.add(next);
        }
        return all;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a,1,NULL b,NULL,x c,2,"NULL"    | 1,null null,"x" 2,"NULL"  | cannot be a value in the column 'n' of line 3
            a,\\N,\\N                       | null,null                 | read as NULL in all columns
            a,null,null                     | null,null                 | read as NULL in all columns
            a,#N/A,#N/A b,1,                | null,null 1,null          | read as NULL in all columns
            a,NULL,NULL b,1,                | null,null 1,""            | read as an empty string
            a,NULL,x b,1,                   | null,"x" 1,null           | Pass --null NULL if it is an empty string
            a,NULL,NULL b,,                 | null,null null,null       | read as NULL in all columns
            a,"NULL","NULL"                 | null,null                 | read as NULL in all columns
            a,1,NA b,2,"x" c,NA,"NA"        | 1,null 2,"x" null,"NA"    | text has quotes
            a,NA,x b,1,                     | null,"x" 1,null           | NA is read as NULL in 'n'
            a,1,NA b,2,DE                   | 1,"NA" 2,"DE"             | Pass --null NA if it means NULL
            a,1,NULL b,,x                   | 1,"NULL" null,"x"         | Pass --null NULL if it means NULL
            a,NaN,NaN                       | "NaN","NaN"               | read as text
            """)
    void a_file_that_shows_what_a_marker_means_needs_no_option(String rows, String values, String note)
            throws IOException {
        assertThat(fromFile(rows)).isEqualTo(values);
        assertThat(said).anyMatch(line -> line.contains(note));
    }

    @Test
    void a_file_that_leaves_a_marker_open_is_refused_with_the_options_that_settle_it() throws IOException {
        assertThatThrownBy(() -> fromFile("a,1,x b,2,NULL"))
                .hasMessageContainingAll("the column 't' of line 3 has NULL", "--null NULL if", "--null '' if");
        assertThat(fromFile("a,1,x b,2,NULL c,,", "NULL")).isEqualTo("1,\"x\" 2,null null,\"\"");
        assertThat(fromFile("a,1, b,2,NULL", "NULL", "")).isEqualTo("1,null 2,null");
        assertThat(fromFile("a,1,x b,2,NULL", "")).isEqualTo("1,\"x\" 2,\"NULL\"");

        assertThatThrownBy(() -> fromFile("a,NA,DE b,2,NA")).hasMessageContainingAll("--null NA", "put quotes");
        assertThat(fromFile("a,NA,DE b,2,\"NA\"", "NA")).isEqualTo("null,\"DE\" 2,\"NA\"");

        assertThat(fromFile("a,?,?")).contains("pass --null '?'");
        assertThat(fromFile("a,?,?", "?")).isEqualTo("null,null");
        assertThat(fromFile("NULL,1,x", "NULL")).contains("the key is NULL");
    }

    @Test
    void a_pipe_stops_where_a_later_row_changes_an_earlier_one() throws IOException {
        assertThat(fromPipe(csv("a,NULL,x b,1,NULL"), columns(null))).isEqualTo("null,\"x\" 1,null");
        assertThat(fromPipe(csv("a,,NULL b,NULL,x"), columns(null))).contains("stopped", "--null NULL");
        assertThat(fromPipe(csv("a,1, b,NULL,NULL"), columns(null))).contains("stopped", "--null ''");
    }

    @Test
    void a_pipe_reads_any_rows_as_a_file_does_or_stops() throws IOException {
        Random random = new Random(70);
        List<String> numbers = List.of("1", "1", "1", "", "NULL", "NA", "\\N");
        List<String> texts = List.of("x", "\"x\"", "", "\"\"", "NULL", "\"NULL\"", "NA", "\\N");
        int alike = 0;
        for (int round = 0; round < 500; round++) {
            List<String> rows = new ArrayList<>();
            random.ints(1 + random.nextInt(4), 0, numbers.size())
                    .forEach(n -> rows.add("k," + numbers.get(n) + "," + texts.get(random.nextInt(texts.size()))));
            String piped = fromPipe(csv(String.join(" ", rows)), columns(null));
            if (!piped.startsWith("stopped")) {
                assertThat(fromFile(String.join(" ", rows))).as("%s", rows).isEqualTo(piped);
                alike++;
            }
        }
        assertThat(alike).isBetween(200, 450);
    }

    @Test
    void the_text_format_keeps_the_word_unless_the_file_has_it_for_a_number() throws IOException {
        assertThat(fromPipe(csv("a,1,NULL b,\\N,\\N c,2,"), columns(true))).isEqualTo("1,\"NULL\" null,null 2,\"\"");
        assertThat(fromPipe(csv("a,NULL,NULL c,2,"), columns(true))).isEqualTo("null,null 2,\"\"");
    }

    @Test
    void the_text_format_has_the_marker_that_copy_was_given() throws IOException {
        String rows = csv("a,1, b,2,\\N c,3,\\\\N d,4,NULL");
        String asByDefault = "1,\"\" 2,null 3,\"\\\\N\" 4,\"NULL\"";

        assertThat(fromPipe(rows, columns(true))).isEqualTo(asByDefault);
        assertThat(said)
                .filteredOn(line -> line.contains(" has "))
                .singleElement()
                .asString()
                .contains("has NULL", "--null '\\N' if it is text");
        assertThat(fromPipe(rows, columns(true, "\\N"))).isEqualTo(asByDefault);
        assertThat(fromPipe(rows, columns(true, ""))).startsWith("1,null 2,null");

        Position second = new Position(12, 3);
        try (ImportCheckpoint first = new ImportCheckpoint(file(rows, columns(true)), "m");
                ImportCheckpoint same = new ImportCheckpoint(file(rows, columns(true, "\\N")), "m");
                ImportCheckpoint other = new ImportCheckpoint(file(rows, columns(true, "")), "m")) {
            first.noteWritten(1);
            first.write(() -> second);

            assertThat(same.read(said::add)).contains(second);
            assertThatThrownBy(() -> other.read(said::add)).hasMessageContainingAll("--null '\\N'", "--restart");
        }
    }

    @Test
    void a_value_column_has_a_marker_only_if_the_user_names_it() throws IOException {
        String file = "key,value\r\na,NULL\r\nb,\r\n";
        NullMarkers word = NullMarkers.named(List.of("NULL"));

        assertThat(fromPipe(file, KEY_AND_VALUE)).isEqualTo("NULL ");
        assertThat(said.get(0)).contains("--null NULL --skip-null");
        assertThat(fromPipe(file, KEY_AND_VALUE.with(word))).contains("--skip-null");
        assertThat(fromPipe(file + "c,\"NULL\"", new CsvOptions("key", "value", null, null, true, null).with(word)))
                .isEqualTo(" NULL");
    }

    @Test
    void an_import_resumes_only_if_the_markers_mean_the_same() throws IOException {
        String content = csv("a,1,NULL b,,x");
        Position second = new Position(16, 3);
        try (ImportCheckpoint first = new ImportCheckpoint(file(content, columns(null)), "m");
                ImportCheckpoint asText = new ImportCheckpoint(file(content, columns(null, "")), "m");
                ImportCheckpoint asNull = new ImportCheckpoint(file(content, columns(null, "NULL")), "m")) {
            first.noteWritten(1);
            first.write(() -> second);

            assertThat(asText.read(said::add)).contains(second);
            assertThatThrownBy(() -> asNull.read(said::add)).hasMessageContainingAll("--null NULL", "--restart");
        }
        try (ImportCheckpoint corrected = new ImportCheckpoint(file(csv("a,1,NULL b,NULL,x"), columns(null)), "m")) {
            assertThatThrownBy(() -> corrected.read(said::add)).hasMessageContainingAll("--null NULL", "--restart");
        }
    }

    private List<Parsed> documents(String content) throws IOException {
        return read(
                new ImportFile(PIPE, FileFormat.NDJSON, null, JSON, KEY_AND_VALUE, Limits.DEFAULT, List.of("_id")),
                content);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "01001"                                                          | 01001
            -7                                                               | -7
            7.0                                                              | 7
            { "$oid" : "5ca4bbc7a2dd94ee5816238c" }                          | 5ca4bbc7a2dd94ee5816238c
            {"$numberLong":"9007199254740993"}                               | 9007199254740993
            {"$numberInt":"7"}                                               | 7
            {"$binary":{"base64":"c//SZESzTGmQ6OfR38A11A==","subType":"04"}} | 73ffd264-44b3-4c69-90e8-e7d1dfc035d4
            """)
    void a_document_is_stored_as_it_stands_under_its_key(String id, String key) throws IOException {
        String line = "{\"in\":{\"_id\":1}, \"_id\": " + id + ",\"value\":1.50}";

        assertThat(documents(line + "\r\n")).containsExactly(new Parsed.Entry(1, line.length() + 2, 2, key, line));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"id":1}              | no field '_id', but has id
            {"_id":null}          | a key is a string
            {"_id":1.5}           | a key is a string
            {"_id":{"a":1,"b":2}} | a key is a string
            {"_id":1,"_id":2}     | a second time
            {"_id":"\\ud800"}     | surrogate
            [{"_id":1}]           | jq -c
            {"_id":1},            | not JSON
            """)
    void a_document_without_one_clear_key_is_a_bad_line(String line, String cause) throws IOException {
        assertThat(((Parsed.Malformed) documents(line).get(0)).reason()).contains(cause);
    }

    @Test
    void any_line_is_a_document_or_a_bad_line() throws IOException {
        Random random = new Random(70);
        List<String> pieces = List.of(
                "{", "}", "}", "[", "]", ",", "7", "\"7\"", "null", "{\"$oid\":", "{\"$binary\":", "\"_id\":", "\\");
        StringBuilder lines = new StringBuilder();
        for (int line = 0; line < 3_000; line++) {
            lines.append("{\"_id\":");
            random.ints(random.nextInt(4), 0, pieces.size()).forEach(piece -> lines.append(pieces.get(piece)));
            lines.append("}\n");
        }

        assertThat(documents(lines.toString())).hasSize(3_000).anyMatch(Parsed.Entry.class::isInstance);
        assertThat(said).singleElement().asString().contains("become one key");
    }
}
