package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.spi.impl.ClientInvocation;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.DistributionSummary;
import io.throughline.localmembers.MemberProcess;
import io.throughline.mapstore.common.Deadline;
import io.throughline.member.SharedGrid;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A member that hangs, as the resilient map meets it. */
@ExtendWith(SharedGrid.Once.class)
class StalledOwnerTest {

    private static final Duration CACHE_TIMEOUT = Duration.ofMillis(250);

    /** So long that what the member holds has expired when it wakes. */
    private static final Duration STALL = Duration.ofSeconds(7);

    private static final int PUTS_A_SECOND = 500;
    private static final int KEYS = 200;

    private final SharedGrid grid;
    private TestClient client;
    private ResilientMap<String> kv;

    StalledOwnerTest(SharedGrid grid) {
        this.grid = grid;
    }

    @BeforeEach
    void open() {
        client = TestClient.of(grid);
        kv = client.kv();
        client.warmUp(grid);
    }

    @AfterEach
    void close() {
        client.close();
        grid.restore();
    }

    private List<String> keysOf(MemberProcess owner, int count) {
        return Stream.generate(grid::freshKey)
                .filter(key -> grid.ownerOf(key).equals(owner))
                .limit(count)
                .toList();
    }

    @Test
    @Tag("soak")
    void a_getAll_reads_the_stalled_members_keys_from_their_shards_and_the_others_from_memory() {
        List<String> stalled = keysOf(grid.member(2), 100);
        List<String> others = keysOf(grid.member(1), 10);
        List<String> keys = Stream.concat(stalled.stream(), others.stream()).toList();
        try (TestClient reader = TestClient.of(grid, "fallback: {cache-timeout: 2s}\n")) {
            ResilientMap<String> map = reader.kv();
            grid.client().getMap("kv").setAll(keys.stream().collect(Collectors.toMap(key -> key, key -> key)));
            grid.member(2).pause();

            assertThat(map.getAll(keys))
                    .allSatisfy((key, reading) -> assertThat(reading)
                            .isEqualTo(new Reading<>(key, others.contains(key) ? ServedBy.CACHE : ServedBy.SHARD)));
            assertThat(reader.meters()
                            .get("throughline.client.breakers.open")
                            .gauge()
                            .value())
                    .isPositive();
            grid.restore();
        }
    }

    @Test
    void the_fallbacks_of_a_burst_share_commits_and_none_is_refused() {
        MemberProcess owner = grid.member(2);
        List<String> keys = keysOf(owner, 1500);
        long before = directCommits();
        owner.pause();

        var puts = keys.stream()
                .map(key -> kv.putAsync(key, "burst").toCompletableFuture())
                .toList();

        assertThat(puts).allSatisfy(put -> assertThat(put.join()).isEqualTo(ServedBy.SHARD));
        owner.resume();
        assertThat(client.meters().get("throughline.client.timeouts").counter().count())
                .isGreaterThanOrEqualTo(3);
        assertThat(directCommits() - before).isBetween(2L, keys.size() / 5L);
        assertThat(TestClient.rows(grid, keys).values()).hasSameSizeAs(keys).containsOnly("burst");
    }

    @Test
    void calls_fall_back_while_others_requests_fill_the_members_heap() {
        String locked = grid.freshKey();
        int partition = grid.client().getPartitionService().getPartition(locked).getPartitionId();
        List<String> neighbours = Stream.generate(grid::freshKey)
                .filter(key ->
                        grid.client().getPartitionService().getPartition(key).getPartitionId() == partition)
                .limit(2)
                .toList();
        IMap<String, String> stock = grid.client().getMap("kv");
        String large = "v".repeat(1_000_000);
        List<CompletableFuture<Void>> waiting = new ArrayList<>();
        IMap<String, String> ofHolder = client.hazelcast().getMap("kv");
        ofHolder.lock(locked);
        try {
            while (waiting.stream().noneMatch(CompletableFuture::isCompletedExceptionally)) {
                waiting.add(stock.setAsync(locked, large).toCompletableFuture());
                // A get of the same client is answered only after the member has read the set.
                stock.getAsync(neighbours.get(0))
                        .handle((_, _) -> true)
                        .toCompletableFuture()
                        .join();
            }
            assertThatThrownBy(() -> stock.set(neighbours.get(0), "v")).hasMessageContaining("OVERLOADED]");

            assertThat(kv.put(neighbours.get(1), "v")).isEqualTo(ServedBy.SHARD);
            assertThat(TestClient.rows(grid, neighbours).values()).containsExactly("v");
        } finally {
            ofHolder.unlock(locked);
            waiting.forEach(set -> set.handle((_, _) -> true).join());
        }
    }

    private long directCommits() {
        return client.meters().get("throughline.client.direct.batch.rows").summaries().stream()
                .mapToLong(DistributionSummary::count)
                .sum();
    }

    @Test
    void only_the_first_puts_and_single_probes_are_sent_to_the_stalled_member() {
        putPastAStalledOwner(60);
    }

    @Test
    @Tag("soak")
    @Tag("latency")
    void the_first_puts_cost_the_timeout_and_the_others_next_to_nothing() {
        long allowance = 3 * millisOfADirectWrite();
        PutMillis millis = putPastAStalledOwner(300);
        assertThat(median(millis.sent())).isLessThanOrEqualTo(CACHE_TIMEOUT.toMillis() + 50 + allowance);
        assertThat(median(millis.direct())).isLessThanOrEqualTo(20 + allowance);
    }

    /** The latencies of the puts that were first sent to the member, and of those that went straight to the shard. */
    private record PutMillis(List<Long> sent, List<Long> direct) {}

    private PutMillis putPastAStalledOwner(int count) {
        MemberProcess owner = grid.member(2);
        List<String> keys = keysOf(owner, count);
        // A breaker that has seen few successes opens after fewer failures.
        await().until(() -> keysOf(owner, 60).stream().allMatch(key -> kv.put(key, "warm") == ServedBy.CACHE));
        owner.pause();
        List<Long> sent = new ArrayList<>();
        List<Long> direct = new ArrayList<>();
        for (String key : keys) {
            String value = "the value of " + key;
            long begun = System.nanoTime();
            assertThat(kv.put(key, value)).isEqualTo(ServedBy.SHARD);
            long millis = (System.nanoTime() - begun) / 1_000_000;
            (isInAnUnansweredMessage(value) ? sent : direct).add(millis);
        }
        // Three failures for each shard, and single probes from then on.
        assertThat(sent).hasSizeBetween(6, 30);
        owner.resume();
        await().untilAsserted(() -> assertThat(kv.put(keys.get(0), "w"))
                .as("probed, and asked again by itself")
                .isEqualTo(ServedBy.CACHE));
        await().untilAsserted(
                        () -> assertThat(console()).as("members hear of it").containsPattern("\"fallbacks\":[1-9]"));
        return new PutMillis(sent, direct);
    }

    private boolean isInAnUnansweredMessage(String value) {
        Object service = ((HazelcastClientProxy) client.hazelcast()).client.getInvocationService();
        Map<?, ?> calls = FieldSupport.extraction().fieldValue("invocations", Map.class, service);
        for (Object call : calls.values()) {
            for (var frames = ((ClientInvocation) call).getClientMessage().frameIterator(); frames.hasNext(); ) {
                if (new String(frames.next().content, StandardCharsets.ISO_8859_1).contains(value)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Measures the median on this machine, under its present load. */
    private long millisOfADirectWrite() {
        List<Long> millis = new ArrayList<>();
        for (String key : keysOf(grid.member(1), 15)) {
            long begun = System.nanoTime();
            kv.remove(key);
            millis.add((System.nanoTime() - begun) / 1_000_000);
        }
        return median(millis);
    }

    private String console() throws IOException {
        URL url =
                grid.member(1).healthUrl().resolve("/console/grid.json?since=0").toURL();
        try (InputStream answer = url.openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void a_client_that_closes_in_the_middle_of_it_tells_each_put_its_outcome() throws Exception {
        MemberProcess owner = grid.member(2);
        List<String> keys = keysOf(owner, 100);
        owner.pause();
        List<CompletableFuture<ServedBy>> puts = new ArrayList<>();
        keys.forEach(key -> puts.add(kv.putAsync(key, "v").toCompletableFuture()));
        client.grid().close();
        for (CompletableFuture<ServedBy> put : puts) {
            assertThat(resultOf(put)).isEqualTo(ServedBy.SHARD);
        }
    }

    private static long median(List<Long> values) {
        return values.stream().sorted().skip(values.size() / 2).findFirst().orElseThrow();
    }

    @Test
    void no_put_fails_while_an_owner_stalls_and_no_key_goes_back_when_it_wakes() {
        writeThroughAStall();
    }

    @Test
    @Tag("soak")
    @Tag("latency")
    void the_writers_keep_half_of_their_rate_during_a_stall() {
        // The writers skip a key while a put of it is under way.
        assertThat(writeThroughAStall()).isGreaterThan(STALL.toSeconds() * PUTS_A_SECOND / 2);
    }

    /** Returns the number of puts. */
    private long writeThroughAStall() {
        List<String> keys =
                IntStream.range(0, KEYS).mapToObj(number -> grid.freshKey()).toList();
        try (Writers writers = Writers.start(kv, keys, PUTS_A_SECOND)) {
            await().until(() -> writers.written() > KEYS);
            grid.member(2).pause();
            long until = System.nanoTime() + STALL.toNanos();
            Map<String, String> before = Map.copyOf(writers.last());
            await("a put of every key during the stall")
                    .until(() -> Collections.disjoint(
                            before.entrySet(), writers.last().entrySet()));
            await().until(() -> System.nanoTime() > until);
            grid.restore(); // wakes it, and starts it again where it has been fenced
            writers.stop();
            System.out.println(
                    "stalled for " + STALL.toSeconds() + " s at " + PUTS_A_SECOND + " puts/s: " + writers.written()
                            + " puts, slowest " + writers.slowestMillis() + " ms, failed "
                            + writers.failures().size());
            assertThat(writers.failures()).isEmpty();
            assertThat(writers.readsThatWentBack()).isEmpty();
            assertNothingWentBack(writers.last());
            return writers.written();
        }
    }

    private void assertNothingWentBack(Map<String, String> last) {
        assertThat(new TreeMap<>(TestClient.rows(grid, last.keySet()))).isEqualTo(new TreeMap<>(last));
        IMap<String, String> plain = grid.client().getMap("kv");
        // A read may be slow, but it must not be stale if it begins after twice the time to live.
        Deadline due = Deadline.after(Duration.ofSeconds(10));
        await().until(() -> {
            boolean overdue = due.hasPassed();
            Map<String, String> read = new TreeMap<>(plain.getAll(last.keySet()));
            if (overdue) {
                assertThat(read).isEqualTo(new TreeMap<>(last));
            }
            return read.equals(last);
        });
    }
}
