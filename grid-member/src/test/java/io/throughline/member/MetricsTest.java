package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import io.throughline.localmembers.MemberProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(SharedGrid.Once.class)
class MetricsTest {

    private static final Pattern MEMBERS_METRIC =
            Pattern.compile("\\b(throughline|hikaricp|jvm|process|system)_[a-z_]+");

    /** SecureMemberTest checks these. */
    static final Predicate<String> OF_SECURE_MEMBERS = Pattern.compile(
                    "^throughline_(certificates|connections_refused|grants|logins|security|unprotected)_")
            .asPredicate();

    private final SharedGrid grid;

    MetricsTest(SharedGrid grid) {
        this.grid = grid;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jvm_memory_used_bytes",
                "jvm_gc_memory_allocated_bytes_total",
                "jvm_threads_live_threads",
                "process_cpu_usage",
                "process_files_open_files",
                "process_uptime_seconds",
                "hikaricp_connections_active"
            })
    void a_scrape_has(String name) {
        assertThat(grid.metrics(1).has(name, "member=\"member-1\"")).isTrue();
    }

    @Test
    void a_scrape_has_every_metric_that_is_promised_and_no_other_of_ours() throws IOException {
        Stream<String> served = grid.metrics(1).lines().stream()
                .filter(line -> line.startsWith("throughline_"))
                .map(line -> line.replaceAll("=\".*?\"|(?<=}) .*", ""));
        List<String> promised = Files.readAllLines(Path.of("../docs/public/metrics.txt")).stream()
                .filter(line -> line.startsWith("throughline_"))
                .filter(OF_SECURE_MEMBERS.negate())
                .toList();

        assertThat(served.distinct())
                .as("Edit docs/public/metrics.txt, as docs/reference/compatibility.md allows.")
                .containsExactlyInAnyOrderElementsOf(promised);
    }

    @Test
    void alerts_and_dashboards_ask_for_nothing_that_a_member_lacks() throws IOException {
        String key = grid.freshKey();
        grid.client().getMap("kv").set(key, "v"); // commits have no times before the first
        Scrape scrape = grid.metrics(grid.members().indexOf(grid.ownerOf(key)) + 1);

        assertThat(askedFor()
                        .filter(OF_SECURE_MEMBERS.negate())
                        .filter(name -> !name.startsWith("jvm_gc_pause"))) // there may have been none
                .hasSizeGreaterThan(15)
                .allMatch(scrape::has);
    }

    /** Returns the members' metrics that alerts and dashboards use. */
    static Stream<String> askedFor() throws IOException {
        StringBuilder asked = new StringBuilder(Files.readString(Path.of("../config/prometheus/alerts.yaml")));
        try (Stream<Path> files = Files.list(Path.of("../config/grafana/dashboards"))) {
            for (Path file : files.toList()) {
                asked.append(Files.readString(file)).append('\n');
            }
        }
        return MEMBERS_METRIC.matcher(asked).results().map(MatchResult::group).distinct();
    }

    /** Members look at their partitions from their start, for the metrics and the console. */
    @Test
    void the_partitions_were_arranged_when_all_members_had_joined() throws IOException {
        String arrangement = "Initializing cluster partition table";
        List<String> logs = new ArrayList<>();
        for (MemberProcess member : grid.members()) {
            logs.add(Files.readString(member.log()));
        }

        assertThat(logs.stream().filter(log -> log.contains(arrangement)))
                .singleElement()
                .satisfies(log ->
                        assertThat(log.substring(0, log.indexOf(arrangement))).contains("Members {size:3"));
    }

    @Test
    void the_members_own_all_partitions_between_them() {
        double owned = IntStream.rangeClosed(1, 3)
                .mapToDouble(number -> grid.metrics(number).sum("throughline_partitions_owned"))
                .sum();

        assertThat(owned).isEqualTo(271);
        assertThat(grid.metrics(1).sum("throughline_cluster_members")).isEqualTo(3);
    }

    @Test
    void each_shards_replication_shows() {
        Scrape scrape = grid.metrics(2);

        for (String shard : new String[] {"shard=\"shard-1\"", "shard=\"shard-2\""}) {
            assertThat(scrape.sum("throughline_shard_writable", shard)).isEqualTo(1);
            assertThat(scrape.sum("throughline_shard_standbys_streaming", shard))
                    .isEqualTo(2);
            assertThat(scrape.sum("throughline_shard_standbys_synchronous", shard))
                    .isEqualTo(2);
        }
    }

    @Test
    void puts_and_batches_are_counted() {
        double putsBefore = grid.everywhere("throughline_map_puts_total", "map=\"kv\"");
        double rowsBefore = grid.everywhere("throughline_batch_rows_sum", "shard=");
        IMap<String, String> kv = grid.client().getMap("kv");

        for (int i = 0; i < 20; i++) {
            kv.set(grid.freshKey(), "v");
        }

        await().untilAsserted(() -> assertThat(grid.everywhere("throughline_map_puts_total", "map=\"kv\"") - putsBefore)
                .isEqualTo(20));
        assertThat(grid.everywhere("throughline_batch_rows_sum", "shard=") - rowsBefore)
                .isEqualTo(20);
    }
}
