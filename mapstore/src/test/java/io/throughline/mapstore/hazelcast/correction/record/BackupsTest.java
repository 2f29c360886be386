package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static java.util.concurrent.TimeUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.EntryBackupOperation;
import com.hazelcast.map.impl.operation.SetTtlBackupOperation;
import com.hazelcast.query.Predicates;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.transaction.TransactionContext;
import io.micrometer.core.instrument.Counter;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.PassiveInterceptor;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** When a call has returned, no backup holds anything but the row. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BackupsTest {

    private static final EntryProcessor<String, String, Void> ADDS_ONE = entry -> {
        entry.setValue(Integer.toString(entry.getValue() == null ? 1 : Integer.parseInt(entry.getValue()) + 1));
        return null;
    };

    private static final EntryProcessor<String, String, String> REMOVES = entry -> entry.setValue(null);

    private EmbeddedGrid grid;
    private HazelcastInstance client;
    private IMap<String, String> kv;
    private String key;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 3);
        grid.kv().set("first", "put");
        // No backup may be excused here, however slow it is.
        grid.member(0)
                .getCluster()
                .getMembers()
                .forEach(member -> database.execute("shard-1", """
                INSERT INTO throughline.backup_claim VALUES ('%s', false, 'infinity')
                ON CONFLICT (member) DO UPDATE SET excused = false, ends_at = 'infinity'""".formatted(member.getUuid())));
        grid.awaitSafe();
        client = grid.newClient();
        kv = client.getMap("kv");
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    @BeforeEach
    void fiveEverywhere() {
        key = Partitions.newKey(client);
        CachedCopies.setLasting(kv, key, "5");
    }

    @TestFactory
    Stream<DynamicTest> a_processor_that_adds_one_adds_one_on_backups_that_lack_the_entry() {
        return each(
                Map.of(
                        "executeOnKey", (map, key) -> map.executeOnKey(key, ADDS_ONE),
                        "executeOnKeys", (map, key) -> map.executeOnKeys(Set.of(key), ADDS_ONE),
                        "executeOnEntries",
                                (map, key) -> map.executeOnEntries(ADDS_ONE, Predicates.equal("__key", key)),
                        "without a backup processor", (map, key) -> map.executeOnKey(key, new AddsOnTheOwnerOnly()),
                        "called by a processor", (_, key) -> executeNested(key, ADDS_ONE),
                        "called by a processor, without a backup processor",
                                (_, key) -> executeNested(key, new AddsOnTheOwnerOnly())),
                () -> backups().forEach(backup -> Partitions.expire(backup, key)),
                "6");
    }

    private void executeNested(String key, EntryProcessor<String, String, ?> processor) {
        IMap<String, String> inside = grid.ownersOf(key).getFirst().getMap("kv");
        inside.executeOnKey(Partitions.neighbourOf(client, key), _ -> inside.executeOnKey(key, processor));
    }

    @TestFactory
    Stream<DynamicTest> what_is_deleted_or_evicted_leaves_the_backups_even_if_the_owner_lacks_it() {
        return each(
                Map.of(
                        "delete",
                        IMap::delete,
                        "remove",
                        IMap::remove,
                        "remove if same",
                        (map, key) -> map.remove(key, "5"),
                        "evict",
                        IMap::evict,
                        "executeOnKey",
                        (map, key) -> map.executeOnKey(key, REMOVES),
                        "executeOnKeys",
                        (map, key) -> map.executeOnKeys(Set.of(key), REMOVES)),
                () -> Partitions.expire(owner(), key),
                null);
    }

    private Stream<DynamicTest> each(
            Map<String, BiConsumer<IMap<String, String>, String>> calls, Runnable before, @Nullable String expected) {
        Map<String, Function<HazelcastInstance, HazelcastInstance>> callers = Map.of(
                "client",
                owner -> client,
                "owner",
                owner -> owner,
                "backup",
                owner -> backups().get(0));
        return calls.entrySet().stream()
                .flatMap(call -> callers.entrySet().stream()
                        .map(caller -> DynamicTest.dynamicTest(call.getKey() + " by the " + caller.getKey(), () -> {
                            fiveEverywhere();
                            before.run();
                            call.getValue()
                                    .accept(caller.getValue().apply(owner()).getMap("kv"), key);
                            assertThat(copies(key)).containsOnly(expected);
                        })));
    }

    @Test
    void a_processor_that_changes_some_keys_of_a_partition_and_removes_others_is_copied_whole() {
        List<String> removed = List.of(Partitions.neighbourOf(client, key), Partitions.neighbourOf(client, key));
        removed.forEach(other -> kv.set(other, "remove me"));

        kv.executeOnKeys(
                Set.of(key, removed.get(0), removed.get(1)),
                entry -> entry.setValue(entry.getValue().equals("5") ? "6" : null));

        assertThat(copies(key)).containsOnly("6");
        assertThat(removed.stream().flatMap(other -> copies(other).stream())).containsOnlyNulls();
    }

    @Test
    void a_call_on_many_partitions_returns_only_when_the_backups_have_its_result() throws Exception {
        HazelcastInstance backup = backups().get(0);
        CompletableFuture<Void> release = new CompletableFuture<>();
        Partitions.engine(backup)
                .getOperationService()
                .execute(new PartitionTask(Partitions.of(client, key), release::join));
        Future<?> call;
        try {
            call = kv.submitToKeys(Set.of(key), ADDS_ONE).toCompletableFuture();
            await().until(() -> "6".equals(Partitions.inMemory(owner(), key)));
            // This call takes the same way as the answer would, and ends after it.
            kv.executeOnKeys(Set.of(key), entry -> null);
            assertThat(call).isNotDone();
        } finally {
            release.complete(null);
        }
        resultOf(call);
    }

    @Test
    void a_commit_is_backed_up_though_a_put_all_has_passed_its_lock() {
        TransactionContext transaction = client.newTransactionContext();
        transaction.beginTransaction();
        transaction.getMap("kv").set(key, "committed");
        grid.kv().putAll(Map.of(key, "passed the lock"));

        transaction.commitTransaction();

        assertThat(copies(key)).containsOnly("committed");
    }

    @Test
    void set_ttl_takes_the_row_as_it_is_and_writes_nothing() {
        grid.database().execute(SHARD, "UPDATE kv.entries SET value = 'by SQL' WHERE key = '" + key + "'");

        assertThat(kv.setTtl(key, 0, HOURS)).isTrue();

        assertThat(grid.database().query(SHARD, "SELECT value FROM kv.entries WHERE key = '" + key + "'"))
                .containsExactly("by SQL");
        assertThat(copies(key)).containsOnly("by SQL");
    }

    @Test
    void set_ttl_does_not_apply_an_interceptor_to_the_row_again() {
        String interceptor = kv.addInterceptor(new AppendsOnPut());
        try {
            kv.set(key, "row");
            kv.setTtl(key, 0, HOURS);
        } finally {
            kv.removeInterceptor(interceptor);
        }

        assertThat(copies(key)).containsOnly("row!");
    }

    @Test
    void clear_leaves_no_backup_of_a_key_that_was_locked_while_its_row_was_deleted() throws Exception {
        Future<?> clear;
        Counter retries = grid.meters()
                .get("throughline.batch.retries")
                .tag("shard", SHARD)
                .counter();
        double before = retries.count();
        try (HeldRow held = HeldRow.of(grid.database(), SHARD, key)) {
            clear = Partitions.inBackground(() -> {
                kv.clear();
                return null;
            });
            // A delete waits in PostgreSQL for only 100 ms, which a poll of pg_locks can miss. Then its batch counts as
            // retried.
            await().until(() -> retries.count() > before);
            kv.lock(key);
            Partitions.expire(owner(), key);
            held.letGo();
        }
        resultOf(clear);

        assertThat(copies(key)).containsOnlyNulls();
        assertThat(Partitions.<Long>onPartitionThread(owner(), key, store -> store.getOwnedEntryCost()))
                .isZero();
        kv.unlock(key);
    }

    @Test
    void a_backup_neither_loads_nor_keeps_a_result_of_its_own() throws Exception {
        HazelcastInstance backup = backups().get(0);
        Data data = Partitions.engine(backup).toData(key);
        try (Connection sql = grid.database().connect(SHARD);
                Statement statement = sql.createStatement()) {
            sql.setAutoCommit(false);
            statement.execute("LOCK TABLE kv.entries");
            for (boolean inMemory : List.of(true, false)) {
                runOnBackup(backup, new EntryBackupOperation("kv", data, ADDS_ONE));
                runOnBackup(backups().get(1), new SetTtlBackupOperation("kv", data, 60_000));
                assertThat(backups().stream().map(member -> Partitions.inMemory(member, key)))
                        .as("in memory before: %s", inMemory)
                        .containsOnlyNulls();
            }
        }
    }

    private void runOnBackup(HazelcastInstance backup, Operation operation) throws Exception {
        operation.setValidateTarget(false).setPartitionId(Partitions.of(client, key));
        resultOf(Partitions.engine(backup)
                .getOperationService()
                .invokeOnTarget(
                        MapService.SERVICE_NAME,
                        operation.setReplicaIndex(1),
                        backup.getCluster().getLocalMember().getAddress()));
    }

    private HazelcastInstance owner() {
        return grid.ownersOf(key).get(0);
    }

    private List<HazelcastInstance> backups() {
        return grid.members().stream().filter(member -> member != owner()).toList();
    }

    private List<String> copies(String of) {
        return grid.members().stream()
                .map(member -> Partitions.inMemory(member, of))
                .toList();
    }

    private static final class AppendsOnPut extends PassiveInterceptor {

        @Override
        public Object interceptPut(@Nullable Object oldValue, Object newValue) {
            return newValue + "!";
        }
    }

    private static final class AddsOnTheOwnerOnly implements EntryProcessor<String, String, Void> {

        @Override
        public Void process(Map.Entry<String, String> entry) {
            return ADDS_ONE.process(entry);
        }

        @Override
        public @Nullable EntryProcessor<String, String, Void> getBackupProcessor() {
            return null;
        }
    }
}
