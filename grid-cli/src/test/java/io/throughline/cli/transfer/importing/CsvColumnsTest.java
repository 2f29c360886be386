package io.throughline.cli.transfer.importing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.cli.shards.SqlType;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.Limits;
import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.Parsed;
import io.throughline.cli.transfer.csv.ColumnOptions;
import io.throughline.cli.transfer.csv.ColumnOptions.ColumnType;
import io.throughline.cli.transfer.csv.CsvHeader;
import io.throughline.cli.transfer.csv.CsvOptions;
import io.throughline.cli.transfer.csv.CsvOptions.ExpiryColumn;
import io.throughline.cli.transfer.csv.CsvReader;
import io.throughline.cli.transfer.csv.Spellings;
import io.throughline.cli.transfer.csv.Spellings.DateOrder;
import io.throughline.cli.transfer.csv.Spellings.DecimalMark;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.BaseType;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.KeyPart;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CsvColumnsTest {

    private static final Spellings UNTOLD = new Spellings(null, null, null);
    private static final TableShape ITEMS = table(
            column("id", Kind.BIGINT),
            new Column("full_name", "name", Kind.TEXT, false, false, true),
            column("price", Kind.NUMERIC),
            column("expires_at", Kind.TIMESTAMPTZ),
            column("notes", Kind.JSON),
            new Column("tags", "tags", Kind.TEXT, true, false, true),
            new Column("hashes", "hashes", Kind.BYTEA, true, false, true),
            new Column("total", "total", Kind.NUMERIC, false, false, false));

    private final List<String> said = new ArrayList<>();

    private static Column column(String name, Kind kind) {
        return new Column(name, name, kind, false, false, true);
    }

    private static TableShape table(Column... columns) {
        return new TableShape(
                "public.items",
                false,
                columns[0],
                0,
                false,
                List.of(columns),
                false,
                List.of(new TableShape.KeyPart(columns[0], 0, false)));
    }

    private static CsvOptions into(TableShape table, Spellings spellings, String... ignored) {
        ColumnOptions columns = new ColumnOptions(
                table,
                Map.of(),
                List.of(),
                false,
                Map.of(),
                Stream.of(ignored).collect(Collectors.toMap(name -> name, name -> "unwanted")),
                spellings);
        return new CsvOptions("key", "value", null, null, false, ExpiryColumn.AS_EXPORTED, columns);
    }

    private static CsvOptions intoJsonMap(boolean always, Map<String, ColumnType> types) {
        ColumnOptions columns = new ColumnOptions(null, Map.of(), List.of("id"), always, types, Map.of(), UNTOLD);
        return new CsvOptions("id", "value", null, null, false, null, columns);
    }

    private List<String> read(String file) throws IOException {
        return read(file, into(ITEMS, UNTOLD));
    }

    /** Returns key=value for each entry, and the reason for each malformed row. */
    private List<String> read(String file, CsvOptions options) throws IOException {
        LineReader lines = new LineReader(new ByteArrayInputStream(file.getBytes(UTF_8)), 0, 1, Limits.DEFAULT);
        CsvReader reader = new CsvReader(lines, CsvHeader.read(lines, options), false, said::add);
        List<String> all = new ArrayList<>();
        for (Parsed next = reader.read(); next != null; next = reader.read()) {
            all.add(
                    next instanceof Parsed.Entry entry
                            ? entry.key() + "=" + entry.value() + entry.times().expiresAt()
                            : ((Parsed.Malformed) next).reason());
        }
        return all;
    }

    @Test
    void what_psql_writes_is_read_as_it_is() throws IOException {
        assertThat(read("""
                id,full_name,price,expires_at,notes,tags,hashes,total
                1,"",1.234,2026-01-31 13:30:00.5+01,"{""a"": 1}","{a,""b c""}","{{""\\\\x00"",NULL}}",9
                2,,,,null,,{},
                """))
                .containsExactly(
                        "1={\"name\":\"\",\"price\":1.234,\"expires_at\":\"2026-01-31T13:30:00.5+01:00\","
                                + "\"notes\":{\"a\": 1},\"tags\":\"{a,\\\"b c\\\"}\",\"hashes\":[[\"\\\\x00\",null]]}",
                        "2={\"name\":null,\"price\":null,\"expires_at\":null,\"notes\":null,\"tags\":null,\"hashes\":[]}");
        assertThat(said).hasSize(2);
        assertThat(said.get(0)).contains("total (read only)");
        assertThat(said.get(1)).contains("JSON's null");
    }

    private static TableShape stock() {
        List<Column> key = List.of(column("id", Kind.BIGINT), column("country", Kind.TEXT), column("day", Kind.DATE));
        return new TableShape(
                "public.stock",
                false,
                key.get(0),
                0,
                false,
                Stream.concat(key.stream(), Stream.of(column("value", Kind.INTEGER)))
                        .toList(),
                false,
                key.stream().map(column -> new KeyPart(column, 0, false)).toList());
    }

    @Test
    void a_key_of_several_columns_is_made_from_their_cells() throws IOException {
        List<String> rows = read("""
                Day,value,country,id
                31 Jan 2026,5,NA,007
                infinity,6,"a, ""b"" ",8
                2026-01-31,7,,9
                NULL,7,DE,9
                2026-01-31,7,DE ,9
                01/02/2026,7,DE,9
                """, into(stock(), UNTOLD));

        assertThat(rows)
                .hasSize(6)
                .startsWith(
                        "[7, \"NA\", \"2026-01-31\"]={\"value\":5}",
                        "[8, \"a, \\\"b\\\" \", \"infinity\"]={\"value\":6}");
        assertThat(rows.get(2)).contains("'country' is empty");
        assertThat(rows.get(3)).contains("'day' is NULL");
        assertThat(rows.get(4)).contains("'country' begins or ends with a space");
        assertThat(rows.get(5)).contains("--date-order");
    }

    @Test
    void padded_texts_labels_booleans_and_a_date_alone_are_keys() throws IOException {
        List<Column> key = List.of(
                new Column(
                        "code",
                        "code",
                        Kind.OTHER,
                        false,
                        true,
                        false,
                        false,
                        new BaseType("pg_catalog", "bpchar", false)),
                new Column("way", "way", Kind.OTHER, false, true, false, false, new BaseType("public", "way", true)),
                column("urgent", Kind.BOOLEAN));
        TableShape links = new TableShape(
                "public.links",
                false,
                key.get(0),
                0,
                false,
                key,
                false,
                key.stream().map(column -> new KeyPart(column, 0, false)).toList());
        TableShape days = table(column("day", Kind.DATE), column("amount", Kind.INTEGER));

        assertThat(read("code,way,urgent\nde ,\"a\"\"b\",t\ndeu,mail,no\n", into(links, UNTOLD)))
                .containsExactly("[\"de\", \"a\\\"b\", true]={}", "[\"deu\", \"mail\", false]={}");
        assertThat(read("day,amount\n31 Jan 2026,5\n", into(days, UNTOLD)))
                .containsExactly("2026-01-31={\"amount\":5}");
    }

    @Test
    void two_instants_never_become_one_local_key() throws IOException {
        CsvOptions berlin = into(
                table(column("at", Kind.TIMESTAMP), column("seen", Kind.TIMESTAMP)),
                new Spellings(null, null, ZoneId.of("Europe/Berlin")));

        assertThat(read("at,seen\n2026-10-25T00:30:00Z,\n", berlin).get(0)).contains("occurs twice");
        assertThat(read("at,seen\n2026-10-25T02:30:00Z,2026-10-25T00:30:00Z\n2026-10-25 02:30:00,\n", berlin))
                .containsExactly(
                        "2026-10-25T03:30:00={\"seen\":\"2026-10-25T02:30:00\"}",
                        "2026-10-25T02:30:00={\"seen\":null}");
    }

    @Test
    void a_file_has_all_columns_of_the_key_or_one_with_whole_keys() throws IOException {
        assertThatThrownBy(() -> read("id,day,value\n", into(stock(), UNTOLD)))
                .hasMessageContaining("no column 'country'");
        assertThatThrownBy(() -> read("id,country,day\n", withKeyColumn("id")))
                .hasMessageContaining("only a part of the key");
        assertThat(read("whole;id;value\n7,NA,2026-01-31;7;5\n", withKeyColumn("whole")))
                .containsExactly("7,NA,2026-01-31={\"id\":7,\"value\":5}");
    }

    private static CsvOptions withKeyColumn(String name) {
        ColumnOptions columns = new ColumnOptions(stock(), Map.of(), List.of(name), false, Map.of(), Map.of(), UNTOLD);
        return new CsvOptions(name, "value", null, null, false, null, columns);
    }

    @Test
    void a_point_before_three_digits_is_a_fraction_only_between_commas() throws IOException {
        assertThat(read("id;price\n1;1.234\n").get(0)).contains("--decimal-mark");
        assertThat(read("id,price\n1,\"1,5\"\n").get(0)).contains("--decimal-mark comma");
    }

    @Test
    void a_number_with_an_exponent_has_no_groups_of_digits() throws IOException {
        ColumnOptions cents = new ColumnOptions(
                ITEMS,
                Map.of("price", SqlType.Special.SHORT_NUMERIC),
                List.of("id"),
                false,
                Map.of(),
                Map.of(),
                UNTOLD);

        assertThat(read("id,price\n1,-2.025E+01\n", new CsvOptions("key", "value", null, null, false, null, cents)))
                .containsExactly("1={\"price\":-2.025E+01}");
    }

    @Test
    void a_header_may_differ_in_capitals_and_spaces_and_stand_below_a_title() throws IOException {
        assertThat(read("Id;;;\n NAME ;Price;ID;\nAda;1,5;7;\nBo;2;8;x\nCy;3;;\n"))
                .containsExactly(
                        "7={\"name\":\"Ada\",\"price\":1.5}",
                        "column 4 has 'x', but no name; name it in the header, or leave it out with --ignore-column ''",
                        "the key is empty; every row needs one");
    }

    @Test
    void a_header_that_does_not_fit_the_table_is_refused_by_name() throws IOException {
        assertThatThrownBy(() -> read("id,colour\n"))
                .hasMessageContainingAll("line 1: 'colour' is no column of public.items", "--ignore-column");
        assertThatThrownBy(() -> read("id,name,full_name\n")).hasMessageContaining("two columns stand for 'full_name'");
        assertThatThrownBy(() -> read("name,price\n"))
                .hasMessageContainingAll("no column 'id'", "public.items, which are id, full_name")
                .hasMessageNotContaining("--value-column");
        assertThat(read("id,Colour,price\n1,red,2\n", into(ITEMS, UNTOLD, "colour")))
                .containsExactly("1={\"price\":2}");
        assertThat(said).containsExactly("These columns are not imported: Colour (unwanted)");
    }

    @Test
    void an_export_is_not_mistaken_for_columns() throws IOException {
        CsvOptions settings = into(table(column("key", Kind.TEXT), column("value", Kind.TEXT)), UNTOLD);

        assertThat(read("key,value\n1,\"{\"\"price\"\":2}\"\n")).containsExactly("1={\"price\":2}");
        assertThat(read("key,value\na,b\n", settings)).containsExactly("a={\"value\":\"b\"}");
        assertThat(read("key,value\na,\"{\"\"key\"\":\"\"a\"\",\"\"value\"\":\"\"b\"\"}\"\n", settings)
                        .get(0))
                .contains("--value-column value", "--all-columns");
    }

    @Test
    void a_json_map_takes_strings_unless_a_column_has_a_type() throws IOException {
        String file = "id,zip,price,note\n7,01234,1.50,\n";

        assertThat(read(file, intoJsonMap(false, Map.of())))
                .containsExactly("7={\"id\":\"7\",\"zip\":\"01234\",\"price\":\"1.50\",\"note\":null}");
        assertThat(read(file, intoJsonMap(true, Map.of("Price", ColumnType.NUMBER))))
                .containsExactly("7={\"id\":\"7\",\"zip\":\"01234\",\"price\":1.50,\"note\":null}");
        assertThatThrownBy(() -> read(file, intoJsonMap(true, Map.of("cost", ColumnType.NUMBER))))
                .hasMessageContaining("no column 'cost'");
    }

    @Test
    void a_value_column_keeps_its_meaning_in_a_json_map() throws IOException {
        String file = "id,value,unit\n7,12,kg\n";

        assertThat(read(file, intoJsonMap(false, Map.of()))).containsExactly("7=12");
        assertThat(read(file, intoJsonMap(true, Map.of())))
                .containsExactly("7={\"id\":\"7\",\"value\":\"12\",\"unit\":\"kg\"}");
    }

    @Test
    void the_columns_beside_a_value_column_are_named_once() throws IOException {
        read(
                "id,Customer,Stage,Value,,\n1,Acme,won,1200,,\n2,Bolt,open,80,x,\n3,Cog,,1,y,\n",
                intoJsonMap(false, Map.of()));

        assertThat(said).hasSize(2);
        assertThat(said.get(0)).contains("not imported: Customer, Stage.", "--all-columns");
        assertThat(said.get(1)).contains("not imported: column 5.");
    }

    @Test
    void options_for_cells_are_refused_for_whole_documents() {
        assertThatThrownBy(() -> read("key,value\n1,{}\n", into(ITEMS, new Spellings(DecimalMark.COMMA, null, null))))
                .hasMessageContaining("do not apply");
    }

    @Test
    void an_import_resumes_only_with_options_that_read_the_earlier_rows_alike(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("items.csv"), "id,price\n1,1.234\n2,3\n");
        Position second = new Position(17, 3);
        try (ImportCheckpoint first = checkpoint(file, UNTOLD);
                ImportCheckpoint withOrder = checkpoint(file, new Spellings(null, DateOrder.DMY, null));
                ImportCheckpoint withComma = checkpoint(file, new Spellings(DecimalMark.COMMA, null, null))) {
            first.noteWritten(1);
            first.write(() -> second);

            assertThat(first.restartAdvice("Pass --decimal-mark comma"))
                    .contains("--decimal-mark comma, pass --restart");
            assertThat(first.restartAdvice("Pass --date-order")).isEmpty();
            assertThat(withOrder.read(said::add)).isEqualTo(Optional.of(second));
            assertThatThrownBy(() -> withComma.read(said::add)).hasMessageContainingAll("--decimal-mark", "--restart");
        }
    }

    private static ImportCheckpoint checkpoint(Path file, Spellings spellings) throws IOException {
        EntryDecoder decoder = new EntryDecoder(KeyType.text(), ValueType.of(ValueFormat.JSON));
        return new ImportCheckpoint(
                new ImportFile(file, FileFormat.CSV, null, decoder, into(ITEMS, spellings), Limits.DEFAULT), "items");
    }
}
