package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.config.RoutingMode;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.iteration.IterationPointer;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import com.hazelcast.transaction.TransactionContext;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.access.Evictor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** A lock keeps other writers out, but it keeps no value in memory. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Tag("gate")
class LockedEntriesTest {

    private static final String MAPS = """
            partitions: 23
            maps:
              kv: {value-format: text}
              plain: {value-format: text, semantics: plain}
              ending: {value-format: text, entry-ttl: row}
            """;

    private EmbeddedGrid grid;
    private IMap<String, String> kv;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(
                database,
                3,
                yaml -> yaml.replace(database.maps(), MAPS),
                config -> config.setProperty("hazelcast.internal.map.expiration.task.period.seconds", "1")
                        .setProperty("hazelcast.internal.map.expiration.cleanup.operation.count", "23"));
        kv = grid.kv();
        kv.set("first", "put");
        // An excused backup would drop all its copies at its promotion.
        grid.member(0)
                .getCluster()
                .getMembers()
                .forEach(member -> database.execute(SHARD, """
                INSERT INTO throughline.backup_claim VALUES ('%s', false, 'infinity')
                ON CONFLICT (member) DO UPDATE SET excused = false, ends_at = 'infinity'""".formatted(member.getUuid())));
        grid.awaitSafe();
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    private void changeRow(String map, String key) {
        for (String shard : List.of("shard-1", "shard-2")) {
            grid.database().execute(shard, "UPDATE %s.entries SET value = 'new' WHERE key = '%s'".formatted(map, key));
        }
    }

    @Test
    void a_locked_copy_leaves_memory_unread_so_that_near_caches_hear_of_it() {
        kv.lock("unread");
        kv.putTransient("unread", "old", 1, SECONDS);

        await().until(() -> Partitions.inMemory(grid.ownersOf("unread").get(0), "unread") == null);

        assertThat(kv.isLocked("unread")).isTrue();
    }

    @Test
    void a_transaction_hides_no_change_from_readers_and_commits_after_its_entry_has_expired() {
        kv.set("taken", "old");
        CachedCopies.endIn(kv, "taken", Duration.ofSeconds(2));
        TransactionContext transaction = grid.member(0).newTransactionContext();
        transaction.beginTransaction();
        transaction.getMap("kv").put("taken", "committed");
        try {
            changeRow("kv", "taken");

            await().until(() -> "new".equals(kv.get("taken")));
        } finally {
            transaction.commitTransaction();
        }
        assertThat(Partitions.rows(grid.database(), "taken")).containsExactly("committed");
    }

    /** A member passes the eviction on if it does not own the key. */
    @Test
    void the_eviction_after_a_direct_write_passes_a_lock_through_whichever_member_it_comes() throws Exception {
        HazelcastInstance client = grid.newClient(config -> {
            config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
            config.getNetworkConfig().getClusterRoutingConfig().setRoutingMode(RoutingMode.SINGLE_MEMBER);
        });
        try {
            client.getMap("kv").get("first");
            for (HazelcastInstance writer : List.of(client, grid.member(1))) {
                for (HazelcastInstance owner : grid.members()) {
                    for (String map : List.of("kv", "plain", "ending")) {
                        assertEvictionPassesLock(
                                writer,
                                map,
                                grid.keysOf(owner, writer.getName()).get(0));
                    }
                }
            }
        } finally {
            client.shutdown();
        }
    }

    private void assertEvictionPassesLock(HazelcastInstance writer, String name, String key) throws Exception {
        IMap<String, String> map = grid.member(0).getMap(name);
        CachedCopies.setLasting(map, key, "old");
        map.lock(key);
        changeRow(name, key);

        resultOf(Evictor.of(writer).evict(name, key));

        assertThat(map.get(key)).as(name).isEqualTo("new");
        assertThat(grid.members()).noneMatch(member -> "old".equals(Partitions.inMemory(member, key)));
        assertThat(map.isLocked(key)).isTrue();
    }

    @Test
    void an_applications_evict_waits_for_the_lock_as_in_hazelcast() throws Exception {
        CachedCopies.setLasting(kv, "waits", "old");
        kv.lock("waits");

        Future<Boolean> evicted = Partitions.inBackground(() -> kv.evict("waits"));

        Partitions.awaitOperations(grid.ownersOf("waits").get(0), "waits", 1);
        assertThat(evicted).isNotDone();
        kv.unlock("waits");
        assertThat(resultOf(evicted)).isTrue();
    }

    @Test
    void load_all_replaces_a_locked_entry() {
        CachedCopies.setLasting(kv, "loaded", "old");
        kv.lock("loaded");
        changeRow("kv", "loaded");

        kv.loadAll(Set.of("loaded"), true);

        assertThat(kv.get("loaded")).isEqualTo("new");
    }

    @Test
    @Order(Integer.MAX_VALUE) // It kills a member.
    void a_backup_serves_no_expired_copy_of_a_locked_key_before_or_after_its_promotion() throws InterruptedException {
        HazelcastInstance owner = grid.member(2);
        HazelcastInstance backup = grid.member(0);
        String live = grid.keysOf(owner, "live").get(0);
        List<String> keys = Stream.generate(() -> Partitions.neighbourOf(backup, live))
                .limit(10)
                .toList();
        CachedCopies.setLasting(kv, live, "live");
        for (String key : keys) {
            kv.lock(key);
            kv.set(key, "old");
            CachedCopies.endIn(kv, key, Duration.ofSeconds(1));
            changeRow("kv", key);
        }
        SECONDS.sleep(1);

        List<Object> served = Partitions.onPartitionThread(
                backup,
                live,
                store -> keys.stream()
                        .<Object>map(key ->
                                store.readBackupData(Partitions.engine(backup).toData(key)))
                        .filter(Objects::nonNull)
                        .toList());
        grid.kill(owner);

        List<Map.Entry<String, String>> iterated = new ArrayList<>();
        kv.iterator(1).forEachRemaining(iterated::add);
        assertThat(kv.keySet(Predicates.equal("this", "old"))).doesNotContainAnyElementsOf(keys);
        assertThat(keys).map(kv::get).containsOnly("new");
        assertThat(keys).allMatch(kv::isLocked);
        assertThat(iterated).map(Map.Entry::getKey).doesNotContainAnyElementsOf(keys);
        assertThat(served).as("with read-backup-data").isEmpty();
    }

    /** No sweep can come between, because the partition's thread does it all. */
    @Test
    void an_iterator_of_memory_leaves_expired_entries_out_and_does_not_end_at_them() {
        HazelcastInstance owner = grid.member(0);
        String live = grid.keysOf(owner, "iterated").get(0);
        List<String> expired = Stream.generate(() -> Partitions.neighbourOf(owner, live))
                .limit(30)
                .toList();
        Stream.concat(expired.stream(), Stream.of(live)).forEach(key -> kv.putTransient(key, "v", 1, HOURS));
        var engine = Partitions.engine(owner);

        List<String> seen = Partitions.onPartitionThread(owner, live, store -> {
            long longAgo = System.currentTimeMillis() - 60_000;
            expired.forEach(key -> store.getExpirySystem().add(engine.toData(key), longAgo, longAgo));
            List<String> keys = new ArrayList<>();
            var page = store.fetchEntries(new IterationPointer[] {new IterationPointer(Integer.MAX_VALUE, -1)}, 1);
            while (!page.getBatch().isEmpty()) {
                page.getBatch().forEach(entry -> keys.add(engine.toObject(entry.getKey())));
                IterationPointer[] next = page.getIterationPointers();
                if (next[next.length - 1].getIndex() < 0) {
                    break;
                }
                page = store.fetchEntries(next, 1);
            }
            return keys;
        });

        assertThat(seen).contains(live).doesNotContainAnyElementsOf(expired);
    }
}
