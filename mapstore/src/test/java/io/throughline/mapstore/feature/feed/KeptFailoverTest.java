package io.throughline.mapstore.feature.feed;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.feature.feed.KeptEntryWaits.TTL_MILLIS;
import static io.throughline.mapstore.feature.feed.KeptEntryWaits.awaitKept;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import io.throughline.localpostgres.LocalShards;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.migration.SchemaMigration;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A standby has the rows of its primary but not the notes of changes, so a failover can hide a change from the feed for good. */
@Tag("slow")
@ExtendWith(SharedShards.class)
class KeptFailoverTest {

    private static final int UPDATED = 1;
    private static final int DELETED = 2;

    @Test
    void a_change_whose_note_dies_with_the_primary_is_seen_within_the_time_to_live(GridDatabase database)
            throws Exception {
        Shop shop = Shop.create(database, """
                CREATE TABLE items (id integer PRIMARY KEY, name text);
                INSERT INTO items VALUES (1, 'old'), (2, 'old');
                GRANT USAGE ON SCHEMA shop TO throughline_owner;
                GRANT TRIGGER ON items TO throughline_owner""");
        String map = Shop.map("items", "outside-writes: seen-at-once, keep-for: 1h");
        LocalShards shards = database.shards();
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> "partitions: 23\n" + yaml + map)) {
            IMap<Integer, HazelcastJsonValue> items = grid.member(0).getMap("items");
            awaitKept(items, UPDATED);
            awaitKept(items, DELETED);

            Connection blocker = commitUnseen(
                    shop, "UPDATE shop.items SET name = 'new' WHERE id = 1; DELETE FROM shop.items WHERE id = 2");
            long bound = System.currentTimeMillis() + TTL_MILLIS;
            try (blocker) {
                shards.kill(shards.shard(Shop.SHARD).primary());
            }
            CompletableFuture<Void> failover =
                    CompletableFuture.runAsync(() -> shards.promote(shards.shard(Shop.SHARD)));
            try {
                await().until(() -> System.currentTimeMillis() > bound);
                // A get may fail while the shard has no primary. A stale answer ends the test at once.
                await().ignoreExceptionsInstanceOf(HazelcastException.class).until(() -> {
                    assertThat(items.get(UPDATED)).isEqualTo(Shop.json("{'id':1,'name':'new'}"));
                    return failover.isDone();
                });
            } finally {
                failover.join();
            }

            // Nobody has read the other entry since the failover, and the new lease must not bring it back.
            awaitKept(items, UPDATED);
            assertThat(items.get(DELETED)).isNull();

            shop.execute("DELETE FROM shop.items");
            await("the feed of the new primary").until(() -> items.get(UPDATED) == null);
            assertThat(Throughline.of(grid.member(0)).orElseThrow().changeFeeds())
                    .as("the sampler has had nothing to repair")
                    .isNotEmpty()
                    .allMatch(feed -> feed.mismatches() == 0);
        }
    }

    @Test
    void a_migration_repairs_the_unlogged_sequence_of_an_earlier_version_after_a_failover(GridDatabase database)
            throws SQLException {
        GridConfig config =
                database.config(database.yaml() + "  words: {value-format: text, outside-writes: seen-at-once}\n");
        SchemaMigration.migrate(config);
        database.execute(Shop.SHARD, "ALTER SEQUENCE throughline.change_read_at SET UNLOGGED");
        LocalShards shards = database.shards();
        shards.kill(shards.shard(Shop.SHARD).primary());
        shards.promote(shards.shard(Shop.SHARD));

        SchemaMigration.migrate(config);

        try (ChangeReader reader = new ChangeReader(database.connect(Shop.SHARD))) {
            assertThat(reader.start()).isTrue();
        }
    }

    /** Commits a change, and returns a connection whose lock keeps the feed from reading the change's note. */
    private static Connection commitUnseen(Shop shop, String change) throws Exception {
        FutureTask<Connection> blocker = new FutureTask<>(() -> shop.begin("LOCK throughline.change"));
        try (Connection writer = shop.begin(change)) {
            // The lock waits for the writer, and the feed's next poll waits behind the lock.
            new Thread(blocker, "blocker").start();
            await().until(() -> !shop.query("""
                    SELECT pid FROM pg_stat_activity
                    WHERE datname = current_database() AND application_name = 'throughline feed' AND wait_event_type = 'Lock'""").isEmpty());
            writer.commit();
        }
        return blocker.get();
    }
}
