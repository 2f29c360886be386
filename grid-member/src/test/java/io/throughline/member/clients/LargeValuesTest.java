package io.throughline.member.clients;

import static io.throughline.member.LargeRows.MIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.transaction.HazelcastXAResource;
import com.hazelcast.transaction.TransactionContext;
import com.hazelcast.transaction.TransactionalMap;
import com.hazelcast.transaction.impl.xa.SerializableXID;
import io.throughline.mapstore.XaResources;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.member.LargeRows;
import io.throughline.member.SharedGrid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Calls that come near the limits of members with a heap of 256 MB. {@code FullHeapTest} goes far beyond them. */
@ExtendWith(SharedGrid.Once.class)
@Tag("slow")
class LargeValuesTest {

    private final SharedGrid grid;
    private final IMap<String, String> kv;

    LargeValuesTest(SharedGrid grid) {
        this.grid = grid;
        this.kv = grid.client().getMap("kv");
    }

    @AfterEach
    void members_recover() {
        LargeRows.assertMembersRecover(grid);
    }

    @Test
    void values_that_are_too_large_for_one_query_are_loaded_by_several() {
        IMap<String, HazelcastJsonValue> documents = grid.client().getMap("documents");
        Map<String, HazelcastJsonValue> written = new HashMap<>();
        for (int index = 0; index < 200; index++) {
            String text = "é".repeat(index % 10 == 0 ? 400_000 : index);
            written.put(grid.freshKey(), new HazelcastJsonValue("[" + index + ", \"" + text + "\"]"));
        }
        documents.putAll(written);
        documents.evictAll();

        assertThat(documents.getAll(written.keySet()).equals(written)).isTrue();
        documents.evictAll();
    }

    @Test
    void a_getAll_of_more_than_one_partition_may_load_is_refused() {
        List<String> keys = Stream.generate(grid::freshKey)
                .filter(key -> LargeRows.partitionOf(grid, key) == 7)
                .limit(300)
                .toList();
        LargeRows.insert(grid, keys, MIB);

        assertOverloaded(() -> kv.getAll(Set.copyOf(keys)), "Ask for fewer keys");
        assertThat(kv.get(keys.get(0))).hasSize(MIB);
    }

    @Test
    void a_request_that_is_too_large_is_refused_and_the_connection_goes_on() {
        String key = grid.freshKey();
        IMap<String, byte[]> blobs = grid.client().getMap("blobs");

        CompletableFuture<Void> huge = blobs.setAsync(key, new byte[40 * MIB]).toCompletableFuture();
        blobs.set(key, new byte[] {1});

        assertOverloaded(huge::join, "the request is larger than");
        assertThat(blobs.get(key)).containsExactly(1);
    }

    @Test
    void a_value_that_many_read_at_once_counts_once() {
        String key = grid.freshKey();
        kv.set(key, "x".repeat(MIB));

        List<CompletableFuture<Integer>> lengths = IntStream.range(0, 150)
                .mapToObj(reader -> kv.getAsync(key).thenApply(String::length).toCompletableFuture())
                .toList();

        assertThat(lengths).allSatisfy(length -> assertThat(length.join()).isEqualTo(MIB));
    }

    @Test
    void a_query_whose_answer_does_not_fit_is_refused() {
        List<String> keys = Stream.generate(grid::freshKey)
                .filter(key -> LargeRows.partitionOf(grid, key) == 8)
                .limit(15)
                .toList();
        // Locked entries are not evicted early, and these do not expire, however slow the machine is.
        keys.forEach(kv::lock);
        try {
            keys.forEach(key -> CachedCopies.setLasting(kv, key, "x".repeat(MIB)));

            assertOverloaded(kv::values, "narrower predicate");
            assertThat(kv.keySet()).containsAll(keys);
        } finally {
            keys.forEach(kv::unlock);
        }
    }

    @Test
    void a_processor_is_refused_for_the_size_of_its_answers_and_not_of_its_values() {
        Set<String> keys = Set.copyOf(LargeRows.insertForOneOwner(grid, 45));

        assertOverloaded(() -> kv.executeOnKeys(keys, new LargeRows.Echo()), "Ask for fewer keys");
        assertThat(kv.executeOnKeys(keys, new LargeRows.Length()).values())
                .hasSize(45)
                .containsOnly(MIB);
    }

    @Test
    void xa_transactions_that_have_ended_hold_nothing() throws Exception {
        String value = "x".repeat(MIB);
        HazelcastXAResource resource = XaResources.of(grid.client());
        // Three members hold less than this in open transactions.
        for (byte round = 0; round < 24; round++) {
            Xid id = new SerializableXID(1, new byte[] {round}, new byte[] {0});
            resource.start(id, XAResource.TMNOFLAGS);
            for (int write = 0; write < 3; write++) {
                resource.getTransactionContext().getMap("kv").set(grid.freshKey(), value);
            }
            resource.end(id, XAResource.TMSUCCESS);
            resource.rollback(id);
        }
    }

    @Test
    void a_transaction_that_holds_too_much_is_refused() {
        String value = "x".repeat(MIB);
        TransactionContext transaction = grid.client().newTransactionContext();
        transaction.beginTransaction();
        try {
            TransactionalMap<String, String> map = transaction.getMap("kv");
            assertOverloaded(
                    () -> IntStream.range(0, 20).forEach(index -> map.set(grid.freshKey(), value)), "Roll back");
        } finally {
            transaction.rollbackTransaction();
        }
    }

    @Test
    void a_transaction_that_locks_too_many_large_values_is_refused_and_holds_up_no_small_one() {
        List<String> keys = Stream.generate(grid::freshKey).limit(20).toList();
        keys.forEach(key -> kv.set(key, "x".repeat(MIB)));
        TransactionContext transaction = grid.client().newTransactionContext();
        transaction.beginTransaction();
        try {
            TransactionalMap<String, String> map = transaction.getMap("kv");
            assertOverloaded(() -> keys.forEach(map::getForUpdate), "Roll back");

            assertThat(map.get(keys.getLast())).hasSize(MIB);
            CompletableFuture.runAsync(() -> IntStream.range(0, 20)
                            .forEach(_ -> grid.client()
                                    .executeTransaction(
                                            small -> small.getMap("kv").put(grid.freshKey(), "small"))))
                    .join();
        } finally {
            transaction.rollbackTransaction();
        }
    }

    @Test
    void a_transaction_with_too_many_small_writes_is_refused() {
        TransactionContext transaction = grid.client().newTransactionContext();
        transaction.beginTransaction();
        try {
            TransactionalMap<String, String> map = transaction.getMap("kv");
            String key = grid.freshKey();
            assertOverloaded(
                    () -> IntStream.range(0, 20_000).forEach(index -> map.set(key + index % 10, "x".repeat(900))),
                    "Roll back");
        } finally {
            transaction.rollbackTransaction();
        }
    }

    private static void assertOverloaded(ThrowingCallable call, String words) {
        assertThatThrownBy(call)
                .hasMessageContaining(" OVERLOADED]")
                .hasMessageContaining("MiB, the limit for a heap of")
                .hasMessageContaining(words);
    }
}
