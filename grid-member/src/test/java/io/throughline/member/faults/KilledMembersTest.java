package io.throughline.member.faults;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.map.IMap;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionException;
import io.throughline.localmembers.MemberProcess;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.member.HeldKey;
import io.throughline.member.SharedGrid;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedGrid.Once.class)
class KilledMembersTest {

    private static final String SHARD = "shard-1";

    private final SharedGrid grid;

    KilledMembersTest(SharedGrid grid) {
        this.grid = grid;
    }

    @AfterEach
    void restore() {
        grid.restore();
    }

    /**
     * The batch waits for another row, before it has touched the one that the successor writes. Without the wait for the
     * fence the successor writes at once, and the dead member's batch has the last word.
     */
    @Test
    @Tag("slow")
    @Tag("gate")
    void a_batch_that_outlives_its_killed_member_does_not_land_after_the_successors_put() throws Exception {
        List<String> inBatchOrder = keysOfFirstMember(3);
        String gathering = inBatchOrder.get(0);
        String held = inBatchOrder.get(1);
        String key = inBatchOrder.get(2);
        IMap<String, String> kv = grid.client().getMap("kv");
        inBatchOrder.forEach(each -> kv.set(each, "first"));
        CompletableFuture<Void> successors;
        try (HeldKey first = HeldKey.of(grid, gathering);
                HeldKey second = HeldKey.of(grid, held)) {
            kv.setAsync(gathering, "of the dead");
            await().until(() -> backendsThatWait() == 1);
            kv.setAsync(held, "of the dead");
            kv.setAsync(key, "of the dead");
            // After 100 ms, the hanging lane passes both to other threads. One that is on its way there would miss the
            // next batch.
            await().during(Duration.ofMillis(500)).until(() -> storesThatWait() == 2);
            first.letGo();
            await().until(() -> row(gathering).equals("of the dead"));
            await().until(() -> storesThatWait() == 0 && backendsThatWait() == 1);
            grid.member(1).kill();
            successors = CompletableFuture.runAsync(
                    () -> await().ignoreExceptions().untilAsserted(() -> kv.set(key, "successor's")));
            await().until(() -> backendsThatWait() > 1 || row(key).equals("successor's"));
            second.letGo();
        }
        successors.join();
        assertThat(row(held)).isEqualTo("of the dead");
        assertThat(row(key)).isEqualTo("successor's");
    }

    /** On shard-1, each of another partition, in the order of a batch. */
    private List<String> keysOfFirstMember(int count) {
        Set<Integer> partitions = new HashSet<>();
        return grid.freshKeysOn(SHARD, 200).stream()
                .filter(key -> grid.ownerOf(key).equals(grid.member(1)))
                .filter(key -> partitions.add(
                        grid.client().getPartitionService().getPartition(key).getPartitionId()))
                .limit(count)
                .sorted()
                .toList();
    }

    private long backendsThatWait() {
        return grid.sql(SHARD)
                .count(
                        "SELECT count(*) FROM pg_stat_activity WHERE datname = 'throughline' AND wait_event_type = 'Lock'");
    }

    private double storesThatWait() {
        return grid.metrics(1).sum("throughline_queue_waiting", "shard=\"" + SHARD + "\"", "lane=\"write\"");
    }

    private String row(String key) {
        return grid.sql(SHARD)
                .one("SELECT value FROM kv.entries WHERE key = ?", key)
                .toString();
    }

    @Test
    @Tag("slow")
    @Tag("gate")
    void a_grid_whose_members_were_all_killed_serves_again_and_has_fenced_them() {
        String key = grid.freshKey();
        IMap<String, String> kv = grid.client().getMap("kv");
        kv.set(key, "kept");
        List<Object> before = grid.sqlOf(key).column("SELECT member FROM throughline.writer WHERE NOT fenced");
        MemberProcess first = grid.member(1);
        String address = first.address();
        grid.members().forEach(MemberProcess::kill);
        grid.restore();
        assertThat(first.exitCode()).isCompletedWithValue(128 + 9);
        assertThat(grid.member(1).address()).isEqualTo(address);
        await().ignoreExceptions().untilAsserted(() -> {
            assertThat(kv.get(key)).isEqualTo("kept");
            kv.set(key, "written again");
        });
        assertThat(grid.sqlOf(key).<Object>column("SELECT member FROM throughline.writer WHERE NOT fenced"))
                .doesNotContainAnyElementsOf(before);
    }

    @Test
    void the_third_has_every_entry_when_two_are_lost_at_once_and_refuses_until_they_are_back() {
        loadsAfterLosingTwo();
    }

    /** A promoted member keeps its copies only if the shards answer it within a second. */
    @Test
    @Tag("soak")
    @Tag("latency")
    void the_third_serves_its_copies_from_memory() {
        assertThat(loadsAfterLosingTwo()).as("reads that had to ask a shard").isZero();
    }

    private double loadsAfterLosingTwo() {
        IMap<String, String> kv = grid.client().getMap("kv");
        List<String> keys =
                IntStream.range(0, 200).mapToObj(i -> grid.freshKey()).toList();
        kv.evictAll();
        keys.forEach(key -> CachedCopies.setLasting(kv, key, "v"));
        // With one backup replica, it would lack about a third.
        await().untilAsserted(() ->
                assertThat(entriesOf(3, "owned") + entriesOf(3, "backup")).isEqualTo(keys.size()));
        double loadsBefore = loadsOf(3);
        // An excuse from an earlier test's stall would make member 3 drop its copies.
        grid.shards().shards().forEach(shard -> grid.sql(shard.name()).update("DELETE FROM throughline.backup_claim"));

        grid.member(1).kill();
        grid.member(2).kill();
        await().untilAsserted(() ->
                assertThatThrownBy(() -> kv.get(keys.get(0))).isInstanceOf(SplitBrainProtectionException.class));
        grid.restore();

        assertThat(keys).allSatisfy(key -> assertThat(kv.get(key)).isEqualTo("v"));
        return loadsOf(1) + loadsOf(2) + loadsOf(3) - loadsBefore;
    }

    private double entriesOf(int number, String kind) {
        return grid.metrics(number).sum("throughline_map_entries_" + kind, "map=\"kv\"");
    }

    private double loadsOf(int number) {
        return grid.metrics(number).sum("throughline_load_keys_sum");
    }
}
