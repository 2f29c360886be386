package io.throughline.mapstore.hazelcast.correction.cluster;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.hazelcast.client.config.RoutingMode;
import com.hazelcast.cluster.Address;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.core.MemberLeftException;
import com.hazelcast.internal.services.ClientAwareService;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.operation.EntryOperation;
import com.hazelcast.spi.impl.operationservice.impl.Invocation;
import com.hazelcast.transaction.impl.TransactionManagerServiceImpl;
import io.throughline.mapstore.fixture.BlindCall;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.ValueCall;
import io.throughline.mapstore.hazelcast.Partitions;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.StreamSupport;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first member calls, and only the third is killed. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class MemberRetriesTest {

    private record Sent(String name, String key, Future<?> answer, List<String> rows) {}

    private EmbeddedGrid grid;
    private HazelcastInstance caller;
    private HazelcastInstance client;
    private IMap<String, String> kv;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 3, yaml -> yaml + "partitions: 127\nwrite: {timeout: 60s}\n");
        caller = grid.member(0);
        client = clientOf(caller);
        kv = grid.kv();
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    @Test
    void a_stored_call_whose_owner_dies_before_its_answer_is_unknown() throws Exception {
        grid.awaitSafe();
        HazelcastInstance owner = grid.member(2);
        IMap<String, String> passedOn = client.getMap("kv");
        List<String> keys = grid.keysOf(owner, "lost-");
        keys.forEach(key -> kv.set(key, ValueCall.BEFORE));
        Iterator<String> free = keys.iterator();
        String absent = free.next();
        kv.delete(absent);

        String locked = free.next();
        CompletableFuture<Boolean> hasLocked = new CompletableFuture<>();
        CompletableFuture<Boolean> mayCommit = new CompletableFuture<>();
        Future<?> commit = Partitions.inBackground(() -> caller.executeTransaction(transaction -> {
            transaction.getMap("kv").set(locked, "y");
            hasLocked.complete(true);
            return mayCommit.join();
        }));
        resultOf(hasLocked);

        List<Sent> calls = new ArrayList<>();
        try (HeldRow first = HeldRow.ofEveryWrite(grid.database(), SHARD);
                HeldRow second = HeldRow.ofEveryWrite(grid.database(), "shard-2")) {
            for (ValueCall call : ValueCall.values()) {
                String key = free.next();
                calls.add(unanswered(owner, call.name(), key, () -> call.on(kv, key), call.rows()));
            }
            calls.add(unanswered(owner, "putIfAbsent", absent, () -> kv.putIfAbsent(absent, "y"), List.of("y")));
            String ofClient = free.next();
            calls.add(unanswered(
                    owner, "passed on", ofClient, () -> ValueCall.PROCESSOR.on(passedOn, ofClient), List.of("x!")));
            String ofMany = free.next();
            calls.add(unanswered(owner, "executeOnKeys", ofMany, () -> exclaim(kv, ofMany), List.of("x!")));
            for (BlindCall call : List.of(BlindCall.SET, BlindCall.PUT_ALL, BlindCall.REMOVE_ALL)) {
                String key = free.next();
                calls.add(unanswered(
                        owner, call.name(), key, Executors.callable(() -> call.on(caller, key)), call.rows()));
            }
            mayCommit.complete(true);
            calls.add(unanswered(owner, "commit", locked, commit::get, List.of("y")));
            first.letGo();
            second.letGo();
        }
        calls.forEach(call -> Partitions.awaitOperations(owner, call.key(), 0));

        grid.kill(owner);

        SoftAssertions all = new SoftAssertions();
        for (Sent call : calls) {
            all.assertThat(catchThrowable(() -> resultOf(call.answer())))
                    .as(call.name())
                    .hasStackTraceContaining(IndeterminateOperationStateException.class.getName() + ": [UNKNOWN ");
            all.assertThat(Partitions.rows(grid.database(), call.key()))
                    .as(call.name())
                    .isEqualTo(call.rows());
        }
        all.assertAll();
        assertThat(kv.isLocked(locked)).isFalse();
    }

    /** The other members would send the commit's writes again, and wait for them behind the held ones. */
    @Test
    void a_clients_commit_is_not_repeated_when_that_client_leaves() throws Exception {
        grid.awaitSafe();
        List<String> keys = grid.keysOn(caller, SHARD, "committed-", 2);
        keys.forEach(key -> kv.set(key, ValueCall.BEFORE));
        Future<?> commit;
        try (HeldRow held = HeldRow.ofEveryWrite(grid.database(), SHARD)) {
            commit = Partitions.inBackground(() -> client.executeTransaction(transaction -> {
                keys.forEach(key -> transaction.getMap("kv").set(key, "y"));
                return true;
            }));
            await().until(() -> grid.database().sum("SELECT count(*) FROM pg_locks WHERE NOT granted") > 0);

            for (HazelcastInstance member : grid.members()) {
                Partitions.engine(member)
                        .<ClientAwareService>getService(TransactionManagerServiceImpl.SERVICE_NAME)
                        .clientDisconnected(client.getLocalEndpoint().getUuid());
            }

            assertThat(commit).isNotDone();
            held.letGo();
        }
        resultOf(commit);
    }

    private static Object exclaim(IMap<String, String> map, String key) {
        return map.executeOnKeys(Set.of(key), entry -> entry.setValue(entry.getValue() + "!"));
    }

    /** Makes a call, and has its owner drop the answer, as if the owner had died just before it. */
    private static Sent unanswered(
            HazelcastInstance owner, String name, String key, Callable<?> call, List<String> rows) {
        Future<?> answer = Partitions.inBackground(call);
        Partitions.awaitOperations(owner, key, 1);
        Partitions.onPartitionThread(
                owner,
                key,
                store ->
                        store.getOffloadedOperations().iterator().next().setOperationResponseHandler((same, no) -> {}));
        return new Sent(name, key, answer, rows);
    }

    private HazelcastInstance clientOf(HazelcastInstance member) {
        Address address = member.getCluster().getLocalMember().getAddress();
        return grid.newClient(config -> config.setProperty("hazelcast.client.shuffle.member.list", "false")
                .getNetworkConfig()
                .setAddresses(List.of(address.getHost() + ":" + address.getPort()))
                .getClusterRoutingConfig()
                .setRoutingMode(RoutingMode.SINGLE_MEMBER));
    }

    /** Hazelcast starts a retry for each sign that an earlier target has left, and one of them may come late. */
    @ParameterizedTest(name = "at member {0}")
    @ValueSource(ints = {0, 1})
    void a_call_that_was_turned_away_is_sent_again_but_not_by_a_late_retry(int member) throws Exception {
        grid.awaitSafe();
        HazelcastInstance owner = grid.member(member);
        String key = grid.keyOn(owner, SHARD);
        kv.set(key, ValueCall.BEFORE);
        long before = Partitions.operationsRun(owner, key);
        Partitions.markMigrating(owner, key);

        Future<String> answer;
        try (HeldRow held = HeldRow.ofEveryWrite(grid.database(), SHARD)) {
            answer = Partitions.inBackground(() -> ValueCall.PROCESSOR.on(kv, key));
            await().until(() -> Partitions.operationsRun(owner, key) > before + 2);
            Partitions.clearMigrating(owner, key);
            Partitions.awaitOperations(owner, key, 1);
            Invocation<?> call = processorsInvocation();
            long id = call.op.getCallId();

            Method tell = Invocation.class.getDeclaredMethod("notifyError", Object.class);
            tell.setAccessible(true);
            tell.invoke(call, new MemberLeftException("an earlier target"));

            // Each try has a new id, and a retry comes within 500 ms.
            await().during(Duration.ofSeconds(1)).until(() -> call.op.getCallId() == id);
            held.letGo();
        }

        assertThat(resultOf(answer)).isEqualTo("x");
        assertThat(Partitions.rows(grid.database(), key)).containsExactly("x!");
    }

    private Invocation<?> processorsInvocation() {
        return StreamSupport.stream(
                        Partitions.engine(caller)
                                .getOperationService()
                                .getInvocationRegistry()
                                .spliterator(),
                        false)
                .filter(call -> call.op instanceof EntryOperation)
                .findAny()
                .orElseThrow();
    }
}
