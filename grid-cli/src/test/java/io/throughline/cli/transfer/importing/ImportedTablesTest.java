package io.throughline.cli.transfer.importing;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.transfer.importing.Dialect.Row;
import io.throughline.cli.transfer.importing.MongoValues.SampledType;
import io.throughline.cli.transfer.importing.MongoValues.Value;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.fixture.OneServerGrid;
import io.throughline.mapstore.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Imports MongoDB's Extended JSON and other programs' CSV into users' tables, with the command and through a member. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ImportedTablesTest {

    private static final long SEED = Long.getLong("tests.seed", 1);
    private static final String DATABASE = "shop";
    private static final List<Function<Value, String>> FORMS = List.of(Value::canonical, Value::relaxed, Value::legacy);

    private final Random random = new Random(SEED);
    private final MongoValues values = new MongoValues(random);
    private final HandMadeServer server = HandMadeServer.start();
    private final Path folder = Files.createDirectory(server.passwordFile().resolveSibling("settings"));
    private final List<SampledType> withOneKey;
    private final List<SampledType> withKeyParts;
    private final HazelcastInstance member;

    ImportedTablesTest() throws IOException {
        String login = " LOGIN PASSWORD '" + server.password() + "'";
        server.execute(
                "postgres",
                "CREATE ROLE throughline" + login,
                "CREATE ROLE throughline_owner" + login,
                "CREATE DATABASE shop OWNER throughline_owner");
        List<SampledType> keys = new ArrayList<>(values.keyTypes());
        keys.addAll(values.timeTypes(false));
        withOneKey = randomTable("one_key", List.of(keys.get(random.nextInt(keys.size()))));
        keys.add(new SampledType("boolean", () -> new Value("true", "true")));
        Collections.shuffle(keys, random);
        withKeyParts = randomTable("key_parts", keys);
        server.execute(DATABASE, """
                CREATE TYPE order_line AS (item text, count int, extra json);
                CREATE TABLE orders (id text PRIMARY KEY, note text, count bigint, day date, local timestamp,
                    token uuid, cost money, lines order_line[], grid int[]);
                CREATE TABLE notes (id bigint PRIMARY KEY, title text, amount bigint, body text);
                CREATE TABLE visits (guest text, day date, count int, PRIMARY KEY (guest, day));
                CREATE TABLE runs (day date PRIMARY KEY, due date, begun timestamptz, took interval);
                GRANT SELECT, INSERT, UPDATE, DELETE ON one_key, key_parts, orders, notes, visits, runs TO throughline""");
        Path settings = Files.writeString(
                folder.resolve("throughline.yaml"), """
                members: 1
                durability: single
                database: {name: shop, password-file: '%1$s'}
                migration: {password-file: '%1$s'}
                shards: {one: {hosts: ['%2$s']}}
                maps:
                  one_key: {table: public.one_key, value-format: json}
                  key_parts: {table: public.key_parts, value-format: json}
                  orders: {table: public.orders, value-format: json}
                  notes: {table: public.notes, value-format: json}
                  visits: {table: public.visits, value-format: json}
                  runs: {table: public.runs, value-format: json}
                """.formatted(server.passwordFile(), server.address()));
        member = Throughline.open(settings, new SimpleMeterRegistry()).join(OneServerGrid.alone("mongo"));
        Files.writeString(folder.resolve("hazelcast.yaml"), """
                hazelcast:
                  cluster-name: mongo
                  network: {join: {tcp-ip: {enabled: true, member-list: ['127.0.0.1:%d']}}}
                """.formatted(
                        member.getCluster().getLocalMember().getAddress().getPort()));
    }

    @AfterAll
    void stop() {
        try (server) {
            member.getLifecycleService().terminate();
        }
    }

    @Test
    void random_tables_have_the_same_rows_in_every_form() throws IOException {
        assertRandomRowsArrive("one_key", withOneKey);
        assertRandomRowsArrive("key_parts", withKeyParts);
    }

    @ParameterizedTest
    @EnumSource
    void random_tables_have_the_same_rows_in_every_dialect_of_csv(Dialect dialect) throws IOException {
        String options = switch (dialect) {
            case MYSQL, MYSQL_ENCLOSED, MYSQL_OPTIONALLY_ENCLOSED -> " --escapes";
            case ESCAPED_BY_QUOTES -> " --null \"N";
            case R -> "";
            case PANDAS -> " --no-escapes";
            case SQLCMD, SQLCMD_TRIMMED -> " --no-quotes";
        };
        Random seeded = new Random(SEED + dialect.name().hashCode());
        List<Row> table = dialect.table(60, seeded);
        Map<Long, Row> lastOfEachKey = new TreeMap<>();
        table.forEach(row -> lastOfEachKey.put(row.id(), row));
        server.execute(DATABASE, "DELETE FROM notes");

        importCsv("notes" + options, dialect.write(table, seeded)).expect(ExitCode.DONE);

        String stored = server.one(DATABASE, "SELECT json_agg(notes ORDER BY id) FROM notes");
        assertThat(Json.MAPPER.readValue(stored, Row[].class))
                .as("seed %d", SEED)
                .containsExactlyElementsOf(lastOfEachKey.values());
    }

    @Test
    void the_csv_of_mongoexport_has_the_same_ids_as_its_json() throws IOException {
        String id = "5ca4bbc7a2dd94ee5816238c";

        importCsv("orders --key-column _id", "_id,note\nObjectId(" + id + "),ObjectId(" + id + ")\n")
                .expect(ExitCode.DONE);

        assertThat(server.one(DATABASE, "SELECT note FROM orders WHERE id = '" + id + "'"))
                .isEqualTo(id);
    }

    @Test
    void a_compound_id_fills_a_key_that_has_all_its_fields() throws IOException {
        String documents = """
                {"_id":{"day":{"$date":"2026-01-31T00:00:00Z"},"guest":{"$oid":"64b7f0c2a1d3e4f5a6b7c8d9"}},"count":1}
                { "count":2, "_id" : { "guest":"b", "day":{"$date":{"$numberLong":"0"}} } }
                {"_id":{"guest":"b","day":"1970-01-01","count":3}}
                {"_id":{"guest":"b","day":"1970-01-01"},"guest":"c"}""";

        Result result = importLines("visits --all-columns --skip-bad", List.of(documents));

        assertThat(result.expect(ExitCode.DONE).err())
                .containsPattern("line 3.*a column for each of its fields")
                .containsPattern("line 4.*--ignore-column _id");
        assertThat(rows("visits"))
                .containsExactlyInAnyOrder("(64b7f0c2a1d3e4f5a6b7c8d9,2026-01-31,1)", "(b,1970-01-01,2)");
    }

    @Test
    void wrappers_are_found_at_any_depth_and_an_export_comes_back_unchanged() throws IOException {
        String row =
                "SELECT concat_ws(' | ', note, day, grid, to_json(lines)) FROM orders WHERE id = '64b7f0c2a1d3e4f5a6b7c8d9'";
        String document = """
                {"_id":{"$oid":"64b7f0c2a1d3e4f5a6b7c8d9"},"__v":0,"day":{"$date":"2026-01-31T00:00:00Z"},\
                "note":{"$ref": [{"$date":"2026-01-31T13:30:00+0100"}, {"$numberInt":"7"}, 1.50 , true ]},\
                "grid":[[{"$numberInt":"1"}],[1E+06]],\
                "lines":[{"item":{"$symbol":"tea"},"count":2.0,"extra":{"$minKey":1}}]}""";
        String expected = """
                {"$ref": ["2026-01-31T12:30:00.000Z", 7, 1.50 , true ]} | 2026-01-31 | {{1},{1000000}} | \
                [{"item":"tea","count":2,"extra":{"$minKey":1}}]""";

        Result result =
                importLines("orders --key-column _id --ignore-column __v --ignore-column nte", List.of(document));

        assertThat(result.expect(ExitCode.DONE).err()).contains("'__v' was left out", "nte had no effect");
        assertThat(server.one(DATABASE, row)).isEqualTo(expected);

        Path export = folder.resolve("export.ndjson");
        grid("export orders " + export).expect(ExitCode.DONE);
        server.execute(DATABASE, "DELETE FROM orders");
        grid("import orders " + export).expect(ExitCode.DONE);
        assertThat(server.one(DATABASE, row)).isEqualTo(expected);
    }

    @Test
    void a_value_that_its_column_cannot_hold_is_refused_with_a_way_out() throws IOException {
        // An import names at most 20 bad lines.
        assertRefused("""
                "note":{"$timestamp":{"t":1,"i":2}}                          | type to jsonb
                "note":{"$regularExpression":{"pattern":"a","options":"i"}}  | a regular expression
                "note":[{"$regex":"a","$options":""}]                        | a regular expression
                "note":{"$ref":"users","$id":7}                              | a DBRef
                "note":{"$code":"x","$scope":{}}                             | a scope
                "note":{"$maxKey":1}                                         | --ignore-column note
                "note":{"$binary":{"base64":"AA==","subType":"00"}}          | type to bytea
                "note":{"$symbol":"\\ud800"}                                 | surrogate
                "note":{"$oid":7}                                            | not valid Extended JSON
                "note":{"$numberInt":"1","more":2}                           | not valid Extended JSON
                "note":{"$numberInt":"1.0,2"}                                | not valid Extended JSON
                "note":{"$date":"2026-02-30T00:00:00Z"}                      | not valid Extended JSON
                "note":ObjectId("64b7f0c2a1d3e4f5a6b7c8d9")                  | --jsonFormat=relaxed
                "note":+Infinity                                             | --jsonFormat=relaxed
                """);
        assertRefused("""
                "token":{"$binary":"c//SZESzTGmQ6OfR38A11A==","$type":"03"}  | order of bytes
                "token":{"$oid":"64b7f0c2a1d3e4f5a6b7c8d9"}                  | cannot hold an ObjectId
                "count":{"$numberDouble":"1.5"}                              | no whole number
                "count":{"$numberDouble":"NaN"}                              | no whole number
                "count":1.2345678901234568E+18                               | all its digits
                "count":{"$date":0}                                          | cannot hold a date
                "cost":{"$numberDecimal":"1.2345"}                           | decimal places
                "day":{"$date":"2026-01-30T23:00:00Z"}                       | not midnight in UTC
                "local":{"$date":"2026-01-31T00:00:00Z"}                     | --time-zone UTC
                "lines":[{"itm":"tea"}]                                      | 'itm'
                "__v":0                                                      | --ignore-column __v
                "id":{"$symbol":"another"}                                   | must be the key
                {"_id":{"$undefined":true}}                                  | undefined, but a key is
                {"_id":{"a":1,"b":2}}                                        | A compound _id needs
                [{"_id":"refused"}]                                          | without --jsonArray
                """);
    }

    @Test
    void the_times_of_pandas_fill_dates_and_take_the_named_zone() throws IOException {
        List<String> line = List.of("""
                {"day":"2026-01-31T00:00:00.000","due":"2026-02-01T00:00:00.000","begun":"2026-01-31T13:30:00.000",\
                "took":"P0DT0H1M30S"}""");

        assertThat(importLines("runs --all-columns", line)
                        .expect(ExitCode.BAD_INPUT)
                        .err())
                .contains("--time-zone");
        importLines("runs --all-columns --time-zone +01:00", line).expect(ExitCode.DONE);

        assertThat(server.one(
                        DATABASE,
                        "SELECT (due, begun AT TIME ZONE 'UTC', took)::text FROM runs WHERE day = '2026-01-31'"))
                .isEqualTo("(2026-02-01,\"2026-01-31 12:30:00\",00:01:30)");
        assertRefused("""
                "day":"2026-01-31T13:30:00.000"  | a date would lose
                "day":1769817600000              | date_format='iso'
                {"_id":{"0":"a","1":"b"}}        | orient='records'
                """);
    }

    @Test
    void an_interval_without_a_unit_is_never_stored_without_a_word() throws IOException {
        List<Result> imports = List.of(
                importLines("runs --all-columns", List.of("{\"day\":\"2026-03-01\",\"took\":90000}")),
                importCsv("runs", "day,took\n2026-03-02,3\n2026-03-03,4\n"));

        assertThat(imports)
                .allSatisfy(
                        result -> assertThat(result.expect(ExitCode.DONE).err()).containsOnlyOnce("has no unit"));
        assertThat(importCsv("runs", "day,took\n2026-03-04,3 days\n2026-03-05,0\n")
                        .expect(ExitCode.DONE)
                        .err())
                .doesNotContain("has no unit");
    }

    /** @param table each row has a field or a whole line, and a part of its error */
    private void assertRefused(String table) throws IOException {
        List<String[]> cases =
                table.lines().map(line -> line.split(" +\\| ", 2)).toList();
        List<String> lines = cases.stream()
                .map(each -> each[0].startsWith("\"") ? "{\"_id\":\"refused\"," + each[0] + "}" : each[0])
                .toList();

        String said = importLines("orders --key-column _id --skip-bad", lines)
                .expect(ExitCode.BAD_INPUT)
                .err();

        for (int index = 0; index < cases.size(); index++) {
            assertThat(said).containsPattern("line " + (index + 1) + "\\b.*\\Q" + cases.get(index)[1] + "\\E");
        }
        assertThat(server.one(DATABASE, "SELECT count(*) FROM orders WHERE id = 'refused'"))
                .isEqualTo("0");
    }

    /** Returns the types of the columns c0, c1 and so on, of which the first are the key. */
    private List<SampledType> randomTable(String table, List<SampledType> key) {
        List<SampledType> types = new ArrayList<>(values.columnTypes());
        Collections.shuffle(types, random);
        types.addAll(0, key);
        server.execute(
                DATABASE,
                "CREATE TABLE " + table + " ("
                        + each(
                                types,
                                index -> "c" + index + " " + types.get(index).sql()) + ", PRIMARY KEY ("
                        + each(key, index -> "c" + index) + "))");
        return types;
    }

    private void assertRandomRowsArrive(String table, List<SampledType> types) throws IOException {
        List<String> lines = new ArrayList<>();
        List<String> meant = new ArrayList<>();
        for (int number = 0; number < 90; number++) {
            Function<Value, String> form = FORMS.get(number % FORMS.size());
            List<Value> row = types.stream().map(type -> type.values().get()).toList();
            lines.add("{" + each(row, index -> "\"c" + index + "\":" + form.apply(row.get(index))) + "}");
            meant.add("("
                    + each(
                            row,
                            index -> "CAST(" + row.get(index).sql() + " AS "
                                    + types.get(index).sql() + ")") + ")");
        }

        Result result = importLines(table + " --all-columns --time-zone " + MongoValues.ZONE, lines);

        assertThat(result.expect(ExitCode.DONE).err()).doesNotContain("no effect");
        assertThat(rows(table))
                .as("seed %d", SEED)
                .containsExactlyInAnyOrderElementsOf(rows("(VALUES " + String.join(",", meant) + ")"));
    }

    private List<String> rows(String source) {
        return List.of(server.one(DATABASE, "SELECT string_agg(each::text, '~') FROM " + source + " AS each")
                .split("~", -1));
    }

    private static String each(List<?> columns, IntFunction<String> text) {
        return IntStream.range(0, columns.size()).mapToObj(text).collect(Collectors.joining(","));
    }

    private Result importLines(String mapAndOptions, List<String> lines) throws IOException {
        return grid(
                "import " + mapAndOptions + " " + Files.write(Files.createTempFile(folder, "mongo", ".json"), lines));
    }

    private Result importCsv(String mapAndOptions, String content) throws IOException {
        Path file = Files.writeString(Files.createTempFile(folder, "table", ".csv"), content);
        return grid("import " + mapAndOptions + " " + file);
    }

    private Result grid(String command) {
        return InProcess.grid((command + " --config " + folder).split(" ", -1));
    }
}
