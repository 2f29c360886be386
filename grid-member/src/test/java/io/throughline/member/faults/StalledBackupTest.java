package io.throughline.member.faults;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.localmembers.MemberProcess;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.member.SharedGrid;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A stock client with default settings writes to member 1, while member 3 is frozen. */
@ExtendWith(SharedGrid.Once.class)
@Tag("slow")
class StalledBackupTest {

    private static final String EXCUSED = "throughline_backups_excused_total";

    /** Longer than an excuse takes, and far shorter than the backup timeout. */
    private static final Duration STILL_WAITS = Duration.ofMillis(800);

    private final SharedGrid grid;
    private final MemberProcess owner;
    private final MemberProcess frozen;
    private final HazelcastInstance client;
    private final IMap<String, String> kv;

    StalledBackupTest(SharedGrid grid) {
        this.grid = grid;
        this.owner = grid.member(1);
        this.frozen = grid.member(3);
        ClientConfig defaults = new ClientConfig().setClusterName("throughline");
        grid.members().forEach(member -> defaults.getNetworkConfig().addAddress(member.address()));
        this.client = HazelcastClient.newHazelcastClient(defaults);
        this.kv = client.getMap("kv");
    }

    /** Trust bars an excuse for some seconds. The excuses must stay, because an owner may still act on them. */
    @BeforeEach
    void forgetEarlierPromotions() {
        grid.shards()
                .shards()
                .forEach(shard ->
                        grid.sql(shard.name()).update("DELETE FROM throughline.backup_claim WHERE NOT excused"));
    }

    @AfterEach
    void restore() {
        client.shutdown();
        grid.restore();
    }

    /** If even three of these writes waited for the backup timeout, the frozen member would be dropped before the last. */
    @Test
    @Tag("gate")
    void writes_of_rows_do_not_wait_for_a_frozen_backup_and_other_writes_do() {
        List<String> keys = keysOfOwner(2);
        String key = keys.get(0);
        HazelcastInstance elsewhere = HazelcastClient.newHazelcastClient(grid.clientConfigOf(grid.member(2)));
        try {
            IMap<String, String> throughAnotherMember = elsewhere.getMap("kv");
            List<Runnable> writes = List.of(
                    () -> kv.set(key, "set"),
                    () -> throughAnotherMember.set(key, "passed on"),
                    () -> kv.put(key, "put"),
                    () -> kv.replace(key, "put", "replaced"),
                    () -> kv.remove(key),
                    () -> kv.putAll(Map.of(key, "one of many")),
                    () -> kv.delete(key),
                    () -> kv.putIfAbsent(key, "last"),
                    () -> kv.evict(key));
            writes.forEach(Runnable::run);
            double before = grid.metrics(1).sum(EXCUSED);

            frozen.pause();
            writes.forEach(Runnable::run);

            assertThat(grid.metrics(1).sum(EXCUSED) - before).isGreaterThanOrEqualTo(writes.size());
            assertThat(client.getCluster().getMembers()).hasSize(3);
            assertThat(kv.get(key)).isEqualTo("last");
            assertThat(owner.log()).content().contains("Member " + frozen.address() + " is excused");

            var transientPut = CompletableFuture.runAsync(() -> kv.putTransient(keys.get(1), "no row", 1, MINUTES));
            var lock = CompletableFuture.runAsync(() -> kv.lock(key, 1, MINUTES));
            await().during(STILL_WAITS).until(() -> !transientPut.isDone() && !lock.isDone());
            frozen.resume();
            assertThat(CompletableFuture.allOf(transientPut, lock)).succeedsWithin(PATIENCE);
            kv.forceUnlock(key);
        } finally {
            elsewhere.shutdown();
        }
    }

    /** Member 2 cannot be excused, as after its promotion. The late acknowledgement of member 3 must not stand for the one of member 2. */
    @Test
    void a_put_waits_for_its_other_backup_even_when_the_excused_one_answers_late() {
        String key = keysOfOwner(1).get(0);
        Member trusted = client.getCluster().getMembers().stream()
                .filter(member -> grid.member(2)
                        .address()
                        .endsWith(":" + member.getAddress().getPort()))
                .findFirst()
                .orElseThrow();
        grid.sql("shard-2").update("""
                INSERT INTO throughline.backup_claim VALUES (?, false, now() + '1 min')
                ON CONFLICT (member) DO UPDATE SET excused = false, ends_at = excluded.ends_at""", trusted.getUuid());
        // The owner may act on an earlier excuse of member 2 for up to ten more seconds.
        await().until(() -> {
            double before = grid.metrics(1).sum(EXCUSED);
            frozen.pause();
            grid.member(2).pause();
            CompletableFuture<Void> put = kv.setAsync(key, "v").toCompletableFuture();
            await().until(() -> grid.metrics(1).sum(EXCUSED) > before);
            frozen.resume();
            Thread.sleep(STILL_WAITS.toMillis());
            boolean waited = !put.isDone();
            grid.member(2).resume();
            assertThat(put).succeedsWithin(PATIENCE);
            return waited;
        });
        forgetEarlierPromotions();
    }

    @Test
    @Tag("gate")
    void a_backup_that_has_missed_writes_serves_no_old_value_after_its_owner_is_killed() {
        Map<String, String> rows = writePastTheFrozenBackup();

        owner.kill();
        frozen.resume();

        assertServedByTheOthers(rows);
        // The logged reason is the excuse, or on a busy machine that a shard was too slow to say so.
        assertThat(frozen.log()).content().contains("drops its backup replicas");
    }

    @Test
    @Tag("soak")
    void a_backup_that_has_missed_writes_serves_no_old_value_after_its_owner_hands_over() {
        Map<String, String> rows = writePastTheFrozenBackup();

        owner.terminate();
        frozen.resume();

        assertThat(owner.exitCode()).succeedsWithin(PATIENCE);
        assertServedByTheOthers(rows);
    }

    /** Returns what the rows hold afterwards. Half of the keys are deleted, and the backup holds an old value of every key for minutes. */
    private Map<String, String> writePastTheFrozenBackup() {
        List<String> keys = keysOfOwner(41);
        String filler = keys.get(40);
        keys.forEach(key -> CachedCopies.setLasting(kv, key, "old"));
        frozen.pause();
        // These fill the sockets, so that the later backups stay in the owner's heap.
        for (int value = 0; value < 8; value++) {
            kv.set(filler, "x".repeat(500_000));
        }
        Map<String, String> rows = new HashMap<>();
        for (int index = 0; index < 40; index += 2) {
            kv.set(keys.get(index), "new");
            kv.delete(keys.get(index + 1));
            rows.put(keys.get(index), "new");
            rows.put(keys.get(index + 1), "deleted");
        }
        return rows;
    }

    private void assertServedByTheOthers(Map<String, String> rows) {
        // Only a call that fails is tried again.
        Map<String, String> read =
                await().ignoreExceptions().until(() -> kv.getAll(Set.copyOf(rows.keySet())), any -> true);
        assertThat(rows)
                .allSatisfy((key, row) ->
                        assertThat(read.getOrDefault(key, "deleted")).as(key).isEqualTo(row));
        await().ignoreExceptions()
                .until(() ->
                        rows.keySet().stream().anyMatch(key -> grid.ownerOf(key).equals(frozen)));
    }

    private List<String> keysOfOwner(int count) {
        return Stream.generate(grid::freshKey)
                .filter(key -> grid.ownerOf(key).equals(owner))
                .limit(count)
                .toList();
    }
}
