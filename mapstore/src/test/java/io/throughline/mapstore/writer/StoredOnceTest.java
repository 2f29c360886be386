package io.throughline.mapstore.writer;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static io.throughline.mapstore.fixture.Shop.SHARD;
import static io.throughline.mapstore.fixture.Shop.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.Node;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.FaultProxy;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** A batch commits, and its answer is lost. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class StoredOnceTest {

    private static final String TABLES = """
            CREATE TABLE items (id text PRIMARY KEY, name text CHECK (name <> 'forbidden'), stores integer DEFAULT 0);
            CREATE FUNCTION count_stores() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                NEW.stores := coalesce(OLD.stores, 0) + 1;
                RETURN CASE WHEN NEW.name <> 'skipped' THEN NEW END;
            END $$;
            CREATE TRIGGER counts BEFORE INSERT OR UPDATE ON items FOR EACH ROW EXECUTE FUNCTION count_stores()""";

    private static final String SETTINGS = """
              decided: {value-format: text, outside-writes: seen-at-once}
              kv: {value-format: text}
            members: 1
            connections: {socket-timeout: 50s}
            write: {timeout: 3m}
            read: {timeout: 3m}
            """;

    private GridDatabase database;
    private Shop shop;
    private FaultProxy proxy;
    private EmbeddedGrid grid;
    private IMap<String, HazelcastJsonValue> items;

    @BeforeAll
    void start(GridDatabase gridDatabase) throws IOException {
        database = gridDatabase;
        shop = Shop.create(database, TABLES);
        proxy = FaultProxy.to(() -> {
            Node primary = database.shards().shard(SHARD).primary();
            return new InetSocketAddress(primary.host(), primary.port());
        });
        Map<String, List<String>> hosts = new TreeMap<>(database.hosts());
        hosts.put(SHARD, List.of(proxy.address()));
        grid = EmbeddedGrid.start(database, 1, yaml -> database.yaml(hosts) + "maps:\n" + Shop.map("items") + SETTINGS);
        items = grid.member(0).getMap("items");
    }

    @AfterAll
    void stop() throws IOException {
        grid.close();
        proxy.close();
    }

    @Test
    void a_put_succeeds_and_leaves_a_later_write_alone() throws Exception {
        String key = key("put");

        resultOf(withoutAnswer(
                "still-open", () -> grid.kv().put(key, "still-open"), () -> overwrite("kv", key, "paid")));

        assertThat(row("kv", key)).containsExactly("paid");
        assertThat(grid.kv().get(key)).isEqualTo("paid");
    }

    @Test
    void a_delete_tells_whether_there_was_an_entry_and_leaves_a_later_write_alone() throws Exception {
        String key = key("deleted");
        Runnable insert = () -> shop.execute(
                "INSERT INTO kv.entries (key, partition, value, written_at) VALUES ('%s', %d, 'later', now())"
                        .formatted(
                                key,
                                grid.member(0)
                                        .getPartitionService()
                                        .getPartition(key)
                                        .getPartitionId()));

        for (boolean hadEntry : List.of(false, true)) {
            assertThat(resultOf(withoutAnswer(
                            key,
                            () -> grid.kv()
                                    .deleteAsync(key)
                                    .toCompletableFuture()
                                    .join(),
                            insert)))
                    .isEqualTo(hadEntry);
            assertThat(row("kv", key)).containsExactly("later");
        }
    }

    @Test
    void a_put_is_found_on_the_promoted_standby() throws Exception {
        String key = key("failover");
        LocalShards shards = database.shards();

        resultOf(withoutAnswer("before-the-failover", () -> grid.kv().put(key, "before-the-failover"), () -> {
            overwrite("kv", key, "paid");
            proxy.refuseNew(true);
            shards.kill(shards.shard(SHARD).primary());
            shards.promote(shards.shard(SHARD));
            proxy.refuseNew(false);
        }));

        assertThat(row("kv", key)).containsExactly("paid");
    }

    @Test
    void a_conditional_write_that_applied_is_acknowledged() throws Exception {
        String key = key("applied");
        IMap<String, String> decided = grid.member(0).getMap("decided");
        decided.set(key, "old");

        assertThat(resultOf(withoutAnswer(
                        "replacement",
                        () -> decided.replace(key, "old", "replacement"),
                        () -> overwrite("decided", key, "old"))))
                .isTrue();

        assertThat(row("decided", key)).containsExactly("old");
    }

    @Test
    void a_conditional_write_that_did_not_apply_is_not_acknowledged() throws Exception {
        String key = key("not-applied");
        IMap<String, String> decided = grid.member(0).getMap("decided");
        decided.set(key, "old");
        // The row changes while the batch is on its way, so the replace meets the change only there, whatever memory
        // held.
        FaultProxy.Delay batch = proxy.delay("too-late");
        Thread.ofPlatform().start(() -> {
            try (batch) {
                await().untilTrue(batch.met());
                overwrite("decided", key, "unseen");
            }
        });

        assertThat(resultOf(withoutAnswer("too-late", () -> decided.replace(key, "old", "too-late"), () -> {})))
                .isFalse();

        assertThat(row("decided", key)).containsExactly("unseen");
    }

    @Test
    void a_put_on_a_users_table_fires_its_trigger_once() throws Exception {
        items.set("counted", json("{'name':'first'}"));

        resultOf(withoutAnswer("second-name", () -> items.put("counted", json("{'name':'second-name'}")), () -> {}));

        assertThat(items.get("counted")).hasToString("{\"id\":\"counted\",\"name\":\"second-name\",\"stores\":2}");
    }

    @Test
    void a_put_that_a_trigger_has_skipped_is_not_acknowledged() throws Exception {
        items.set("kept", json("{'name':'first'}"));

        assertThatThrownBy(
                        withoutAnswer("skipped", () -> items.put("kept", json("{'name':'skipped'}")), () -> {})::join)
                .hasMessageContaining("[UNKNOWN");
    }

    @Test
    void a_put_that_was_refused_inside_a_committed_batch_is_refused() throws Exception {
        items.set("checked", json("{'name':'first'}"));

        assertThatThrownBy(withoutAnswer(
                        "write_each", () -> items.put("checked", json("{'name':'forbidden'}")), () -> {})::join)
                .hasMessageContaining("[REFUSED DATABASE_REFUSED]");
    }

    @Test
    void a_lookup_that_meets_a_locked_table_holds_up_no_other_map() throws Exception {
        CompletableFuture<Runnable> cut = proxy.loseAnswerTo("then-locked");
        CompletableFuture<Void> put =
                items.setAsync("locked", json("{'name':'then-locked'}")).toCompletableFuture();
        Runnable breakConnection = resultOf(cut);

        Connection holder = shop.begin("LOCK TABLE shop.items");
        try (holder) {
            breakConnection.run();

            resultOf(grid.kv().setAsync(key("beside"), "value").toCompletableFuture());
            assertThatThrownBy(() -> resultOf(put)).hasMessageContainingAll("[UNKNOWN", "its answer was lost");
        }
    }

    @Test
    void the_list_of_batches_is_purged() {
        grid.kv().set(key("purged"), "value");

        await().until(() -> shop.query("SELECT number FROM throughline.committed_batch"), List::isEmpty);
    }

    /** Breaks the connection of the batch with these words, after it has committed and something else has happened. */
    private <T> CompletableFuture<T> withoutAnswer(String words, Supplier<T> call, Runnable meanwhile)
            throws Exception {
        CompletableFuture<Runnable> cut = proxy.loseAnswerTo(words);
        CompletableFuture<T> answer = CompletableFuture.supplyAsync(call, task -> new Thread(task).start());
        Runnable breakConnection = resultOf(cut);
        assertThat(answer).isNotDone();
        meanwhile.run();
        breakConnection.run();
        return answer;
    }

    private String key(String prefix) {
        return grid.keysOn(grid.member(0), SHARD, prefix, 1).get(0);
    }

    private void overwrite(String map, String key, String value) {
        assertThat(row(map, key)).hasSize(1).doesNotContain(value);
        shop.execute("UPDATE %s.entries SET value = '%s' WHERE key = '%s'".formatted(map, value, key));
    }

    private List<String> row(String map, String key) {
        return shop.query("SELECT value FROM %s.entries WHERE key = '%s'".formatted(map, key));
    }
}
