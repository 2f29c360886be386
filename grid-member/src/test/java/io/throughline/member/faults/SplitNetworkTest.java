package io.throughline.member.faults;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.hazelcast.map.IMap;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionException;
import io.throughline.member.SharedGrid;
import io.throughline.member.SplittableGrid;
import io.throughline.member.process.ExitCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Clients of each side go on putting and getting the same keys while the network between the members is split. Without the
 * majority that fencing takes, the three that hear nobody fence each other; without the look at its own row, the one that
 * was replaced does not end.
 */
@ExtendWith(SharedGrid.Once.class)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class SplitNetworkTest {

    /** The split-brain protection's tolerance of 4 s, a look each second, and the calls that are under way. */
    private static final Duration REFUSED_WITHIN = Duration.ofSeconds(6);

    private static final Duration DROPPED_WITHIN = Duration.ofSeconds(30);
    /** Silence as above, and five heartbeats for the oldest member to hear from both. */
    private static final Duration CUT_RESOLVED_WITHIN = Duration.ofSeconds(45);

    private SplittableGrid grid;
    private SplitClients clients;
    private final Map<Integer, Long> refusedSince = new HashMap<>();

    @BeforeAll
    void start(SharedGrid beside) {
        grid = SplittableGrid.start(beside);
    }

    @AfterAll
    void close() {
        grid.close();
    }

    @BeforeEach
    void begin() {
        clients = new SplitClients(grid);
        await().untilAsserted(() -> assertAllServed(1, 2, 3));
    }

    @AfterEach
    void end() {
        clients.close();
        grid.heal();
        grid.restore();
    }

    @Test
    @Tag("gate")
    void two_go_on_without_the_third_which_refuses_and_ends_when_it_hears_that_it_was_replaced() throws Exception {
        grid.split(List.of(Set.of(1, 2), Set.of(3)));

        awaitRefused(3);
        await().untilAsserted(() -> assertMoreServed(1, 2));
        // Its shards are in reach, and one of them says so: no need for the network to heal.
        assertThat(resultOf(grid.member(3).exitCode())).isEqualTo(ExitCode.FENCED.status());
        assertServedNothingSince(3);
        grid.heal();
        grid.restore();

        assertNothingLost();
    }

    @Tag("soak")
    @Test
    void three_that_each_hear_nobody_all_refuse_and_none_takes_the_others_place() throws Exception {
        List<Long> fencesBefore = fences();
        grid.split(List.of(Set.of(1), Set.of(2), Set.of(3)));

        awaitRefused(1);
        awaitRefused(2);
        awaitRefused(3);
        await().atMost(DROPPED_WITHIN)
                .untilAsserted(() -> assertThat(grid.members())
                        .allSatisfy(member ->
                                assertThat(SplittableGrid.sizeSeenBy(member)).isEqualTo(1)));
        assertThat(fences()).isEqualTo(fencesBefore);
        for (int member = 1; member <= SplitClients.MEMBERS; member++) {
            assertServedNothingSince(member);
        }
        grid.heal();
        // All but one merge, or all where two have merged before.
        await().until(() -> grid.members().stream()
                        .filter(member -> member.exitCode().isDone())
                        .count()
                >= 2);
        grid.restore();

        assertNothingLost();
    }

    /** Hazelcast as it comes leaves both in the cluster: they suspect each other for ever, and what needs both waits. */
    @Tag("soak")
    @Test
    void of_two_that_lose_only_the_link_between_them_one_is_replaced_and_the_others_go_on() throws Exception {
        int oldest = clients.oldest();
        int one = oldest % SplitClients.MEMBERS + 1;
        int other = one % SplitClients.MEMBERS + 1;
        grid.split(List.of(Set.of(oldest, one), Set.of(oldest, other)));

        CompletableFuture<Object> first = CompletableFuture.anyOf(
                grid.member(one).exitCode(), grid.member(other).exitCode());
        assertThat(first).succeedsWithin(CUT_RESOLVED_WITHIN).isEqualTo(ExitCode.FENCED.status());
        assertMoreServed(oldest, grid.member(one).isAlive() ? one : other);
        grid.heal();
        grid.restore();

        assertNothingLost();
    }

    private List<Long> fences() {
        return List.of("shard-1", "shard-2").stream()
                .map(shard -> grid.sql(shard).count("SELECT count(*) FROM throughline.writer WHERE fenced"))
                .toList();
    }

    /** Of what it owns itself. What it passes on to the other side waits until that is dropped. */
    private void awaitRefused(int member) {
        IMap<String, String> kv = clients.mapOf(member);
        String key = clients.keyOwnedBy(grid.member(member).address());
        long due = System.nanoTime() + REFUSED_WITHIN.toNanos();
        await().until(() -> {
            boolean overdue = System.nanoTime() - due > 0;
            Throwable failure = catchThrowable(() -> kv.get(key));
            assertThat(overdue && failure == null)
                    .as("a get that began after the tolerance was served")
                    .isFalse();
            return failure instanceof SplitBrainProtectionException;
        });
        assertThatThrownBy(() -> kv.set(key, "of the smaller side")).isInstanceOf(SplitBrainProtectionException.class);
        refusedSince.put(member, System.nanoTime());
    }

    private void assertServedNothingSince(int member) {
        assertThat(clients.newestServedBy(member)).isLessThan(refusedSince.get(member));
    }

    private void assertAllServed(int... members) {
        for (int member : members) {
            assertThat(clients.servedBy(member))
                    .isGreaterThan(SplitClients.keys().size());
        }
    }

    private void assertMoreServed(int... members) {
        for (int member : members) {
            long before = clients.servedBy(member);
            long refusals = clients.refusedBy(member);
            await().until(() ->
                    clients.servedBy(member) > before + 2L * SplitClients.keys().size());
            assertThat(clients.refusedBy(member)).isEqualTo(refusals);
        }
    }

    private void assertNothingLost() throws InterruptedException {
        await().untilAsserted(() -> assertMoreServed(1, 2, 3));
        clients.stop();
        History history = clients.history();
        for (String key : SplitClients.keys()) {
            assertThat(history.acknowledged(key)).isPositive();
            history.read(key, row(key), history.floor(key), "the shard");
        }
        assertThat(history.stale()).isEmpty();
    }

    private String row(String key) {
        return List.of("shard-1", "shard-2").stream()
                .flatMap(shard ->
                        grid.sql(shard).<String>column("SELECT value FROM kv.entries WHERE key = ?", key).stream())
                .findFirst()
                .orElseThrow();
    }
}
