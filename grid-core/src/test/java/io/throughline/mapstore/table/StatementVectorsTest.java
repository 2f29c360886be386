package io.throughline.mapstore.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.mapstore.CompositeKey;
import io.throughline.mapstore.config.EntryTtl;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.InitialLoad;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.MapPattern;
import io.throughline.mapstore.config.OutsideWrites;
import io.throughline.mapstore.config.ReadFrom;
import io.throughline.mapstore.config.Semantics;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.KeyPart;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.config.WholeMapCalls;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.CompositeKeys;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.DirectWrite.Kind;
import io.throughline.mapstore.table.open.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The Python client's tests compare its SQL, and the order of its parameters, with the same file. */
class StatementVectorsTest {

    private static final Duration MAX_SKEW = Duration.ofMillis(500);
    private static final long DEADLINE = 2000;

    private final ObjectMapper json = new ObjectMapper();

    @Test
    void the_sql_of_a_client_is_that_of_the_vectors() throws IOException {
        ObjectNode actual = json.createObjectNode();
        for (ValueFormat format : ValueFormat.values()) {
            describe(KeyFormat.TEXT, format, actual);
        }
        for (KeyFormat format : KeyFormat.values()) {
            describe(format, ValueFormat.TEXT, actual);
        }
        MapPattern pattern = MapPattern.of("m-*");
        describe(
                new GridMapConfig(
                        "m-1",
                        ValueFormat.TEXT,
                        "m",
                        100,
                        ReadFrom.PRIMARY,
                        0,
                        InitialLoad.NONE,
                        KeyFormat.TEXT,
                        pattern,
                        WholeMapCalls.MEMORY,
                        EntryTtl.MEMORY,
                        null,
                        OutsideWrites.AFTER_TTL,
                        Duration.ZERO,
                        Semantics.CACHE),
                actual.putObject("pattern, text keys, text values"));
        describe(expiring("m", ValueFormat.TEXT, null), actual.putObject("expiring, text keys, text values"));
        describe(expiring("m", ValueFormat.JSON, null), actual.putObject("expiring, text keys, json values"));
        describe(
                expiring("m-1", ValueFormat.TEXT, pattern),
                actual.putObject("expiring, pattern, text keys, text values"));

        describe(plain("m", KeyFormat.TEXT, ValueFormat.JSON, null), actual.putObject("plain, text keys, json values"));
        describe(
                plain("m-1", KeyFormat.ANY, ValueFormat.ANY, pattern),
                actual.putObject("plain, pattern, any keys, any values"));
        assertIsInVectors(actual, "statements.json");
    }

    @Test
    void the_sql_on_a_users_table_is_that_of_the_vectors() throws IOException {
        ObjectNode actual = json.createObjectNode();
        describe(
                onUserTable(TableShape.Kind.BIGINT, true),
                "{\"tags\": [\"a\"], \"total\": 1, \"share\": 1.50}",
                actual.putObject("long keys from a sequence"));
        describe(
                withDocuments(),
                "{\"json\": 1, \"jsonb\": 1, \"float8\": 1}",
                actual.putObject("documents and a double"));
        describe(onUserTable(TableShape.Kind.UUID, false), "{}", actual.putObject("uuid keys and no fields"));
        describe(
                withCompositeKey(true),
                "{\"total\": 1}",
                actual.putObject("keys of several columns, one from a sequence"));
        describe(withCompositeKey(false), "{}", actual.putObject("keys of several columns and no fields"));
        describe(withGeneratedKey(), "{\"total\": 1}", actual.putObject("generated keys"));
        describe(withGeneratedKey(), "{}", actual.putObject("generated keys and no fields"));
        describe(withSpeltKey(new TableShape.BaseType("s", "e", true)), "{}", actual.putObject("enum keys"));
        describe(
                withSpeltKey(new TableShape.BaseType("pg_catalog", "bpchar", false)),
                "{}",
                actual.putObject("bpchar keys"));

        assertIsInVectors(actual, "table-statements.json");
    }

    private void assertIsInVectors(ObjectNode actual, String file) throws IOException {
        Path written = Path.of("target", file);
        json.writerWithDefaultPrettyPrinter().writeValue(written.toFile(), actual);
        assertThat(json.readTree(written.toFile()))
                .as("After a change of the SQL, copy mapstore/%s over the vectors, and change Python's too", written)
                .isEqualTo(json.readTree(Path.of("../clients/vectors", file).toFile()));
    }

    private static GridMapConfig onUserTable(TableShape.Kind keyKind, boolean keyFromSequence) {
        Column key = new Column("id", "id", keyKind, false, true, false);
        List<Column> columns = List.of(
                key,
                new Column("100% \"sure\"?", "share", TableShape.Kind.NUMERIC, false, false, true, true, key.type()),
                new Column("tags", "tags", TableShape.Kind.OTHER, true, false, true),
                new Column("total", "total", TableShape.Kind.OTHER, false, false, false));
        TableShape shape = new TableShape(
                "\"s\".\"it's {5%} \\\"",
                false, key, 0, keyFromSequence, columns, false, List.of(new TableShape.KeyPart(key, 0, false)));
        return onUserTable(shape, keyKind.keyFormat().orElseThrow());
    }

    private static GridMapConfig withDocuments() {
        Column key = new Column("id", "id", TableShape.Kind.TEXT, false, true, false);
        List<Column> columns = List.of(
                ofType("json", TableShape.Kind.JSON),
                ofType("jsonb", TableShape.Kind.JSON),
                ofType("float8", TableShape.Kind.DOUBLE));
        List<KeyPart> parts = List.of(new KeyPart(key, 0, false));
        return onUserTable(new TableShape("\"s\".\"t\"", false, key, 0, false, columns, false, parts), KeyFormat.TEXT);
    }

    private static Column ofType(String type, TableShape.Kind kind) {
        return new Column(
                type, type, kind, false, false, true, false, new TableShape.BaseType("pg_catalog", type, false));
    }

    private static GridMapConfig withGeneratedKey() {
        Column key = new Column("id", "id", TableShape.Kind.TEXT, false, true, false);
        List<Column> columns = List.of(new Column("total", "total", TableShape.Kind.INTEGER, false, false, true));
        List<KeyPart> parts = List.of(new KeyPart(key, 0, true));
        return onUserTable(new TableShape("\"s\".\"t\"", false, key, 0, false, columns, false, parts), KeyFormat.TEXT);
    }

    private static GridMapConfig withCompositeKey(boolean keyFromSequence) {
        List<KeyPart> parts = new ArrayList<>();
        for (String kind :
                List.of("SMALLINT", "INTEGER", "BIGINT", "TEXT", "UUID", "DATE", "TIMESTAMP", "TIMESTAMPTZ")) {
            String name = "{" + parts.size() + "}%";
            parts.add(new KeyPart(new Column(name, name, TableShape.Kind.valueOf(kind), false, true, false), 0, false));
        }
        List<Column> columns = List.of(new Column("total", "total", TableShape.Kind.INTEGER, false, false, true));
        return onUserTable(
                new TableShape("\"s\".\"t\"", false, parts.get(0).column(), 0, keyFromSequence, columns, false, parts),
                KeyFormat.TEXT);
    }

    private static GridMapConfig withSpeltKey(TableShape.BaseType type) {
        Column key = new Column("it's 5%", "id", TableShape.Kind.OTHER, false, true, false, false, type);
        return onUserTable(
                new TableShape(
                        "\"s\".\"5%\"",
                        false, key, 0, false, List.of(key), false, List.of(new TableShape.KeyPart(key, 0, false))),
                KeyFormat.TEXT);
    }

    private static GridMapConfig onUserTable(TableShape shape, KeyFormat keyFormat) {
        return new GridMapConfig(
                "m",
                ValueFormat.JSON,
                "throughline",
                100,
                ReadFrom.PRIMARY,
                0,
                InitialLoad.NONE,
                keyFormat,
                null,
                WholeMapCalls.MEMORY,
                EntryTtl.MEMORY,
                new UserTableConfig("t", null, "shard-1", true, false, false, null, Map.of(), shape, false),
                OutsideWrites.AFTER_TTL,
                Duration.ZERO,
                Semantics.CACHE);
    }

    private static GridMapConfig plain(String name, KeyFormat keys, ValueFormat values, @Nullable MapPattern pattern) {
        return new GridMapConfig(
                name,
                values,
                "m",
                100,
                ReadFrom.PRIMARY,
                0,
                InitialLoad.NONE,
                keys,
                pattern,
                WholeMapCalls.STORED,
                EntryTtl.ROW,
                null,
                OutsideWrites.AFTER_TTL,
                Duration.ZERO,
                Semantics.PLAIN);
    }

    private static GridMapConfig expiring(String name, ValueFormat format, @Nullable MapPattern pattern) {
        return new GridMapConfig(
                name,
                format,
                "m",
                100,
                ReadFrom.PRIMARY,
                0,
                InitialLoad.NONE,
                KeyFormat.TEXT,
                pattern,
                WholeMapCalls.MEMORY,
                EntryTtl.ROW,
                null,
                OutsideWrites.AFTER_TTL,
                Duration.ZERO,
                Semantics.CACHE);
    }

    private void describe(KeyFormat keyFormat, ValueFormat valueFormat, ObjectNode all) throws IOException {
        ObjectNode statements = all.putObject(lowerCase(keyFormat) + " keys, " + lowerCase(valueFormat) + " values");
        describe(
                new GridMapConfig(
                        "m",
                        valueFormat,
                        "m",
                        100,
                        ReadFrom.PRIMARY,
                        0,
                        InitialLoad.NONE,
                        keyFormat,
                        null,
                        WholeMapCalls.MEMORY,
                        EntryTtl.MEMORY,
                        null,
                        OutsideWrites.AFTER_TTL,
                        Duration.ZERO,
                        Semantics.CACHE),
                statements);
    }

    private void describe(GridMapConfig map, ObjectNode statements) throws IOException {
        describe(map, "[1]", statements);
    }

    private void describe(GridMapConfig map, String written, ObjectNode statements) throws IOException {
        Table table = Tables.of(map);
        RowAddress row = RowAddress.of(Verb.PUT, table, key(table, 5), 7, "shard-1");
        ColumnValue value = row.check(value(table, written));
        ColumnValue expected = row.checkExpected(value(table, "[0]"));
        List<Key> keys = List.of(row.key());

        RowAddress other = RowAddress.of(Verb.PUT, table, key(table, 6), 9, "shard-1");
        for (Kind kind : List.of(Kind.PUT, Kind.REMOVE, Kind.PUT_IF_ABSENT, Kind.REPLACE)) {
            DirectWrite write = new DirectWrite(
                    kind,
                    row,
                    kind == Kind.REMOVE ? null : value,
                    kind == Kind.REPLACE ? expected : null,
                    42,
                    kind == Kind.PUT || kind == Kind.PUT_IF_ABSENT ? 60_000 : 0);
            DirectCopy sealed = new DirectCopy(write, DEADLINE, true, 1000);
            if (kind.conditional()) {
                add(statements, lowerCase(kind), table.directWrites().write(List.of(sealed), MAX_SKEW));
            } else {
                DirectWrite second = new DirectWrite(
                        kind, other, kind == Kind.REMOVE ? null : other.check(value(table, written)), null, 44);
                List<DirectCopy> batch = List.of(sealed, new DirectCopy(second, DEADLINE + 1, false, Long.MAX_VALUE));
                add(statements, "batch_" + lowerCase(kind), table.directWrites().write(batch, MAX_SKEW));
            }
        }
        add(statements, "read", table.reads().values(keys));
        add(statements, "read_on_standby", table.reads().valuesOnStandby(keys, "900"));
        if (map.isPlain()) {
            add(statements, "hold", PartitionChecks.hold(List.of(row)));
            add(statements, "batch_hold", PartitionChecks.hold(List.of(row, other)));
            add(
                    statements,
                    "checked_read",
                    PartitionChecks.requiring(table, List.of(7), table.reads().values(keys)));
            add(
                    statements,
                    "checked_read_on_standby",
                    PartitionChecks.requiring(table, List.of(7), table.reads().valuesOnStandby(keys, "900")));
        }
        add(statements, "locker", table.locks().locker(row.key()));
        if (map.isPlain() && map.hasSerializedKeys()) {
            RowAddress ofLongKey =
                    RowAddress.of(Verb.PUT, table, table.keyType().parse("k".repeat(2037)), 7, "shard-1");
            DirectWrite put = new DirectWrite(Kind.PUT, ofLongKey, value, null, 42, 0);
            add(
                    statements,
                    "long_key",
                    table.directWrites().write(List.of(new DirectCopy(put, DEADLINE, true, 1000)), MAX_SKEW));
        }
    }

    private static Object key(Table table, int digit) {
        if (table.keyType() instanceof CompositeKeys) {
            return CompositeKey.of(
                    digit, digit, digit, "" + digit, new UUID(0, digit), "infinity", "infinity", "infinity");
        }
        // These digits are a key of every other type.
        return table.keyType().parse("0".repeat(31) + digit);
    }

    private static Object value(Table table, String text) throws IOException {
        return table.valueType().isSerialized()
                ? table.valueType().parse(text)
                : table.valueType().fromBytes(text.getBytes(UTF_8));
    }

    private void add(ObjectNode statements, String name, Sql sql) {
        ObjectNode statement = statements.putObject(name).put("sql", sql.text().replaceAll("\\s+", " "));
        ArrayNode parameters = statement.putArray("parameters");
        sql.parameters().forEach(parameters::addPOJO);
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
