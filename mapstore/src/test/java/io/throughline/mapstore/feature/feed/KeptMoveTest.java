package io.throughline.mapstore.feature.feed;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.feature.feed.KeptEntryWaits.awaitKept;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.QueryCache;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import io.throughline.mapstore.internal.NearCacheRules;
import io.throughline.mapstore.table.ChangeNotes;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Kept entries whose partitions move between shards. The sampler would mend a missed change too, so it must find none. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("soak")
class KeptMoveTest {

    private GridDatabase database;
    private EmbeddedGrid grid;
    private Throughline member;
    private IMap<String, String> words;

    @BeforeAll
    void start(GridDatabase given) throws SQLException {
        database = given;
        grid = EmbeddedGrid.start(
                database,
                1,
                yaml -> "partitions: 23\n" + yaml
                        + "  words: {value-format: text, outside-writes: seen-at-once, keep-for: 1h}\n"
                        + "  plain: {value-format: text, outside-writes: seen-at-once, semantics: plain}\n");
        member = Throughline.of(grid.member(0)).orElseThrow();
        words = grid.member(0).getMap("words");
        words.set("first", "old");
        StepwiseMove.enable(database, member.config());
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @AfterEach
    void the_sampler_has_found_nothing() {
        assertThat(member.changeFeeds()).allMatch(feed -> feed.mismatches() == 0);
    }

    @Test
    void a_change_on_the_receiver_reaches_a_near_cache_and_the_entry_is_kept_again() throws Exception {
        String key = keptOn("shard-2");
        HazelcastInstance client = grid.newClient(config ->
                config.addNearCacheConfig(new NearCacheConfig("words")).addLabel(NearCacheRules.label("words")));
        try {
            IMap<String, String> near = client.getMap("words");
            assertThat(near.get(key)).isEqualTo("old");
            move(key, "shard-2", "shard-1");
            database.execute("shard-1", update(key));

            await().until(() -> near.get(key), "new"::equals);
            awaitKept(words, key);
        } finally {
            client.shutdown();
        }
    }

    @Test
    void a_partition_that_leaves_and_returns_between_two_polls_loses_its_entries() throws Exception {
        String key = keptOn("shard-1");
        try (Connection first = holdPolls("shard-1");
                Connection second = holdPolls("shard-2")) {
            move(key, "shard-1", "shard-2");
            // A note would wait for the lock, and no feed that vouches for the entry would read it.
            database.execute("shard-2", ChangeNotes.OF_MEMBER + ";" + update(key));
            move(key, "shard-2", "shard-1");
            first.rollback();
            second.rollback();
        }

        await().until(() -> words.get(key), "new"::equals);
    }

    @Test
    void the_sources_feed_does_not_vouch_for_a_partition_that_has_left() throws Exception {
        String key = keptOn("shard-1");
        try (Connection receiver = holdPolls("shard-2")) {
            move(key, "shard-1", "shard-2");
            database.execute("shard-2", ChangeNotes.OF_MEMBER + ";" + update(key));

            await().until(() -> words.get(key), "new"::equals);
            receiver.rollback();
        }
        move(key, "shard-2", "shard-1");
    }

    @Test
    void a_query_cache_learns_of_a_change_that_neither_feed_has_read() throws Exception {
        IMap<String, String> plain = grid.member(0).getMap("plain");
        String key = keptOn("shard-1");
        plain.set(key, "old");
        QueryCache<String, String> cache = plain.getQueryCache("all", Predicates.alwaysTrue(), true);
        try (Connection receiver = holdPolls("shard-2")) {
            move(key, "shard-1", "shard-2");
            database.execute("shard-2", ChangeNotes.OF_MEMBER + "; UPDATE plain.entries SET value = 'new'");
            receiver.rollback();
        }
        try {
            await().until(() -> "new".equals(cache.get(key)));
            database.execute("shard-2", "DELETE FROM plain.entries");
            await().until(cache::isEmpty);
        } finally {
            move(key, "shard-2", "shard-1");
        }
    }

    private String keptOn(String shard) {
        String key = grid.keyOn(grid.member(0), shard);
        words.set(key, "old");
        awaitKept(words, key);
        return key;
    }

    private static String update(String key) {
        return "UPDATE words.entries SET value = 'new' WHERE key = '" + key + "'";
    }

    private void move(String key, String source, String receiver) throws Exception {
        int partition = grid.member(0).getPartitionService().getPartition(key).getPartitionId();
        new StepwiseMove(database, List.of(partition), source, receiver)
                .decide()
                .publish();
    }

    private Connection holdPolls(String shard) throws SQLException {
        Connection connection = database.connect(shard);
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("LOCK throughline.change");
        }
        return connection;
    }
}
