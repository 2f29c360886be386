package io.throughline.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.BaseBackup;
import io.throughline.mapstore.internal.WalArchive;
import io.throughline.member.metrics.ShardMeters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardMetersTest {

    @Test
    void the_series_follow_when_shards_are_added_and_removed(@TempDir Path folder) throws IOException {
        Path password = Files.writeString(
                Files.createTempFile(folder, "member", ".password"),
                UUID.randomUUID().toString());
        GridConfig both = new GridConfigReader()
                .read(Files.writeString(folder.resolve("throughline.yaml"), """
                database: {password-file: %s}
                shards: {old: {hosts: ["127.0.0.1:5432"]}, added: {hosts: ["127.0.0.1:5433"]}}
                maps: {kv: {value-format: text}}
                """.formatted(password)));
        AtomicReference<GridConfig> now = new AtomicReference<>(both);
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        registry.config().commonTags("member", "member-1");
        WalArchive failing = new WalArchive(WalArchive.State.FAILING, "a file", Instant.ofEpochSecond(60), "it fails");
        ShardMeters meters = new ShardMeters(
                registry,
                () -> Objects.requireNonNull(now.get()),
                shard -> 7,
                List::of,
                shard -> failing,
                shard -> new BaseBackup(BaseBackup.State.OVERDUE, Instant.ofEpochSecond(30), "it is old"));

        for (ShardConfig only : both.shards()) {
            now.set(both.withShards(List.of(only)));
            meters.followShards();
            assertThat(registry.scrape().lines().filter(line -> line.startsWith("throughline_shard_partitions")))
                    .containsExactly(
                            "throughline_shard_partitions{member=\"member-1\",shard=\"" + only.name() + "\"} 7.0");
            assertThat(registry.scrape().replaceAll("\\{.*}", ""))
                    .contains("archive_failing 1.0", "archive_off 0.0", "archive_last_timestamp_seconds 60.0")
                    .contains("backup_overdue 1.0", "backup_last_timestamp_seconds 30.0");
        }
    }
}
