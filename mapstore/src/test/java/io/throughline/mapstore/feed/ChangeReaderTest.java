package io.throughline.mapstore.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.schema.SchemaMigration;
import io.throughline.mapstore.schema.UserTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The triggers and the table of notes, on a shard without members. */
@ExtendWith(SharedShards.class)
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
        assertThatThrownBy(() -> SchemaMigration.migrate(config)).hasMessageContainingAll("maps.items", grants);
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
            await().atMost(Duration.ofMinutes(2)).until(() -> {
                reader.poll(MEMBER);
                reader.purge(Duration.ZERO);
                return shop.query(NOTES).equals(List.of("0"));
            });

            await().atMost(Duration.ofMinutes(2)).until(() -> {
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
}
