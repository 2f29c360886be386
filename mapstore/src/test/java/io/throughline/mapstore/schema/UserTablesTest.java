package io.throughline.mapstore.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.migration.SchemaMigration;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables that no map can be on. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UserTablesTest {

    private GridDatabase database;

    @BeforeAll
    void create(GridDatabase database) {
        this.database = database;
        Shop.create(database, """
                CREATE COLLATION blind (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
                CREATE TABLE good (id bigint PRIMARY KEY, plain text, padded char(3) UNIQUE, amount numeric UNIQUE,
                    blind text COLLATE blind UNIQUE, partial text, later text UNIQUE DEFERRABLE, list integer[] UNIQUE, other uuid UNIQUE);
                CREATE UNIQUE INDEX ON good (partial) WHERE partial <> '';
                CREATE EXTENSION citext;
                CREATE TABLE mails (address citext PRIMARY KEY);
                CREATE TABLE "Capitals" (id integer PRIMARY KEY);
                CREATE TABLE whole (id integer PRIMARY KEY) PARTITION BY RANGE (id);
                CREATE TABLE part PARTITION OF whole DEFAULT;
                CREATE TABLE keyless (id integer);
                CREATE TABLE links (a integer, b integer, c integer, d text, span interval UNIQUE, UNIQUE (a, b) INCLUDE (c),
                    UNIQUE (a, c) DEFERRABLE);
                CREATE UNIQUE INDEX ON links (a, c);
                CREATE UNIQUE INDEX ON links (b, c) WHERE a > 0;
                CREATE UNIQUE INDEX ON links (c, d, abs(a));
                CREATE UNIQUE INDEX ON links (a, d COLLATE "POSIX");
                CREATE TABLE twins (a integer, b integer, c integer,
                    UNIQUE (a, b) INCLUDE (c), UNIQUE (b, a) DEFERRABLE);
                CREATE TABLE apart (LIKE twins, UNIQUE (a, b), UNIQUE (a, c) INCLUDE (b) DEFERRABLE);
                CREATE TABLE pairs (a integer, b integer, PRIMARY KEY (a, b));
                CREATE TABLE deferred (a integer, b integer, PRIMARY KEY (a, b) DEFERRABLE);
                CREATE TABLE unfinished (a integer NOT NULL, b integer NOT NULL) PARTITION BY RANGE (a);
                CREATE TABLE without_index PARTITION OF unfinished DEFAULT;
                ALTER TABLE ONLY unfinished ADD PRIMARY KEY (a, b);
                CREATE TABLE priced (a integer, b numeric, PRIMARY KEY (a, b));
                CREATE TABLE guarded (id integer PRIMARY KEY);
                ALTER TABLE guarded ENABLE ROW LEVEL SECURITY;
                CREATE UNLOGGED TABLE fleeting (id integer PRIMARY KEY);
                CREATE TABLE parent (id integer PRIMARY KEY);
                CREATE TABLE child () INHERITS (parent);
                CREATE TABLE ruled (id integer PRIMARY KEY);
                CREATE RULE nothing AS ON DELETE TO ruled DO INSTEAD NOTHING;
                CREATE VIEW seen AS SELECT 1 AS id""").execute("""
                        CREATE SCHEMA closed; CREATE TABLE closed.secrets (id integer PRIMARY KEY, number serial);
                        CREATE TABLE shop.readable (id integer PRIMARY KEY); GRANT SELECT ON shop.readable TO throughline""");
    }

    private GridMapConfig lookUp(String settings) {
        return UserTables.lookUp(database.config(
                        database.yaml() + "  m: {value-format: json, shard: shard-2, " + settings + "}\n"))
                .map("m")
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            table: shop.nothing                           | has no table shop.nothing. Correct the name
            table: good                                   | Did you mean shop.good?
            table: shop.capitals                          | Did you mean shop."Capitals"?
            table: a.b.c                                  | a.b.c is no table's name
            table: shop.good, key-column: ID              | has no column 'ID'. Its columns are id, plain
            table: shop.good, columns: {x: {omit: true}}  | has no column 'x'
            table: shop.good, columns: {plain: {field: id}} | two columns the field 'id'
            table: shop.good, key-column: plain           | CREATE UNIQUE INDEX ON "shop"."good" ("plain")
            table: shop.good, key-column: partial         | without a unique index
            table: shop.good, key-column: later           | without a unique index
            table: shop.links                             | with key-column: [a, b]
            table: shop.links, key-column: [b, a]         | in another order. Write key-column: [a, b]
            table: shop.links, key-column: [a, b, c]      | CREATE UNIQUE INDEX ON "shop"."links" ("a", "b", "c")
            table: shop.links, key-column: [a, c]         | Drop any deferrable one
            table: shop.twins, key-column: [a, b]         | Drop any deferrable one
            table: shop.links, key-column: [b, c]         | without a unique index
            table: shop.links, key-column: [c, d]         | without a unique index
            table: shop.links, key-column: [a, d]         | the columns' collations
            table: shop.links, key-column: [a, x]         | has no column 'x'
            table: shop.links, key-column: [a, a]         | has a name twice
            table: shop.links, key-column: []             | is empty
            table: shop.links, key-column: span           | no spelling for keys of other types
            table: shop.priced                            | could be one row. No unique index of the table can serve
            table: shop.good, key-column: amount          | of type numeric. A key must be
            table: shop.good, key-column: list            | of type integer[]. A key must be
            table: shop.good, key-column: blind           | nondeterministic collation
            table: shop.mails                             | citext. A key must be
            table: shop.keyless                           | has no primary key
            table: shop.deferred                          | has a deferrable primary key
            table: shop.unfinished                        | lacks its index on a partition
            table: shop.priced                            | 'b' of type numeric. A key must be
            table: shop.pairs, key-column: a              | without a unique index
            table: shop.guarded                           | has row-level security
            table: shop.fleeting                          | SET LOGGED
            table: shop.parent                            | has child tables
            table: shop.ruled                             | has rules
            table: shop.seen, key-column: id, read-from: standby | Set read-from: primary
            table: shop.seen, key-column: id, initial-load: all  | Remove initial-load
            table: shop.seen, key-column: id, outside-writes: seen-at-once | Remove outside-writes
            table: shop.good, keep-for: 1h, outside-writes: after-ttl | needs outside-writes: seen-at-once
            table: shop.good, keep-for: 1h, outside-writes: seen-at-once, read-from: standby | needs read-from: primary
            table: shop.good, keep-for: 1h, outside-writes: seen-at-once, refresh-ahead: 0.8 | makes refresh-ahead needless
            table: shop.readable                          | GRANT INSERT, UPDATE, DELETE ON "shop"."readable" TO throughline;
            table: closed.secrets                         | GRANT USAGE ON SCHEMA closed TO throughline; GRANT SELECT, INSERT
            table: closed.secrets                         | GRANT USAGE ON SEQUENCE closed.secrets_number_seq TO throughline
            table: shop.good, key-column: 'a,b'           | or a list such as [user_id, channel]
            table: shop.good, key-format: long            | the key column's type decides it
            table: shop.good, schema: x                   | write the schema there
            table: shop.good, entry-ttl: row              | remove it from this map
            table: shop.good, initial-load: recent        | use all or none
            table: shop.good, type-name: x                | applies only to value-format: columns
            read-only: true                               | applies only to a map that names a table
            """)
    void is_refused_with_the_cause(String settings, String cause) {
        assertThatThrownBy(() -> lookUp(settings)).hasMessageContainingAll("maps.m", cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            table: SHOP.Good                       | "shop"."good"     | LONG
            table: shop.good, key-column: other    | "shop"."good"     | UUID
            table: shop.good, key-column: padded   | "shop"."good"     | TEXT
            table: shop.good, key-column: [id]     | "shop"."good"     | LONG
            table: shop.links, key-column: [a, b]  | "shop"."links"    | TEXT
            table: shop.apart, key-column: [a, b]  | "shop"."apart"    | TEXT
            table: shop.pairs                      | "shop"."pairs"    | TEXT
            table: shop.Capitals                   | "shop"."Capitals" | INTEGER
            table: 'shop."Capitals"'               | "shop"."Capitals" | INTEGER
            table: shop.readable, read-only: true  | "shop"."readable" | INTEGER
            """)
    void is_found(String settings, String table, KeyFormat keys) {
        assertThat(lookUp(settings))
                .extracting(GridMapConfig::table, GridMapConfig::keyFormat)
                .containsExactly(table, keys);
    }

    @Test
    void a_dry_run_changes_nothing_and_prints_what_is_missing() {
        GridConfig config = database.config(
                database.yaml() + Shop.map("readable") + "  codes: {value-format: text, entry-ttl: row}\n");
        String schemas = "SELECT count(*) FROM pg_namespace WHERE nspname IN ('throughline', 'kv', 'codes')";

        String script = SchemaMigration.dryRun(config, Objects.requireNonNull(config.migration()));

        assertThat(database.sum(schemas)).isZero();
        assertThat(script)
                .contains(
                        "-- On shard-1",
                        "-- On shard-2",
                        "CREATE SCHEMA \"kv\";",
                        "\"throughline\".row_guard",
                        "expires_at",
                        "GRANT INSERT, UPDATE, DELETE ON \"shop\".\"readable\"")
                .doesNotContain("${");
        SchemaMigration.migrate(config);
        assertThat(SchemaMigration.dryRun(config, Objects.requireNonNull(config.migration())))
                .doesNotContain("CREATE SCHEMA", "CREATE TABLE");
    }

    @Test
    void two_maps_cannot_share_a_table() {
        GridConfig config = database.config(
                database.yaml() + Shop.map("good") + Shop.map("good").replaceFirst("good", "twin"));

        assertThatThrownBy(() -> UserTables.lookUp(config))
                .hasMessageContainingAll("maps.twin", "is the table of maps.good too");
        GridConfig nested =
                database.config(database.yaml() + Shop.map("whole", "outside-writes: seen-at-once") + Shop.map("part"));
        assertThatThrownBy(() -> UserTables.lookUp(nested))
                .hasMessageContainingAll("maps.part", "a partition of the table of maps.whole");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", shard: all"})
    void a_table_is_not_spread_over_shards(String shard) {
        assertThatThrownBy(() ->
                        database.config(database.yaml() + "  m: {value-format: json, table: shop.good" + shard + "}\n"))
                .hasMessageContainingAll("maps.m.shard", "one of shard-1, shard-2", "cannot be spread over shards");
    }
}
