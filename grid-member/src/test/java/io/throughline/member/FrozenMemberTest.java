package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.RoutingMode;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.partition.MigrationListener;
import com.hazelcast.partition.MigrationState;
import com.hazelcast.partition.ReplicaMigrationEvent;
import com.hazelcast.query.Predicates;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.Shard;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.hazelcast.lease.MaxSilence;
import io.throughline.member.process.ExitCode;
import io.throughline.tls.GridTls;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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

/**
 * Five members with TLS are frozen one after the other, so the tests run in order. All heartbeat timeouts and times to live are an hour
 * long. So only the lease can replace a member, and only the lease can keep an old value from being read.
 */
@ExtendWith(SharedGrid.Once.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("faults")
@Tag("gate")
class FrozenMemberTest {

    private static final int MEMBERS = 5;
    private static final Duration SILENCE = Duration.ofSeconds(3);

    private final GridFolder folder = GridFolder.create(MEMBERS);
    private final List<MemberProcess> members = new ArrayList<>();
    private final List<HazelcastInstance> clients = new ArrayList<>();
    private final String password = UUID.randomUUID().toString();
    private final SeparateGrid grid;
    private HazelcastInstance client;
    private IMap<String, String> kv;

    FrozenMemberTest(SharedGrid beside) {
        grid = SeparateGrid.create(
                beside,
                "frozen",
                folder,
                yaml -> yaml.replace("max.no.heartbeat.seconds: 11", "max.no.heartbeat.seconds: 3600")
                        .replace("partition.count: 271", "partition.count: 23"));
    }

    @BeforeAll
    void start() throws Exception {
        folder.keepOnlyTheSimpleMaps();
        Files.writeString(
                folder.configDirectory().resolve("throughline.yaml"),
                "  cached: {value-format: text, whole-map-calls: memory}\nmembers: 5\npartitions: 23\n",
                APPEND);
        grid.secureWith(
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(Path::of)
                        .toList(),
                password);
        for (int number = 1; number <= MEMBERS; number++) {
            members.add(folder.member(number)
                    .systemProperty(MaxSilence.PROPERTY, Long.toString(SILENCE.toSeconds()))
                    .start()
                    .awaitJoined(PATIENCE));
            folder.endMigrations(folder.configDirectory());
        }
        members.forEach(member -> member.awaitReady(PATIENCE));
        client = clientOf(members.get(MEMBERS - 1), RoutingMode.ALL_MEMBERS);
        kv = client.getMap("cached");
    }

    @AfterAll
    void close() throws Exception {
        clients.forEach(HazelcastInstance::shutdown);
        signalMachinesOf(members, "KILL");
        grid.close();
    }

    @Test
    @Order(1)
    void a_pause_of_all_members_expels_nobody_and_fails_no_call() throws Exception {
        String key = writtenKeyOf(members.get(0));

        signalMachinesOf(members, "STOP");
        Future<String> waiting = kv.getAsync(key).toCompletableFuture();
        await().during(SILENCE.multipliedBy(2)).until(() -> !waiting.isDone());
        signalMachinesOf(members, "CONT");

        assertThat(resultOf(waiting)).isEqualTo("old");
        assertSizeStays(MEMBERS);
    }

    @Test
    @Order(2)
    void a_frozen_oldest_member_is_replaced_and_serves_no_old_value_when_it_resumes() throws Exception {
        MemberProcess oldest = members.get(0);
        String key = writtenKeyOf(oldest);
        IMap<String, String> throughIt =
                clientOf(oldest, RoutingMode.SINGLE_MEMBER).getMap("cached");
        List<Supplier<Object>> reads = List.of(
                () -> throughIt.get(key),
                () -> throughIt.getAll(Set.of(key)).values(),
                () -> throughIt.getEntryView(key).getValue(),
                () -> List.copyOf(
                        throughIt.values(Predicates.partitionPredicate(key, Predicates.equal("__key", key)))));
        reads.forEach(read -> assertThat(read.get().toString()).contains("old"));

        signalMachinesOf(List.of(oldest), "STOP");
        // It could have stored this value, and frozen before it sent the backups.
        for (Shard shard : grid.beside().shards().shards()) {
            grid.beside()
                    .sql(shard.name(), grid.database())
                    .update("UPDATE cached.entries SET value = 'stored' WHERE key = ?", key);
        }
        await().ignoreExceptions().until(() -> !owns(oldest, key));
        String replaced = kv.put(key, "new");
        List<CompletableFuture<Object>> late = reads.stream()
                .map(read -> CompletableFuture.supplyAsync(read, Daemons.threadPerTask("late-read"))
                        .exceptionally(failure -> "failed"))
                .toList();
        await().during(Duration.ofMillis(500)).until(() -> late.stream().noneMatch(Future::isDone));
        signalMachinesOf(List.of(oldest), "CONT");

        assertThat(resultOf(oldest.exitCode())).isEqualTo(ExitCode.FENCED.status());
        assertAll(
                () -> assertThat(replaced)
                        .as("the value that its successor found")
                        .isEqualTo("stored"),
                () -> assertThat(late)
                        .allSatisfy(
                                read -> assertThat(resultOf(read).toString()).containsAnyOf("new", "failed")));
    }

    @Test
    @Order(3)
    void an_expelled_member_is_ended_so_that_the_calls_in_its_sockets_go_to_its_successor() throws Exception {
        MemberProcess frozen = members.get(2);
        String key = writtenKeyOf(frozen);
        IMap<String, String> connectedToItFirst =
                clientOf(frozen, RoutingMode.ALL_MEMBERS).getMap("cached");
        Future<Long> firstCopy = timeOfFirstNewBackupAmong(3);

        long began = System.nanoTime();
        frozen.pause();
        // Their backups fill its receive buffers, behind which an orderly close would wait.
        for (int i = 0; i < 60; i++) {
            var unused = kv.setAsync("large-" + i, "x".repeat(100_000));
        }

        assertThat(resultOf(connectedToItFirst.getAsync(key).toCompletableFuture()))
                .isEqualTo("old");
        assertThat(frozen.exitCode()).succeedsWithin(PATIENCE);
        assertThat(Duration.ofNanos(resultOf(firstCopy) - began))
                .as("the time that new backup replicas have left to those calls")
                .isGreaterThan(SILENCE.plusSeconds(2));
    }

    @Test
    @Order(4)
    void a_member_that_the_majority_needs_is_neither_expelled_nor_ended() {
        MemberProcess needed = members.get(3);
        String key = writtenKeyOf(needed);

        needed.pause();
        assertSizeStays(3);
        needed.resume();

        await().ignoreExceptions().until(() -> "old".equals(kv.get(key)));
        assertThat(owns(needed, key)).isTrue();
    }

    private Future<Long> timeOfFirstNewBackupAmong(int size) {
        CompletableFuture<Long> time = new CompletableFuture<>();
        client.getPartitionService().addMigrationListener(new MigrationListener() {
            @Override
            public void replicaMigrationCompleted(ReplicaMigrationEvent event) {
                if (event.getReplicaIndex() > 0
                        && client.getCluster().getMembers().size() == size) {
                    time.complete(System.nanoTime());
                }
            }

            @Override
            public void replicaMigrationFailed(ReplicaMigrationEvent event) {}

            @Override
            public void migrationStarted(MigrationState state) {}

            @Override
            public void migrationFinished(MigrationState state) {}
        });
        return time;
    }

    private void assertSizeStays(int size) {
        await().during(SILENCE.plusSeconds(2))
                .until(() -> client.getCluster().getMembers().size() == size);
    }

    private String writtenKeyOf(MemberProcess owner) {
        members.stream().filter(MemberProcess::isAlive).forEach(member -> member.awaitReady(PATIENCE));
        String key = await().ignoreExceptions().until(() -> UUID.randomUUID().toString(), any -> owns(owner, any));
        CachedCopies.setLasting(kv, key, "old");
        return key;
    }

    private boolean owns(MemberProcess member, String key) {
        return member.address()
                .endsWith(":"
                        + client.getPartitionService()
                                .getPartition(key)
                                .getOwner()
                                .getAddress()
                                .getPort());
    }

    private HazelcastInstance clientOf(MemberProcess first, RoutingMode routing) {
        ClientConfig config = new ClientConfig()
                .setClusterName("throughline")
                .setProperty("hazelcast.client.heartbeat.timeout", "3600000");
        config.getNetworkConfig()
                .addAddress(first.address())
                .getClusterRoutingConfig()
                .setRoutingMode(routing);
        // A member that finds itself alone tells its client of no other, and that client would wait for it for ever.
        config.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(5_000);
        HazelcastInstance connected = HazelcastClient.newHazelcastClient(
                GridTls.login(config, folder.configDirectory().resolve("tls/ca.pem"), "throughline_admin", password));
        clients.add(connected);
        return connected;
    }

    /** Signals the members and their watchdogs at once, as if their machines had stopped or resumed. */
    private static void signalMachinesOf(List<MemberProcess> members, String signal) throws Exception {
        String pids = members.stream()
                .filter(MemberProcess::isAlive)
                .flatMap(member -> ProcessHandle.of(member.pid()).stream())
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .map(process -> Long.toString(process.pid()))
                .collect(Collectors.joining(" "));
        new ProcessBuilder("/bin/sh", "-c", "kill -s " + signal + " " + pids)
                .start()
                .waitFor();
        if (signal.equals("STOP")) {
            members.forEach(member -> member.identity().pause()); // This waits until every thread has stopped.
        }
    }
}
