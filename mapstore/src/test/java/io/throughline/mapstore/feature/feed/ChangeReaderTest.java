package io.throughline.mapstore.feature.feed;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.OneServerGrid;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.schema.UserTables;
import io.throughline.mapstore.table.TableCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The triggers and the table of notes, without a member that reads them. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class ChangeReaderTest {

    private static final String NOTES = "SELECT count(*) FROM throughline.change";
    private static final String TRIGGERS = "SELECT tgname FROM pg_trigger WHERE tgrelid = 'shop.items'::regclass";
    private static final UUID MEMBER = new UUID(0, 1);

    @Test
    void from_the_first_migration_to_the_removal_of_the_triggers(GridDatabase database) throws SQLException {
        Shop shop = Shop.create(
                database,
                "CREATE TABLE items (\"it's id\" integer PRIMARY KEY, count integer, code text UNIQUE); INSERT INTO items VALUES (1, 0)");
        GridConfig config = database.config(database.yaml() + Shop.map("items", "outside-writes: seen-at-once"));
        MigrationConfig owner = Objects.requireNonNull(config.migration());
        String grants =
                "GRANT USAGE ON SCHEMA shop TO throughline_owner; GRANT TRIGGER ON shop.items TO throughline_owner;";
        String update = "UPDATE shop.items SET count = count + 1";

        assertThat(SchemaMigration.dryRun(config, owner))
                .contains("CREATE OR REPLACE TRIGGER", grants)
                .doesNotContain("${");
        assertThatThrownBy(() -> SchemaMigration.migrate(config, owner)).hasMessageContainingAll("maps.items", grants);
        assertThat(shop.query(TRIGGERS)).isEmpty();
        shop.execute(grants);
        SchemaMigration.migrate(config);

        GridMapConfig items = UserTables.lookUp(config).map("items").orElseThrow();
        GridMapConfig byCode = UserTables.lookUp(
                        database.config(database.yaml() + Shop.map("items", "key-column: code")))
                .map("items")
                .orElseThrow();

        try (ChangeReader reader = new ChangeReader(database.connect(Shop.SHARD))) {
            TableCatalog catalog = TableCatalog.read(reader.connection(), items);
            SchemaMigration.migrate(config);
            assertThat(TableCatalog.read(reader.connection(), items))
                    .as("after a second migration")
                    .isEqualTo(catalog);

            assertThat(catalog.watched()).isTrue();
            assertThat(TableCatalog.read(reader.connection(), byCode).watched())
                    .as("for another key column")
                    .isFalse();

            try (Connection unnoted = shop.begin(update)) {
                assertThat(reader.start()).isFalse();
                unnoted.commit();
            }
            assertThat(shop.query(NOTES)).as("while nobody reads the feed").containsExactly("0");
            assertThat(reader.start()).isTrue();

            // The members' role stands for a writer that cannot insert notes itself.
            shop.execute("SET ROLE throughline; BEGIN ISOLATION LEVEL SERIALIZABLE; " + update + "; COMMIT");
            assertThat(reader.mayHaveChanges()).isTrue();
            assertThat(reader.poll(MEMBER).changes())
                    .containsExactly(new ChangeReader.Change("\"shop\".\"items\"", null, "1"));
            assertThat(reader.poll(MEMBER).changes()).isEmpty();

            shop.execute("ALTER TABLE shop.items RENAME \"it's id\" TO id; " + update);
            assertThat(reader.poll(MEMBER).changes())
                    .containsExactly(new ChangeReader.Change("\"shop\".\"items\"", null, null));

            reader.purge(Duration.ofHours(1));
            reader.purge(Duration.ofHours(1));
            assertThat(shop.query(NOTES)).containsExactly("2");
            // A transaction of another test on this server can hold the purge back.
            await().until(() -> {
                reader.poll(MEMBER);
                reader.purge(Duration.ZERO);
                return shop.query(NOTES).equals(List.of("0"));
            });

            await().until(() -> {
                shop.execute("SELECT setval('throughline.change_read_at', 1)");
                return !reader.poll(MEMBER).complete();
            });
            assertThat(reader.isStarted())
                    .as("after a time in which triggers may have noted nothing")
                    .isFalse();
        }

        shop.execute("DROP TABLE throughline.change; " + update);
        SchemaMigration.removeTriggers(config, owner);
        assertThat(shop.query(TRIGGERS)).isEmpty();
    }

    @Test
    void an_altered_type_changes_the_fingerprint_however_deep_it_lies(GridDatabase database) throws SQLException {
        List<String> enums = List.of("plain", "in_key", "in_array", "in_record", "in_range", "unused");
        Shop shop = Shop.create(database, "CREATE TABLE items ()");
        enums.forEach(name -> shop.execute("CREATE TYPE shop." + name + " AS ENUM ('old')"));
        shop.execute("""
                CREATE DOMAIN shop.way AS shop.in_key;
                CREATE DOMAIN shop.known_way AS shop.way NOT NULL;
                CREATE DOMAIN shop.ways AS shop.in_array[];
                CREATE TYPE shop.step AS (way shop.in_record);
                CREATE TYPE shop.span AS RANGE (subtype = shop.in_range);
                ALTER TABLE shop.items ADD id shop.known_way PRIMARY KEY,
                    ADD way shop.plain, ADD ways shop.ways, ADD step shop.step, ADD span shop.span;
                GRANT USAGE ON SCHEMA shop TO throughline_owner;
                GRANT TRIGGER ON shop.items TO throughline_owner""");
        GridConfig config = database.config(database.yaml() + Shop.map("items", "outside-writes: seen-at-once"));
        SchemaMigration.migrate(config);
        GridMapConfig items = UserTables.lookUp(config).map("items").orElseThrow();

        List<String> changes = new ArrayList<>(List.of(
                "step ADD ATTRIBUTE size int", "step RENAME ATTRIBUTE size TO length", "step DROP ATTRIBUTE length"));
        enums.forEach(name -> changes.add(name + " RENAME VALUE 'old' TO 'new'"));
        List<String> unnoticed = new ArrayList<>();
        try (Connection connection = database.connect(Shop.SHARD)) {
            for (String change : changes) {
                TableCatalog before = TableCatalog.read(connection, items);
                shop.execute("ALTER TYPE shop." + change);
                if (TableCatalog.read(connection, items).equals(before)) {
                    unnoticed.add(change);
                }
            }
        }
        assertThat(unnoticed).containsExactly("unused RENAME VALUE 'old' TO 'new'");
    }

    @Test
    void a_partition_whose_detaching_has_begun_changes_the_fingerprint(GridDatabase database) throws SQLException {
        Shop shop = Shop.create(database, """
                CREATE TABLE items (id integer PRIMARY KEY, count integer) PARTITION BY LIST (id);
                CREATE TABLE first_items PARTITION OF items FOR VALUES IN (1);
                GRANT USAGE ON SCHEMA shop TO throughline_owner;
                GRANT TRIGGER ON items, first_items TO throughline_owner""");
        GridConfig config = database.config(database.yaml() + Shop.map("items", "outside-writes: seen-at-once"));
        SchemaMigration.migrate(config);
        GridMapConfig items = UserTables.lookUp(config).map("items").orElseThrow();

        try (Connection connection = database.connect(Shop.SHARD);
                Statement statement = connection.createStatement();
                Connection reading = shop.begin("SELECT FROM shop.items")) {
            TableCatalog attached = TableCatalog.read(connection, items);

            // The first step hides the partition's rows. The second one waits for the open transaction, and gives up.
            statement.execute("SET lock_timeout = '100ms'");
            assertThatThrownBy(() ->
                            statement.execute("ALTER TABLE shop.items DETACH PARTITION shop.first_items CONCURRENTLY"))
                    .hasMessageContaining("lock timeout");

            assertThat(TableCatalog.read(connection, items).fingerprint()).isNotEqualTo(attached.fingerprint());
            reading.commit();
        }
    }

    @Test
    void a_transaction_that_was_prepared_before_the_reader_connected_delays_its_start()
            throws SQLException, IOException {
        try (HandMadeServer server = HandMadeServer.start("max_prepared_transactions = 1");
                OneServerGrid grid = new OneServerGrid(server, "durability: single\n")) {
            String watched = Files.readString(grid.settings()).replace("kv: {", "kv: {outside-writes: seen-at-once, ");
            SchemaMigration.migrate(new GridConfigReader().read(Files.writeString(grid.settings(), watched)));
            grid.execute("BEGIN", "PREPARE TRANSACTION 'early'");

            try (ChangeReader reader = new ChangeReader(server.connect(grid.database()))) {
                assertThat(reader.start()).isFalse();
                grid.execute("COMMIT PREPARED 'early'");
                assertThat(reader.start()).isTrue();
            }
        }
    }
}
