package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.admin.Inspection;
import io.throughline.admin.ShardChanges;
import io.throughline.admin.ShardServers;
import io.throughline.admin.move.MoveOptions;
import io.throughline.admin.move.Mover;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.Sending;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.fixture.OneServerGrid;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.internal.Administrator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shard gets half of the partitions, is backed up, gets the other half, and is restored. */
@Tag("slow")
@Tag("gate")
class MissingPartitionsTest {

    private static final String DATABASE = "throughline";
    private static final String WAY_OUT = "migrate --reopen two";
    private static final List<String> KEYS =
            IntStream.range(0, 1000).mapToObj(number -> "key-" + number).toList();

    private final HandMadeServer first = HandMadeServer.start();
    private final HandMadeServer second = HandMadeServer.start();
    private final Path folder;

    MissingPartitionsTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void stop_the_servers() {
        first.close();
        second.close();
    }

    @Test
    void only_an_import_reaches_missing_partitions_until_they_are_reopened() throws IOException {
        GridConfig config = restoredGrid();
        assertThat(ShardServers.acceptRestored(config, null, "two", false))
                .last()
                .asString()
                .contains(WAY_OUT);
        List<String> partitions =
                List.of(second.one(DATABASE, "SELECT array_to_string(throughline.missing_partitions(), ',')")
                        .split(","));
        List<String> missing = KEYS.stream()
                .filter(key -> partitions.contains(String.valueOf(KeyPartition.of(key, config.partitions()))))
                .toList();
        String key = missing.get(0);
        String kept = KEYS.stream()
                .filter(each -> !missing.contains(each))
                .findFirst()
                .orElseThrow();

        HazelcastInstance member = startMember(config);
        try (DirectGrid direct = DirectGrid.open(config, new SimpleMeterRegistry())) {
            IMap<String, String> kv = member.getMap("kv");
            IMap<String, String> plain = member.getMap("plain-a");
            ThrowingCallable directPut = () -> putDirectly(direct, key);
            assertRefused(
                    () -> kv.set(key, "early"),
                    () -> kv.delete(key),
                    () -> kv.get(key),
                    () -> kv.putAll(Map.of(key, "early")),
                    () -> plain.putIfAbsent(key, "early"),
                    plain::size,
                    plain::clear,
                    directPut);
            putDirectly(direct, kept);
            assertThat(kv.put(kept, "served")).isEqualTo("direct");
            assertThat(grid("status").expect(ExitCode.NO).out()).contains("some are not taken", WAY_OUT);
            assertThat(grid("export kv " + folder.resolve("short.csv"))
                            .expect(ExitCode.FAILED)
                            .err())
                    .contains(WAY_OUT);
            assertThat(Inspection.ofServers(config).findings().toString()).contains(WAY_OUT);
            assertThatThrownBy(() -> mover(config).planDrain("two")).hasMessageContaining(WAY_OUT);

            importLines(
                    "kv",
                    KEYS.stream().map(each -> each + ",imported\n").collect(Collectors.joining("", "key,value\n", "")));
            importLines("plain-a --key-format text --value-format text", """
                    key,value,expires_at,max_idle_millis
                    %s,ends,%s,
                    %s,idles,,600000
                    %s,as the map,,-1
                    %s,stays,,
                    """.formatted(
                    key, Instant.now().plus(Duration.ofDays(30)), missing.get(1), missing.get(2), missing.get(3)));
            ShardServers.reopen(config, null, "two", true);
            assertRefused(() -> kv.set(key, "early"), directPut);

            ShardServers.reopen(config, null, "two", false);
            assertThat(second.one(DATABASE, "SELECT count(*) FROM kv.entries WHERE value = 'imported'"))
                    .isEqualTo(String.valueOf(KEYS.size()));
            assertThat(kv.put(key, "late")).isEqualTo("imported");
            putDirectly(direct, key);
            assertThat(plain.get(key)).isEqualTo("ends");
            assertThat(plain.size()).isEqualTo(4);
            await().untilAsserted(() -> assertThat(second.one(DATABASE, """
                    SELECT string_agg(concat_ws(' ', max_idle_ms, expires_at > now() + interval '29 days'), ', ' ORDER BY expires_at)
                    FROM plain.entries""")).isEqualTo("600000 f, 3600000 f, 0 t, 0"));
            assertThat(grid("status").out()).doesNotContain(WAY_OUT);
        } finally {
            member.getLifecycleService().terminate();
        }
    }

    private static void putDirectly(DirectGrid direct, String key) {
        direct.map("kv", String.class).put(key, "direct").run(null, new Sending(Duration.ofMinutes(1)));
    }

    private static void assertRefused(ThrowingCallable... calls) {
        assertThat(calls).allSatisfy(call -> assertThatThrownBy(call).hasMessageContainingAll("REFUSED", WAY_OUT));
    }

    private GridConfig restoredGrid() throws IOException {
        GridConfig config = new GridConfigReader()
                .read(Files.writeString(
                        folder.resolve("throughline.yaml"), """
                members: 1
                durability: single
                database: {name: throughline, user: throughline, password-file: '%1$s'}
                migration: {user: throughline_owner, password-file: '%1$s'}
                shards: {one: {hosts: ['%2$s']}}
                maps:
                  kv: {value-format: text}
                  "plain-*": {schema: plain, key-format: any, value-format: any, semantics: plain}
                """.formatted(first.passwordFile(), first.address())));
        Administrator dba = new Administrator(new Credentials("dba", new Secret(first.password())), null);
        List.of(first, second)
                .forEach(server -> server.execute(
                        "postgres", "CREATE ROLE dba LOGIN SUPERUSER PASSWORD '" + first.password() + "'"));
        new ShardServers(config, () -> new Secret("")).prepare(config.shards().get(0), dba);
        Throughline.migrate(config.file(), null);
        ShardChanges changes = new ShardChanges(config, shard -> dba);
        changes.enable(false).apply();
        changes.add(new ShardConfig("two", List.of(HostAndPort.parse(second.address()))), () -> new Secret(""), false)
                .apply();
        Mover mover = mover(config);
        mover.run(mover.planRebalance());
        second.execute("postgres", "CREATE DATABASE backup TEMPLATE throughline OWNER throughline_owner");
        mover.run(mover.planDrain("one"));
        second.execute(
                "postgres", "DROP DATABASE throughline WITH (FORCE)", "ALTER DATABASE backup RENAME TO throughline");
        return config;
    }

    private static Mover mover(GridConfig config) {
        return new Mover(config, Objects.requireNonNull(config.migration()), MoveOptions.DEFAULT);
    }

    private HazelcastInstance startMember(GridConfig config) throws IOException {
        Config hazelcast =
                OneServerGrid.alone("missing").addMapConfig(new MapConfig("plain-*").setMaxIdleSeconds(3600));
        HazelcastInstance member =
                Throughline.open(config.file(), new SimpleMeterRegistry()).join(hazelcast);
        Files.writeString(folder.resolve("hazelcast.yaml"), """
                hazelcast:
                  cluster-name: missing
                  network: {join: {tcp-ip: {enabled: true, member-list: ['127.0.0.1:%d']}}}
                """.formatted(
                        member.getCluster().getLocalMember().getAddress().getPort()));
        return member;
    }

    private void importLines(String mapAndOptions, String csv) throws IOException {
        grid("import " + mapAndOptions + " " + Files.writeString(folder.resolve("rows.csv"), csv))
                .expect(ExitCode.DONE);
    }

    private Result grid(String command) {
        return InProcess.grid((command + " --config " + folder).split(" "));
    }
}
