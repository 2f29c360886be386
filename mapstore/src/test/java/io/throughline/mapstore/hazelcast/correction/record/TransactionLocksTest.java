package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.BEYOND_PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static io.throughline.mapstore.hazelcast.Partitions.inBackground;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.ReadOnly;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryUpdatedListener;
import com.hazelcast.transaction.TransactionContext;
import com.hazelcast.transaction.TransactionOptions;
import com.hazelcast.transaction.TransactionalMap;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each test holds up a store in the key's partition, so that the operations under test wait in its queue in a known order. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TransactionLocksTest {

    private EmbeddedGrid grid;
    private HazelcastInstance member;
    private HazelcastInstance client;
    private IMap<String, String> kv;
    private String key;
    private int arrived;

    @BeforeAll
    void start(GridDatabase database) {
        // A call that nothing wakes would be sent again after its timeout.
        grid = EmbeddedGrid.start(
                database,
                1,
                yaml -> yaml + "write: {timeout: 60s}\n",
                config -> config.setProperty(
                        "hazelcast.operation.call.timeout.millis", Long.toString(BEYOND_PATIENCE.toMillis())));
        member = grid.member(0);
        client = grid.newClient();
        kv = client.getMap("kv");
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    @BeforeEach
    void counterAtZero() {
        key = Partitions.newKey(member);
        CachedCopies.setLasting(kv, key, "0");
        arrived = 0;
    }

    @Test
    void a_write_that_arrives_after_a_transaction_has_asked_for_the_lock_waits_for_its_commit() throws Exception {
        Future<String> transaction;
        Future<Boolean> replace;
        try (HeldRow held = holdUpThePartition()) {
            transaction = arrive(this::increment);
            replace = arrive(() -> kv.replace(key, "0", "1"));
            held.letGo();
        }

        assertThat(resultOf(transaction)).isEqualTo("1");
        assertThat(resultOf(replace)).isFalse();
    }

    @Test
    void a_one_phase_transaction_of_a_client_reads_a_key_without_waiting_for_its_own_lock() {
        TransactionContext transaction = client.newTransactionContext(
                new TransactionOptions().setTransactionType(TransactionOptions.TransactionType.ONE_PHASE));
        transaction.beginTransaction();
        TransactionalMap<String, String> map = transaction.getMap("kv");

        assertThat(map.replace(key, "other", "1")).isFalse();
        assertThat(map.get(key)).isEqualTo("0");
        assertThat(map.containsKey(key)).isTrue();
        assertThat(kv.isLocked(key)).isTrue();
        transaction.commitTransaction();
    }

    @Test
    void transactions_on_one_key_wait_for_each_other() throws Exception {
        List<Future<String>> transactions;
        try (HeldRow held = holdUpThePartition()) {
            transactions = List.of(arrive(this::increment), arrive(this::increment), arrive(this::increment));
            held.letGo();
        }

        assertThat(transactions).map(each -> resultOf(each)).containsExactly("1", "2", "3");
        assertThat(kv.isLocked(key)).isFalse();
    }

    @Test
    void transactions_that_wait_for_a_lock_go_on_one_by_one_when_it_is_released() throws Exception {
        kv.lock(key);
        List<Future<String>> transactions = List.of(arrive(this::increment), arrive(this::increment));

        kv.unlock(key);

        assertThat(transactions).map(each -> resultOf(each)).containsExactly("1", "2");
        assertThat(kv.isLocked(key)).isFalse();
    }

    @Test
    void a_key_that_a_transaction_has_asked_for_cannot_be_locked() throws Exception {
        Future<String> transaction;
        try (HeldRow held = holdUpThePartition()) {
            transaction = arrive(this::increment);
            assertThat(kv.tryLock(key)).isFalse();
            held.letGo();
        }

        assertThat(resultOf(transaction)).isEqualTo("1");
    }

    @Test
    void the_holder_of_a_lock_reads_the_writes_that_arrived_before_it_locked() throws Exception {
        Future<String> get;
        Future<String> processor;
        try (HeldRow held = holdUpThePartition()) {
            Future<?> unused = arrive(() -> kv.put(key, "earlier"));
            assertThat(kv.tryLock(key)).isTrue();
            get = kv.getAsync(key).toCompletableFuture();
            processor = kv.submitToKey(key, new Reads()).toCompletableFuture();
            await().until(() -> processor.isDone() || queued() == 4);
            held.letGo();
        }

        assertThat(List.of(get, processor)).map(read -> resultOf(read)).containsOnly("earlier");
        kv.unlock(key);
    }

    @Test
    void a_commit_keeps_its_lock_until_it_is_stored() throws Exception {
        Future<String> transaction;
        try (HeldRow held = HeldRow.of(grid.database(), SHARD, key)) {
            transaction = inBackground(this::increment);
            awaitAStoreThatWaits();
            assertThat(kv.tryLock(key)).isFalse();
            held.letGo();
        }

        assertThat(resultOf(transaction)).isEqualTo("1");
        assertThat(kv.isLocked(key)).isFalse();
    }

    @Test
    void a_write_that_a_commit_wakes_takes_its_turn_in_the_queue_and_tells_listeners() throws Exception {
        List<String> heard = new CopyOnWriteArrayList<>();
        kv.addEntryListener((EntryUpdatedListener<String, String>) event -> heard.add(event.getValue()), key, true);
        TransactionContext transaction = begin();
        transaction.getMap("kv").set(key, "committed");
        Future<String> put = arrive(() -> kv.put(key, "woken"));

        transaction.commitTransaction();

        assertThat(resultOf(put)).isEqualTo("committed");
        await().until(() -> heard, List.of("committed", "woken")::equals);
    }

    @Test
    void a_commit_that_is_refused_wakes_the_writes_that_wait_for_its_lock() throws Exception {
        TransactionContext transaction = begin();
        transaction.getMap("kv").set(key, "text with a \0 in it");
        Future<String> put = arrive(() -> kv.put(key, "woken"));

        assertThatThrownBy(transaction::commitTransaction).hasMessageContaining("VALUE_TEXT_INVALID");

        assertThat(resultOf(put)).isEqualTo("0");
        transaction.rollbackTransaction();
    }

    @Test
    void a_transaction_does_not_read_an_entry_that_had_expired_before_it_locked() {
        // Hazelcast's own sweeps are 5 s apart, and take a few partitions each.
        kv.set(key, "0");
        CachedCopies.endIn(kv, key, Duration.ZERO);
        grid.database().execute(SHARD, "UPDATE kv.entries SET value = '41' WHERE key = '" + key + "'");
        await().until(() -> Partitions.onPartitionThread(
                member,
                key,
                store -> store.getRecord(Partitions.engine(member).toData(key)) == null
                        || store.isExpired(Partitions.engine(member).toData(key), System.currentTimeMillis(), false)));

        assertThat(increment()).isEqualTo("42");
    }

    @Test
    void a_transaction_inside_a_lock_of_the_same_thread_leaves_that_lock() {
        kv.lock(key);

        assertThat(List.of(increment(), increment())).containsExactly("1", "2");

        assertThat(kv.isLocked(key)).isTrue();
        kv.unlock(key);
        assertThat(kv.isLocked(key)).isFalse();
    }

    private String increment() {
        TransactionContext transaction = begin();
        TransactionalMap<String, String> map = transaction.getMap("kv");
        String next = Integer.toString(Integer.parseInt(map.getForUpdate(key)) + 1);
        map.set(key, next);
        transaction.commitTransaction();
        return next;
    }

    /** The timeout of a transaction also ends its locks. */
    private TransactionContext begin() {
        TransactionContext transaction =
                client.newTransactionContext(new TransactionOptions().setTimeout(BEYOND_PATIENCE.toSeconds(), SECONDS));
        transaction.beginTransaction();
        return transaction;
    }

    private HeldRow holdUpThePartition() throws SQLException {
        String neighbour = Partitions.neighbourOf(member, key);
        kv.set(neighbour, "old");
        HeldRow held = HeldRow.of(grid.database(), SHARD, neighbour);
        Future<?> unused = arrive(() -> kv.put(neighbour, "new"));
        return held;
    }

    private <T> Future<T> arrive(Callable<T> call) {
        Future<T> result = inBackground(call);
        Partitions.awaitOperations(member, key, ++arrived);
        return result;
    }

    private int queued() {
        return Partitions.onPartitionThread(
                member, key, store -> store.getOffloadedOperations().size());
    }

    private void awaitAStoreThatWaits() {
        await().until(() -> grid.database().sum("SELECT count(*) FROM pg_locks WHERE NOT granted") > 0);
    }

    private static final class Reads implements EntryProcessor<String, String, String>, ReadOnly {

        @Override
        public String process(Map.Entry<String, String> entry) {
            return entry.getValue();
        }

        @Override
        public @Nullable EntryProcessor<String, String, String> getBackupProcessor() {
            return null;
        }
    }
}
