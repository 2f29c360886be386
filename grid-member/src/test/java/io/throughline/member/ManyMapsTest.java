package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.config.IndexType;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.LocalShardsConfig;
import io.throughline.mapstore.heap.HeapLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members get more small maps than their heaps could hold with a record store in each partition. */
class ManyMapsTest {

    private static final Map<String, String> ENTRIES =
            IntStream.range(0, 300).boxed().collect(Collectors.toMap(key -> "key-" + key, key -> "v" + key));

    private final List<MemberProcess> members = new ArrayList<>();
    private final List<HazelcastInstance> clients = new ArrayList<>();
    private GridFolder folder;
    private LocalShards shards;

    @BeforeEach
    void startShards() {
        folder = GridFolder.create(3);
        shards = LocalShards.start(LocalShardsConfig.in(folder.path().resolve("postgres")));
    }

    @AfterEach
    void stop() {
        clients.forEach(HazelcastInstance::shutdown);
        members.forEach(MemberProcess::kill);
        shards.close();
        folder.close();
    }

    @Test
    @Tag("slow")
    void a_small_member_refuses_the_maps_and_indexes_that_do_not_fit_and_serves_the_others() throws IOException {
        start(1, "128m");
        // On memory, size creates a record store in each partition, and is far quicker than writing.
        IntStream.range(0, 150)
                .forEach(number -> assertThat(tenant(number).size()).isZero());

        int opened = openUntilRefused();
        tenant(1).destroy();
        assertThat(tenant(opened).get("absent")).isNull();
        assertThatThrownBy(() ->
                        IntStream.range(2, 150).forEach(number -> tenant(number).addIndex(IndexType.HASH, "this")))
                .hasMessageContainingAll("OVERLOADED]", "maps with an index or a Near Cache");

        tenant(0).putAll(ENTRIES);
        assertServed(1);
    }

    @Test
    @Tag("soak")
    @Timeout(1_800)
    void five_thousand_maps_of_300_entries_fit_into_512_megabytes() throws IOException {
        start(1, "512m");
        fill(0, 1);
        long bare = bytesWithoutEntries();
        double counted = held("maps");
        fill(1, 31);
        long perStore =
                (bytesWithoutEntries() - bare) * HeapLimits.BYTES_OF_RECORD_STORE / (long) (held("maps") - counted);

        fill(31, 5_000);
        assertServed(5_000);
        int opened = openUntilRefused();
        IntStream.range(5_000, opened)
                .parallel()
                .forEach(number -> tenant(number).get("absent"));
        assertServed(5_000);

        long live = bytesWithoutEntries();
        long stores =
                ((long) held("maps") - (long) opened * HeapLimits.BYTES_OF_MAP) / HeapLimits.BYTES_OF_RECORD_STORE;
        long perMap = (live - bare - stores * perStore) / opened;
        System.out.printf(
                "%d maps fit, with %d MiB in use: %d bytes a map, %d a record store%n",
                opened, live >> 20, perMap, perStore);
        assertThat(perMap).isLessThan(HeapLimits.BYTES_OF_MAP);
        assertThat(perStore).isLessThan(HeapLimits.BYTES_OF_RECORD_STORE);
    }

    @Test
    @Tag("soak")
    @Timeout(600)
    void backups_drop_their_record_stores_too_and_a_member_can_leave_meanwhile() throws IOException {
        start(3, "160m");
        fill(0, 200);
        MemberProcess leaving = members.get(2);
        leaving.terminate();
        leaving.exitCode().join();
        members.remove(leaving);

        fill(150, 250);

        assertServed(250);
    }

    private void start(int count, String heap) throws IOException {
        folder.writeConfig(shards);
        Path yaml = folder.configDirectory().resolve("throughline.yaml");
        Files.writeString(
                yaml,
                "members: " + count + "\n"
                        + Files.readString(yaml)
                                .replaceFirst(
                                        "(?s)undeclared-maps: refuse.*",
                                        "undeclared-maps: store\nmaps: {kv: {value-format: text}}\n"));
        for (int number = 1; number <= count; number++) {
            members.add(folder.member(number)
                    .members(folder.memberAddresses().subList(0, count))
                    .heap(heap)
                    // A full collection leaves no garbage, which would be measured too.
                    .jvmOption("-XX:MarkSweepDeadRatio=0")
                    .start());
        }
        members.forEach(member -> member.awaitReady(PATIENCE));
        clients.add(HazelcastClient.newHazelcastClient(SharedGrid.clientConfig(folder)
                .setProperty("hazelcast.client.operation.fail.on.indeterminate.state", "true")));
    }

    private IMap<String, String> tenant(int number) {
        return clients.get(0).getMap("tenant-" + number);
    }

    private void fill(int from, int to) {
        IntStream.range(from, to).parallel().forEach(number -> tenant(number).putAll(ENTRIES));
    }

    /** Returns how many tenants have a map. */
    private int openUntilRefused() {
        List<IMap<String, String>> opened = new ArrayList<>();
        assertThatThrownBy(() -> IntStream.range(0, 20_000).forEach(number -> opened.add(tenant(number))))
                .hasMessageContainingAll("[REFUSED OVERLOADED]", "was not opened", "Destroy maps");
        assertThatThrownBy(() -> clients.get(0)
                        .executeTransaction(
                                transaction -> transaction.getMap("another").put("k", "v")))
                .hasMessageContaining("map 'another' was not opened");
        return opened.size();
    }

    private void assertServed(int tenants) {
        for (int number = 0; number < tenants; number += 200) {
            assertThat(tenant(number).getAll(ENTRIES.keySet())).isEqualTo(ENTRIES);
            assertThat(tenant(number).put("key-1", "v1")).isEqualTo("v1");
        }
        long rows = shards.shards().stream()
                .map(shard -> new Sql(() -> shards.connect(shard.primary())))
                .mapToLong(sql -> (Long) sql.one("SELECT count(*) FROM undeclared_maps.entries"))
                .sum();
        assertThat(rows).isEqualTo((long) tenants * ENTRIES.size());
        assertThat(members).allMatch(MemberProcess::isAlive);
    }

    private double held(String holder) {
        return Scrape.of(members.get(0).healthUrl()).sum("throughline_heap_held_bytes", "by=\"" + holder + "\"");
    }

    /** Waits until all entries have expired, and returns what a full collection leaves in the member's heap. */
    private long bytesWithoutEntries() throws IOException {
        await().pollInterval(Duration.ofSeconds(2)).until(() -> held("entries") == 0);
        // The JVM skips a histogram's collection while native code holds an array, so the test takes the smallest of
        // several.
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 4; round++) {
            // Weak caches forget the collected record stores only when they get a new one, which these gets create.
            for (int key = 0; key < 15; key++) {
                tenant(0).get("absent-" + round + "-" + key);
            }
            least = Math.min(least, bytesInHistogram());
        }
        return least;
    }

    private long bytesInHistogram() throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process histogram =
                new ProcessBuilder(jcmd, Long.toString(members.get(0).pid()), "GC.class_histogram").start();
        String classes = new String(histogram.getInputStream().readAllBytes(), UTF_8).strip();
        classes.lines().limit(30).forEach(System.out::println);
        return Long.parseLong(classes.substring(classes.lastIndexOf(' ') + 1));
    }
}
