package io.throughline.mapstore.store;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.core.HazelcastOverloadException;
import com.hazelcast.map.IMap;
import com.hazelcast.partition.PartitionService;
import com.hazelcast.query.Predicates;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.throughline.localpostgres.Node;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** On a grid whose queues are short: whatever is one call must go through all the same. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WriteThroughTest {

    private static final String SHORT_QUEUES = """
            write: {queue-limit: 10, batch-limit: 10}
            read: {queue-limit: 10, batch-limit: 10}
            """;

    @RegisterExtension
    static final OpenTelemetryExtension TRACES = OpenTelemetryExtension.create();

    private EmbeddedGrid grid;
    private GridDatabase database;

    @BeforeAll
    void start(GridDatabase gridDatabase) {
        database = gridDatabase;
        grid = EmbeddedGrid.start(database, 2, yaml -> yaml + SHORT_QUEUES);
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    private List<String> rows(String table, String key) {
        String sql = "SELECT value FROM " + table + " WHERE key = '" + key.replace("'", "''") + "'";
        return database.hosts().keySet().stream()
                .flatMap(shard -> database.query(shard, sql).stream())
                .toList();
    }

    @Test
    void a_put_is_a_row_on_exactly_one_shard_and_reads_back() {
        grid.kv().put("hello", "wörld");
        assertThat(grid.kv().get("hello")).isEqualTo("wörld");
        assertThat(rows("kv.entries", "hello")).containsExactly("wörld");
    }

    @Test
    void a_puts_trace_has_its_wait_and_its_commit_and_the_batch_links_to_it() {
        grid.kv().set("traced", "x");

        SpanData put = span("put kv");
        assertThat(TRACES.getSpans())
                .filteredOn(span -> span.getParentSpanId().equals(put.getSpanId()))
                .extracting(SpanData::getName)
                .containsExactlyInAnyOrder("queue", "commit");
        assertThat(span("batch").getLinks())
                .extracting(LinkData::getSpanContext)
                .containsExactly(put.getSpanContext());
        assertThat(span("commit").getLinks())
                .extracting(LinkData::getSpanContext)
                .containsExactly(span("batch").getSpanContext());
        assertThat(put.getStartEpochNanos()).isLessThan(put.getEndEpochNanos());
    }

    private static SpanData span(String name) {
        return TRACES.getSpans().stream()
                .filter(span -> span.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void every_format_comes_back_from_the_shard_as_it_was() {
        IMap<String, HazelcastJsonValue> documents = grid.member(0).getMap("documents");
        IMap<String, byte[]> blobs = grid.member(0).getMap("blobs");
        HazelcastJsonValue document = new HazelcastJsonValue("{ \"b\": 1,  \"a\": \"\\u0000\" }");
        documents.set("d", document);
        blobs.set("b", new byte[] {0, 1, -1});
        documents.evict("d");
        blobs.evict("b");
        assertThat(documents.get("d")).isEqualTo(document);
        assertThat(blobs.get("b")).containsExactly(0, 1, -1);
    }

    @Test
    void a_delete_takes_the_row_along() {
        grid.kv().set("gone", "x");
        grid.kv().delete("gone");
        assertThat(rows("kv.entries", "gone")).isEmpty();
        assertThat(grid.kv().get("gone")).isNull();
    }

    @Test
    void many_entries_of_several_maps_share_commits() {
        Map<String, String> entries = new HashMap<>();
        for (int i = 0; i < 500; i++) {
            entries.put("many-" + i, "value-" + i);
        }
        IMap<String, HazelcastJsonValue> documents = grid.member(1).getMap("documents");
        var other = documents.setAsync("many", new HazelcastJsonValue("1"));
        grid.kv().putAll(entries);
        other.toCompletableFuture()
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
        grid.kv().evictAll();
        assertThat(grid.kv().getAll(entries.keySet())).isEqualTo(entries);
        await().untilAsserted(() -> {
            // It finds what is in memory, and on a slow machine some have expired.
            grid.kv().removeAll(Predicates.like("__key", "many-%"));
            assertThat(grid.kv().getAll(entries.keySet())).isEmpty();
        });
    }

    /** That protects the members, and a putAll waits for its turn meanwhile. */
    @Test
    void a_flood_of_lone_puts_is_refused_at_once() throws Exception {
        List<String> flood = grid.keysOn(grid.member(0), "shard-1", "flood-", 40);
        Map<String, String> together = new HashMap<>();
        grid.keysOn(grid.member(0), "shard-1", "together-", 20).forEach(key -> together.put(key, "together"));
        List<Node> standbys = database.shards().shard("shard-1").standbys();
        standbys.forEach(database.shards()::pause); // so that no commit ends
        CompletableFuture<Void> putAll;
        try {
            List<CompletableFuture<Void>> puts = flood.stream()
                    .map(key -> grid.kv().setAsync(key, "flood").toCompletableFuture())
                    .toList();
            await().until(() -> puts.stream()
                            .filter(CompletableFuture::isCompletedExceptionally)
                            .count()
                    >= 20); // one batch is at the shard, and as many as another one wait
            assertThatThrownBy(puts.stream()
                            .filter(CompletableFuture::isCompletedExceptionally)
                            .findAny()
                            .orElseThrow()::join)
                    .hasCauseInstanceOf(HazelcastOverloadException.class);
            putAll = grid.kv().putAllAsync(together).toCompletableFuture();
        } finally {
            standbys.forEach(database.shards()::resume);
        }
        putAll.get();
        assertThat(grid.kv().getAll(together.keySet())).isEqualTo(together);
    }

    @Test
    void a_refused_value_leaves_memory_and_row_as_they_were() {
        grid.kv().set("kept", "first");
        assertThatThrownBy(() -> grid.kv().set("kept", "nul\0"))
                .hasMessageContaining("[REFUSED VALUE_TEXT_INVALID]")
                .hasMessageContaining("put of key 'kept' in map 'kv'")
                .hasMessageContaining("Nothing was stored");
        assertThat(grid.kv().get("kept")).isEqualTo("first");
        assertThat(rows("kv.entries", "kept")).containsExactly("first");
    }

    /** A foreign key keeps the row that is to go. The other one is written by then, and memory must not hide that. */
    @Test
    void an_entry_processor_that_could_not_remove_one_key_leaves_no_old_value_of_another() {
        List<String> keys = keysOfOnePartition("half-", 2);
        String changed = keys.get(0);
        String removed = keys.get(1);
        database.hosts()
                .keySet()
                .forEach(shard -> database.execute(shard, "CREATE TABLE kv.kept (key text REFERENCES kv.entries)"));
        keys.forEach(key -> grid.kv().set(key, "old"));
        String shard = database.hosts().keySet().stream()
                .filter(each -> !database.query(each, "SELECT key FROM kv.entries WHERE key = '" + removed + "'")
                        .isEmpty())
                .findAny()
                .orElseThrow();
        database.execute(shard, "INSERT INTO kv.kept VALUES ('" + removed + "')");

        assertThatThrownBy(() -> grid.kv()
                        .executeOnKeys(
                                Set.copyOf(keys),
                                entry -> entry.setValue(entry.getKey().equals(removed) ? null : "new")))
                .hasMessageContaining("[UNKNOWN CALL_INCOMPLETE]")
                .hasMessageContaining("Stored: '%s'. Not stored: '%s'.", changed, removed)
                .hasMessageContaining("23503");

        assertThat(rows("kv.entries", changed)).containsExactly("new");
        assertThat(grid.kv().get(changed)).isEqualTo("new");
        assertThat(grid.kv().get(removed)).isEqualTo("old");
    }

    @Test
    void a_row_that_breaks_a_deferred_constraint_is_refused() {
        database.hosts().keySet().forEach(shard -> database.execute(shard, """
                CREATE FUNCTION kv.too_late() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''too late''; END';
                CREATE CONSTRAINT TRIGGER too_late AFTER INSERT ON kv.entries INITIALLY DEFERRED
                FOR EACH ROW WHEN (new.key = 'deferred') EXECUTE FUNCTION kv.too_late()"""));

        assertThatThrownBy(() -> grid.kv().set("deferred", "v"))
                .hasMessageContaining("[REFUSED DATABASE_REFUSED]")
                .hasMessageContaining("too late");
        assertThat(rows("kv.entries", "deferred")).isEmpty();
    }

    private List<String> keysOfOnePartition(String prefix, int count) {
        PartitionService partitions = grid.member(0).getPartitionService();
        int partition = partitions.getPartition(prefix).getPartitionId();
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> prefix + number)
                .filter(key -> partitions.getPartition(key).getPartitionId() == partition)
                .limit(count)
                .toList();
    }

    /** Two tables in one batch are one transaction: the bad row must fail alone, and leave no open transaction behind. */
    @Test
    void a_row_that_postgresql_refuses_fails_alone() {
        database.execute("shard-1", "ALTER TABLE kv.entries ADD CONSTRAINT no_bad CHECK (value <> 'bad') NOT VALID");
        database.execute("shard-2", "ALTER TABLE kv.entries ADD CONSTRAINT no_bad CHECK (value <> 'bad') NOT VALID");
        var writes = new HashMap<String, java.util.concurrent.CompletionStage<Void>>();
        for (int i = 0; i < 10; i++) {
            writes.put("alone-" + i, grid.kv().setAsync("alone-" + i, i % 5 == 3 ? "bad" : "good"));
        }
        writes.forEach((key, write) -> {
            if (Integer.parseInt(key.substring(6)) % 5 == 3) {
                assertThatThrownBy(() -> resultOf(write.toCompletableFuture()))
                        .hasMessageContaining("[REFUSED DATABASE_REFUSED]")
                        .hasMessageContaining("23514");
            } else {
                assertThat(write.toCompletableFuture()).succeedsWithin(PATIENCE);
            }
        });
    }
}
