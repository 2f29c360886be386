package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.map.IMap;
import com.hazelcast.map.QueryCache;
import com.hazelcast.map.listener.MapListener;
import com.hazelcast.query.Predicates;
import io.throughline.localmembers.MemberProcess;
import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.internal.RowChange;
import io.throughline.mapstore.internal.RowChange.Kind;
import io.throughline.member.SharedGrid;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a stock client's listener hears of direct writes. */
@ExtendWith(SharedGrid.Once.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ListenersTest {

    private final SharedGrid grid;
    private final TestClient client;
    private final ResilientMap<String> kv;
    private final IMap<String, String> stock;
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private String key;
    private UUID listener;

    ListenersTest(SharedGrid grid) {
        this.grid = grid;
        this.client = TestClient.of(grid, TestClient.PATIENT);
        this.kv = client.kv();
        this.stock = grid.client().getMap("kv");
        client.warmUp(grid);
    }

    /** Returns a listener that notes the kind, the old value and the value of each write. */
    static MapListener noting(List<String> heard) {
        return new EntryAdapter<Object, Object>() {
            @Override
            public void onEntryEvent(EntryEvent<Object, Object> event) {
                if (List.of("ADDED", "UPDATED", "REMOVED")
                        .contains(event.getEventType().name())) {
                    heard.add(event.getEventType() + " " + event.getOldValue() + " " + event.getValue());
                }
            }
        };
    }

    @BeforeEach
    void listen() {
        key = grid.freshKey();
        heard.clear();
        listener = stock.addEntryListener(noting(heard), key, true);
    }

    @AfterEach
    void stopListening() {
        stock.removeEntryListener(listener);
    }

    @AfterAll
    void close() {
        client.close();
    }

    /** A last write shows that no further event was on its way. */
    private void assertHeard(String... events) {
        await().until(() -> heard.size() >= events.length);
        stock.set(key, "last");
        await().until(() -> heard.get(heard.size() - 1).endsWith(" last"));
        assertThat(heard.subList(0, heard.size() - 1)).containsExactly(events);
    }

    private void notice(long id, Kind kind, @Nullable String value) {
        Evictor evictor = Evictor.of(client.hazelcast());
        assertThat(evictor.sendNotice(
                                "kv", evictor.partitionOf(key), List.of(new RowChange(key, id, kind, value, null)))
                        .join())
                .isTrue();
    }

    private static long newId() {
        return ThreadLocalRandom.current().nextLong();
    }

    @Test
    void each_write_is_heard_once_and_a_call_that_changes_nothing_is_not() {
        kv.remove(key);
        kv.putIfAbsent(key, "a");
        kv.putIfAbsent(key, "not absent");
        kv.replace(key, "a", "b");
        kv.replace(key, "a", "not expected");
        kv.put(key, "c");
        kv.putAllDirect(Map.of(key, "d"));
        kv.remove(key);
        kv.remove(key);
        kv.putAllDirect(Map.of(key, "e"));

        assertHeard(
                "ADDED null a", "UPDATED a b", "UPDATED b c", "UPDATED null d", "REMOVED null null", "ADDED null e");
    }

    @Test
    void a_listener_whose_predicate_looks_at_the_value_hears_a_removal_unless_the_key_rules_it_out() {
        String other = grid.freshKey();
        stock.removeEntryListener(listener);
        listener = stock.addEntryListener(
                noting(heard),
                Predicates.and(Predicates.equal("__key", key), Predicates.in("this", "a", "last")),
                true);

        kv.put(other, "a");
        kv.remove(other);
        kv.put(key, "a");
        kv.remove(key);

        assertHeard("ADDED null a", "REMOVED null null");
    }

    @Test
    void every_value_of_competing_workers_is_heard() {
        kv.put(key, "0");
        Runnable worker = () -> {
            for (int seen = 0; seen < 40; ) {
                Decision<String> decision = kv.replace(key, String.valueOf(seen), String.valueOf(seen + 1));
                seen = decision.applied() ? seen + 1 : Integer.parseInt(Objects.requireNonNull(decision.current()));
            }
        };
        IntStream.range(0, 3)
                .mapToObj(number -> CompletableFuture.runAsync(worker, task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);

        await().untilAsserted(() -> {
            assertThat(heard)
                    .containsAll(IntStream.range(0, 40)
                            .mapToObj(old -> "UPDATED " + old + " " + (old + 1))
                            .toList());
            assertThat(heard).last().asString().endsWith(" 40");
        });
    }

    @Test
    void a_late_notice_is_followed_by_the_row_and_a_repeated_one_is_not_heard() {
        long id = newId();
        stock.set(key, "newer");
        QueryCache<String, String> cache = stock.getQueryCache(key, Predicates.equal("__key", key), true);
        List<String> ofCache = new CopyOnWriteArrayList<>();
        cache.addEntryListener(noting(ofCache), true);

        notice(id, Kind.UPDATED, "older");
        notice(id, Kind.UPDATED, "older");
        await().until(() -> heard.size() == 3);
        notice(newId(), Kind.REMOVED, null);

        assertHeard(
                "ADDED null newer",
                "UPDATED null older",
                "UPDATED null newer",
                "REMOVED null null",
                "ADDED null newer");
        await().until(() -> ofCache.stream().anyMatch(event -> event.endsWith(" last")));
        cache.destroy();
        assertThat(ofCache).noneMatch(event -> event.endsWith(" older") || event.startsWith("REMOVED"));
    }

    @Test
    void an_unknown_outcome_and_a_value_that_no_row_can_hold_show_the_row() {
        notice(newId(), Kind.UNKNOWN, null);
        kv.putIfAbsent(key, "a");
        notice(newId(), Kind.UPDATED, "a zero: \0");

        assertHeard("REMOVED null null", "ADDED null a", "UPDATED null a");
    }

    @Test
    void the_fallback_of_an_attempt_that_its_member_has_stored_adds_no_event() {
        try (TestClient hasty = TestClient.of(grid, "fallback: {cache-timeout: 100ms}\n")) {
            hasty.warmUp(grid);
            // The owner stores the attempt, and then waits for this backup.
            MemberProcess backup = grid.members().stream()
                    .filter(member -> !member.equals(grid.ownerOf(key)))
                    .findAny()
                    .orElseThrow();
            backup.pause();
            try {
                assertThat(hasty.kv().put(key, "a")).isEqualTo(ServedBy.SHARD);
            } finally {
                backup.resume();
            }
        }
        grid.restore();

        assertHeard("ADDED null a");
    }

    @Test
    void an_owner_that_resumes_publishes_the_writes_that_did_not_wait_for_it() {
        try (TestClient hasty = TestClient.of(grid, "fallback: {cache-timeout: 100ms}\n")) {
            hasty.warmUp(grid);
            MemberProcess owner = grid.ownerOf(key);
            owner.pause();
            try {
                assertThat(hasty.kv().put(key, "a")).isEqualTo(ServedBy.SHARD);
                assertThat(hasty.kv().put(key, "b")).isEqualTo(ServedBy.SHARD);
                hasty.kv().remove(key);
            } finally {
                owner.resume();
            }
        }
        grid.restore();

        assertHeard("ADDED null a", "UPDATED null b", "REMOVED null null");
    }
}
