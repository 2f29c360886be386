package io.throughline.member.faults;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static io.throughline.member.LargeRows.MIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.member.LargeRows;
import io.throughline.member.SharedGrid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Clients send and ask for several times what the members' heaps of 256 MB can hold. */
@Tag("faults")
@ExtendWith(SharedGrid.Once.class)
class FullHeapTest {

    private static final String VALUE = "x".repeat(MIB);

    private final SharedGrid grid;
    private final IMap<String, String> kv;
    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();

    FullHeapTest(SharedGrid grid) {
        this.grid = grid;
        this.kv = grid.client().getMap("kv");
    }

    @AfterEach
    void members_recover_and_every_error_is_an_overload() {
        try {
            LargeRows.assertMembersRecover(grid);
            assertThat(errors).allSatisfy(error -> assertThat(error).hasMessageContaining(" OVERLOADED]"));
        } finally {
            grid.restore();
        }
    }

    @Test
    @Tag("gate")
    void puts_as_fast_as_they_go_are_slowed_down_and_none_is_lost() throws InterruptedException {
        double evictedBefore = grid.everywhere("throughline_heap_evictions_total");
        double pausesBefore = grid.everywhere("throughline_heap_pauses_total");
        Set<String> acknowledged = ConcurrentHashMap.newKeySet();
        int underWay = 400;
        Semaphore permits = new Semaphore(underWay);

        for (int put = 0; put < 600; put++) {
            permits.acquire();
            String key = grid.freshKey();
            var unused = succeeds(kv.setAsync(key, VALUE)).thenAccept(stored -> {
                if (stored) {
                    acknowledged.add(key);
                }
                permits.release();
            });
        }
        permits.acquire(underWay);

        assertThat(acknowledged).hasSizeGreaterThan(100);
        assertStored(acknowledged);
        assertThat(grid.everywhere("throughline_heap_evictions_total")).isGreaterThan(evictedBefore);
        assertThat(grid.everywhere("throughline_heap_pauses_total")).isGreaterThan(pausesBefore);
    }

    @Test
    @Tag("soak")
    void a_getAll_of_two_gigabytes_is_refused_and_loadAll_stops() {
        Set<String> keys = LargeRows.insert(grid, 2_048, MIB);

        assertThatThrownBy(() -> kv.getAll(keys))
                .hasMessageContaining("[REFUSED OVERLOADED]")
                .hasMessageContaining("MiB, the limit for a heap of")
                .hasMessageContaining("Ask for fewer keys");
        kv.loadAll(keys, false);
        kv.loadAll(false);
    }

    @Test
    @Tag("gate")
    void many_large_gets_at_once_are_answered_or_refused() {
        getAtOnce(kv);
    }

    @Test
    @Tag("soak")
    void so_are_those_that_one_member_passes_on_to_the_others() {
        HazelcastInstance client = HazelcastClient.newHazelcastClient(grid.clientConfigOf(grid.member(1)));
        try {
            getAtOnce(client.getMap("kv"));
        } finally {
            client.shutdown();
        }
    }

    private void getAtOnce(IMap<String, String> map) {
        List<CompletableFuture<Boolean>> gets = LargeRows.insert(grid, 750, MIB).stream()
                .map(key -> succeeds(map.getAsync(key)
                        .thenAccept(value -> assertThat(VALUE.equals(value)).isTrue())))
                .toList();

        assertThat(gets.stream().filter(CompletableFuture::join).count()).isPositive();
    }

    @Test
    @Tag("gate")
    void large_puts_for_a_stopped_shard_are_refused_and_the_other_shard_goes_on() throws Exception {
        List<String> sick = grid.freshKeysOn("shard-2", 450);
        List<String> healthy = grid.freshKeysOn("shard-1", 10);
        grid.shards().shard("shard-2").nodes().forEach(grid.shards()::pause);
        Map<String, CompletableFuture<Boolean>> puts;
        try {
            puts = sick.stream().collect(Collectors.toMap(key -> key, key -> succeeds(kv.setAsync(key, VALUE))));
            for (String key : healthy) {
                resultOf(kv.setAsync(key, VALUE).toCompletableFuture());
            }
            assertThat(errors).isNotEmpty();
        } finally {
            grid.shards().shard("shard-2").nodes().forEach(grid.shards()::resume);
        }

        assertStored(healthy);
        assertStored(puts.entrySet().stream()
                .filter(put -> put.getValue().join())
                .map(Map.Entry::getKey)
                .toList());
    }

    @Test
    void locked_entries_stay_and_nothing_large_is_added_when_they_fill_the_heap() {
        List<String> keys = LargeRows.insertForOneOwner(grid, 300);
        List<String> locked = new ArrayList<>();
        try {
            assertThatThrownBy(() -> keys.forEach(key -> {
                        kv.lock(key);
                        locked.add(key);
                        kv.get(key);
                        CachedCopies.endIn(kv, key, Duration.ofHours(1));
                    }))
                    .hasMessageContaining(" OVERLOADED]")
                    .hasMessageContaining("locked");
            assertThat(kv.keySet()).containsAll(locked.subList(0, locked.size() - 1));
        } finally {
            locked.forEach(kv::unlock);
            locked.forEach(kv::evict);
        }

        await().ignoreExceptions().until(() -> kv.get(keys.get(299)) != null);
    }

    private CompletableFuture<Boolean> succeeds(CompletionStage<?> call) {
        return call.toCompletableFuture().handle((result, error) -> error == null || !errors.add(error));
    }

    private void assertStored(Iterable<String> keys) {
        Set<String> stored = new HashSet<>();
        for (String shard : List.of("shard-1", "shard-2")) {
            stored.addAll(grid.sql(shard).column("SELECT key FROM kv.entries WHERE octet_length(value) = ?", MIB));
        }
        assertThat(stored).containsAll(keys);
    }
}
