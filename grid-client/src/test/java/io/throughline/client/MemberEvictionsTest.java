package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.spi.impl.ClientInvocationServiceImpl;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.QueryCache;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.operation.EvictOperation;
import com.hazelcast.query.Predicates;
import com.hazelcast.spi.impl.sequence.CallIdSequence;
import io.throughline.mapstore.NearCaches;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import io.throughline.mapstore.internal.EvictionOutcome;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The evictions after direct writes, which share one message for each member. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class MemberEvictionsTest {

    private static final String MAPS = """
            maps:
              kv: {value-format: text}
              plain: {value-format: text, semantics: plain}
              near: {value-format: text}
            """;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Overlay overlay = new Overlay(Duration.ofMillis(1), this::partitionOf);
    private final List<String> lost = new CopyOnWriteArrayList<>();

    private GridDatabase database;
    private EmbeddedGrid grid;
    private HazelcastInstance owner;
    private HazelcastInstance other;
    private HazelcastInstance withoutMessages;
    private HazelcastInstance client;
    private Invalidations invalidations;

    @BeforeAll
    void start(GridDatabase empty) {
        database = empty;
        grid = EmbeddedGrid.start(database, 2, yaml -> yaml.replace(database.maps(), MAPS));
        owner = grid.member(0);
        other = grid.member(1);
        withoutMessages = grid.join("speed-ups: {member-evictions: false}\n");
        // No backup may be excused here, because tests hold evictions up behind one, and look into the backups.
        grid.members()
                .forEach(member -> database.execute("shard-1", """
                INSERT INTO throughline.backup_claim VALUES ('%s', false, 'infinity')
                ON CONFLICT (member) DO UPDATE SET excused = false, ends_at = 'infinity'""".formatted(
                                member.getCluster().getLocalMember().getUuid())));
        assertThat(grid.kv().size()).isZero(); // This gives every partition a record store.
        grid.awaitSafe();
        client = newClient();
        invalidations = invalidationsOf(client);
    }

    private HazelcastInstance newClient() {
        HazelcastInstance started = grid.newClient(config -> {
            config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
            NearCaches.enable(config, "near");
        });
        Evictor evictor = Evictor.of(started);
        Evictor ofMember = Evictor.of(owner);
        await().until(() -> evictor.wayTo(idOf(owner)) == Evictor.Way.TOGETHER
                && evictor.wayTo(idOf(other)) == Evictor.Way.TOGETHER
                && IntStream.range(0, 271)
                        .allMatch(partition -> evictor.ownerOf(partition) != null
                                && Objects.equals(evictor.ownerOf(partition), ofMember.ownerOf(partition))));
        return started;
    }

    @AfterAll
    void stop() {
        timer.shutdownNow();
        client.shutdown();
        grid.close();
    }

    private Invalidations invalidationsOf(HazelcastInstance hazelcast) {
        return new Invalidations(Evictor.of(hazelcast), overlay, timer, (map, reason) -> lost.add(map + ": " + reason));
    }

    private int partitionOf(Object key) {
        return owner.getPartitionService().getPartition(key).getPartitionId();
    }

    private static UUID idOf(HazelcastInstance member) {
        return member.getLocalEndpoint().getUuid();
    }

    private static List<String> newKeysOf(HazelcastInstance member, int count) {
        String prefix = UUID.randomUUID().toString();
        return Stream.iterate(0, number -> number + 1)
                .map(number -> prefix + number)
                .filter(key -> member.getPartitionService()
                        .getPartition(key)
                        .getOwner()
                        .localMember())
                .limit(count)
                .toList();
    }

    private String newKey() {
        return grid.keysOn(owner, SHARD, UUID.randomUUID().toString(), 1).get(0);
    }

    private static long messagesOf(HazelcastInstance sender) {
        return callsOf(sender).getLastCallId();
    }

    private static CallIdSequence callsOf(HazelcastInstance sender) {
        return ((ClientInvocationServiceImpl) ((HazelcastClientProxy) sender).client.getInvocationService())
                .getCallIdSequence();
    }

    private List<CompletableFuture<Void>> evict(List<String> keys) {
        return keys.stream().map(key -> invalidations.of("kv", key)).toList();
    }

    /** This is less than the time after which an eviction is given up. */
    private static void awaitAll(List<CompletableFuture<Void>> told) {
        assertThat(CompletableFuture.allOf(told.toArray(CompletableFuture<?>[]::new)))
                .succeedsWithin(Duration.ofSeconds(20));
    }

    /** An answer does not wait long for the backups, so the callers give their entries an hour to live. */
    private void assertNoCopyOf(String key) {
        assertThat(Partitions.inMemory(grid.ownersOf(key).get(0), key)).isNull();
        await().until(() -> grid.members().stream().allMatch(member -> Partitions.inMemory(member, key) == null));
    }

    @Test
    void absent_keys_take_no_operation_and_advance_the_change_stamp() {
        List<String> keys = newKeysOf(owner, 1_000);
        String key = keys.get(0);
        awaitAll(evict(keys));

        // Partitions with other tests' long-lived entries do take operations, for which an answer waits only briefly.
        await().untilAsserted(() -> {
            int stamp = changeStampOf(key);
            long operations = operationsOfOwner();

            assertThat(Evictor.of(client).evictAll(idOf(owner), "kv", keys).join())
                    .containsOnly(EvictionOutcome.DONE);

            assertThat(operationsOfOwner() - operations).isLessThan(keys.size() / 2);
            assertThat(changeStampOf(key)).isNotEqualTo(stamp);
        });
    }

    private long operationsOfOwner() {
        return Partitions.engine(owner).getOperationService().getExecutedOperationCount();
    }

    private int changeStampOf(String key) {
        return Partitions.onPartitionThread(owner, key, records -> ((GridRecordStore) records).changeStamp());
    }

    @Test
    void copies_leave_owners_and_backups_whoever_sends_and_whatever_the_owner_knows() {
        for (Invalidations sender : List.of(invalidations, invalidationsOf(other))) {
            for (HazelcastInstance member : grid.members()) {
                String key = newKeysOf(member, 1).get(0);
                CachedCopies.setLasting(grid.kv(), key, "old");
                assertThat(Partitions.inMemory(withoutMessages, key)).isEqualTo("old");

                awaitAll(List.of(sender.of("kv", key)));

                assertNoCopyOf(key);
            }
        }
    }

    @Test
    void the_row_of_a_plain_map_stays() {
        String key = newKey();
        client.getMap("plain").set(key, "kept");

        awaitAll(List.of(invalidations.of("plain", key)));

        assertThat(client.getMap("plain").get(key)).isEqualTo("kept");
    }

    @Test
    void a_near_cache_that_remembers_an_absent_key_is_told() {
        String key = newKey();
        IMap<String, String> near = client.getMap("near");
        assertThat(near.get(key)).isNull();
        long invalidated = near.getLocalMapStats().getNearCacheStats().getInvalidations();

        assertThat(Evictor.of(client)
                        .evictAll(idOf(owner), "near", List.of(key))
                        .join())
                .containsOnly(EvictionOutcome.DONE);

        await().until(() -> near.getLocalMapStats().getNearCacheStats().getInvalidations() > invalidated);
    }

    @Test
    void a_member_does_not_confirm_the_keys_of_another() {
        assertThat(Evictor.of(client)
                        .evictAll(idOf(other), "kv", List.of(newKey()))
                        .join())
                .containsExactly(EvictionOutcome.FAILED);
    }

    @Test
    void a_stuck_partition_holds_up_only_its_own_keys_and_collects_one_eviction_for_each() throws SQLException {
        String key = newKey();
        grid.kv().set(key, "old");
        Partitions.expire(owner, key);
        List<CompletableFuture<Void>> stuck = new ArrayList<>();
        try (HeldRow held = HeldRow.of(database, SHARD, key)) {
            var unused = grid.kv().setAsync(key, "under way");
            Partitions.awaitOperations(owner, key, 1);
            for (int round = 0; round < 5; round++) {
                stuck.add(invalidations.of("kv", key));
                awaitAll(evict(newKeysOf(owner, 20).stream()
                        .filter(each -> Partitions.of(owner, each) != Partitions.of(owner, key))
                        .toList()));
            }
            assertThat(stuck).noneMatch(CompletableFuture::isDone);
            assertThat(overlay.has("kv", key)).isTrue();
            Partitions.awaitOperations(owner, key, 2);
            held.letGo();
        }
        awaitAll(stuck);
        assertNoCopyOf(key);
    }

    @Test
    void a_frozen_member_gets_one_message_and_a_bounded_backlog_and_costs_the_others_nothing() {
        List<String> keys = newKeysOf(owner, Invalidations.MOST + 1);
        String beyond = keys.get(Invalidations.MOST);
        CachedCopies.setLasting(grid.kv(), beyond, "old");
        List<String> ofOther = newKeysOf(other, 2_000);
        CachedCopies.setLasting(grid.kv(), ofOther.get(0), "its backup will be frozen");
        long before = messagesOf(client);
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        List<CompletableFuture<Void>> told;
        try {
            freezeOwnerUntil(resumed);
            told = evict(keys);

            assertThat(told.stream().filter(eviction -> !eviction.isDone())).hasSize(Invalidations.MOST);
            assertThat(invalidations.of("kv", keys.get(Invalidations.MOST - 1)))
                    .isSameAs(told.get(Invalidations.MOST - 1));
            assertThat(messagesOf(client) - before).isLessThan(10);
            awaitAll(evict(ofOther));
            assertThat(overlay.has("kv", beyond)).isTrue();
            before = messagesOf(client);
        } finally {
            resumed.complete(null);
        }
        awaitAll(told);
        assertThat(messagesOf(client) - before).isLessThan(keys.size() / 50);
        await().until(() -> !overlay.has("kv", beyond));
        assertNoCopyOf(beyond);
    }

    @Test
    void a_partitions_eviction_drops_locked_copies_and_those_that_only_backups_hold_whoever_sends_it() {
        for (HazelcastInstance sender : List.of(client, other)) {
            String named = newKey();
            List<String> keys = Stream.generate(() -> UUID.randomUUID().toString())
                    .filter(key -> partitionOf(key) == partitionOf(named))
                    .limit(2)
                    .toList();
            keys.forEach(key -> CachedCopies.setLasting(grid.kv(), key, "row"));
            Partitions.expire(owner, keys.get(0));
            List<String> locked = List.of(named, keys.get(1));
            locked.forEach(grid.kv()::lock);

            Evictor.of(sender).evictPartitionOf("kv", named).join();

            keys.forEach(this::assertNoCopyOf);
            locked.forEach(grid.kv()::unlock);
            assertThat(keys).allMatch(key -> "row".equals(grid.kv().get(key)));
        }
    }

    @Test
    void a_query_cache_learns_of_the_rows_whose_evictions_found_no_room() {
        IMap<String, String> plain = client.getMap("plain");
        List<String> keys = Stream.generate(this::newKey).limit(40).toList();
        keys.forEach(key -> plain.set(key, "before the load"));
        QueryCache<String, String> cache = plain.getQueryCache("loaded", Predicates.like("this", "% the load"), true);
        database.execute(SHARD, "UPDATE plain.entries SET value = 'after the load' WHERE value = 'before the load'");
        database.execute(SHARD, "DELETE FROM plain.entries WHERE key = '" + keys.get(0) + "'");
        List<String> backlog = newKeysOf(owner, Invalidations.MOST);
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        List<CompletableFuture<Void>> told;
        try {
            freezeOwnerUntil(resumed);
            told = evict(backlog);
            keys.forEach(key -> assertThat(invalidations.of("plain", key)).isDone());
        } finally {
            resumed.complete(null);
        }
        awaitAll(told);

        await().untilAsserted(() -> assertThat(cache.values()).hasSize(39).containsOnly("after the load"));
        cache.destroy();
    }

    /** As in a client that is being closed, the timer runs nothing. */
    private Invalidations closing() {
        ScheduledExecutorService stopped = Executors.newSingleThreadScheduledExecutor();
        stopped.shutdown();
        lost.clear();
        return new Invalidations(
                Evictor.of(client),
                new Overlay(Duration.ofMillis(1), this::partitionOf),
                stopped,
                (map, reason) -> lost.add(map + ": " + reason));
    }

    @Test
    void closing_waits_for_a_backlog_of_several_messages() {
        List<String> keys = newKeysOf(owner, 3_000);
        CachedCopies.setLasting(grid.kv(), keys.get(2_999), "old");
        Invalidations closing = closing();
        keys.forEach(key -> assertThat(closing.of("kv", key)).isNotDone());

        closing.close();

        assertNoCopyOf(keys.get(2_999));
        assertThat(lost).isEmpty();
    }

    @Test
    void closing_reports_a_frozen_member_and_leaves_it_the_partitions_to_evict() {
        List<String> keys = newKeysOf(owner, 3_000);
        String last = keys.get(2_999);
        CachedCopies.setLasting(grid.kv(), last, "old");
        Invalidations closing = closing();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        try {
            freezeOwnerUntil(resumed);
            keys.forEach(key -> assertThat(closing.of("kv", key)).isNotDone());
            closing.close();
        } finally {
            resumed.complete(null);
        }

        assertThat(lost).containsOnly("kv: " + LostEvictions.CLOSED);
        awaitAll(evict(keys.subList(0, 2_999))); // These follow the calls for the partitions.
        assertNoCopyOf(last);
    }

    private void freezeOwnerUntil(CompletableFuture<Void> resumed) {
        var operations = Partitions.engine(owner).getOperationService();
        IntStream.range(0, operations.getPartitionThreadCount())
                .forEach(thread -> operations.execute(new PartitionTask(thread, resumed::join)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv", "plain"})
    void no_message_joins_an_eviction_that_has_run_and_waits_for_a_backup(String name) {
        String key = newKeysOf(other, 1).get(0);
        IMap<String, String> map = client.getMap(name);
        map.set(key, "row");
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        try {
            freezeOwnerUntil(resumed);
            for (int round = 0; round < 2; round++) {
                assertThat(map.get(key)).isEqualTo("row");
                awaitAll(List.of(invalidations.of(name, key)));

                MapServiceContext maps = Partitions.engine(other)
                        .<MapService>getService(MapService.SERVICE_NAME)
                        .getMapServiceContext();
                boolean held = Partitions.onPartitionThread(
                        other,
                        key,
                        kv -> maps.getRecordStore(kv.getPartitionId(), name).getRecord(maps.toData(key)) != null);
                assertThat(held).isFalse();
            }
            // Otherwise the evictions were answered only when Hazelcast gave the backup up.
            assertThat(Partitions.engine(other).getOperationService().getInvocationRegistry())
                    .filteredOn(invocation -> invocation.op instanceof EvictOperation)
                    .hasSizeGreaterThanOrEqualTo(2);
        } finally {
            resumed.complete(null);
        }
    }

    @Test
    void a_client_without_any_member_keeps_its_keys_in_the_overlay_and_calls_nobody() {
        HazelcastInstance cutOff = newClient();
        Overlay own = new Overlay(Duration.ofMillis(1), this::partitionOf);
        Invalidations waiting = new Invalidations(Evictor.of(cutOff), own, timer, (map, reason) -> {});
        CallIdSequence calls = callsOf(cutOff);
        cutOff.shutdown();
        long before = calls.getLastCallId();
        List<String> keys = newKeysOf(owner, 100);

        keys.forEach(key -> assertThat(waiting.of("kv", key)).isNotDone());

        assertThat(timer.submit(calls::getLastCallId)).succeedsWithin(PATIENCE).isEqualTo(before);
        assertThat(keys).allMatch(key -> own.has("kv", key));
    }

    @Test
    void an_eviction_follows_its_partition_when_the_owner_dies_without_answering() throws Exception {
        HazelcastInstance doomed = grid.join();
        grid.awaitSafe();
        HazelcastInstance informed = newClient();
        try {
            String key = newKeysOf(doomed, 1).get(0);
            CachedCopies.setLasting(grid.kv(), key, "old");
            String neighbour = Partitions.neighbourOf(owner, key);
            grid.kv().set(neighbour, "free");
            CompletableFuture<Void> told;
            try (HeldRow held = HeldRow.of(database, "shard-" + (Partitions.of(owner, key) % 2 + 1), neighbour)) {
                var unused = grid.kv().setAsync(neighbour, "held");
                Partitions.awaitOperations(doomed, key, 1);
                told = invalidationsOf(informed).of("kv", key);
                Partitions.awaitOperations(doomed, key, 2);

                grid.kill(doomed);
                held.letGo();
            }
            grid.awaitSafe();

            awaitAll(List.of(told));
            assertNoCopyOf(key);
        } finally {
            informed.shutdown();
            client.shutdown();
            client = newClient();
            invalidations = invalidationsOf(client);
        }
    }
}
