package io.throughline.admin.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.localpostgres.account.Account;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.migration.RoutesSetup;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.schema.SchemaCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The receiver's database is on a disk of 24 MiB. The servers are Debian's, so this also runs the mover on an older PostgreSQL. */
@Tag("soak")
class FullReceiverTest {

    @Test
    void a_move_that_fills_the_disk_is_undone_and_frees_it() throws Exception {
        Path programs = HandMadeServer.installedPrograms();
        assumeTrue(Files.exists(programs), "no postgresql");
        Path disk = TemporaryFolder.create("small-disk-");
        try {
            assumeTrue(
                    succeeds("mount", "-t", "tmpfs", "-o", "size=24m", "throughline-test", disk.toString()),
                    "only root can mount a small disk");
            Account.current().own(disk);
            try (HandMadeServer source = HandMadeServer.start(programs);
                    HandMadeServer receiver = HandMadeServer.start(programs)) {
                receiver.execute("postgres", "CREATE TABLESPACE small LOCATION '" + disk + "'");
                fillAndMove(source, receiver, disk);
            } finally {
                assertThat(succeeds("umount", "--lazy", disk.toString())).isTrue();
            }
        } finally {
            Files.delete(disk);
        }
    }

    private static void fillAndMove(HandMadeServer source, HandMadeServer receiver, Path disk) throws Exception {
        GridConfig config = grid(source, receiver);
        String key = IntStream.range(0, 99)
                .mapToObj(String::valueOf)
                .filter(each -> KeyPartition.of(each, 271) % 2 == 0)
                .findFirst()
                .orElseThrow();
        source.execute("throughline", """
                INSERT INTO kv.entries (map, key, partition, value, written_at)
                SELECT 'kv' || number, '%s', %d, repeat('v', 1500), now() FROM generate_series(1, 15000) AS number""".formatted(key, KeyPartition.of(key, 271)));
        // A new database has holes in its files until a checkpoint.
        receiver.execute("postgres", "CHECKPOINT");
        long free = Files.getFileStore(disk).getUsableSpace();
        Mover mover = new Mover(config, SchemaMigration.ownerOf(config, null), MoveOptions.DEFAULT);

        assertThatThrownBy(() -> mover.run(mover.planDrain("one")))
                .hasMessageContainingAll("A disk is full", "two: ", "The move was undone");

        assertThat(Files.getFileStore(disk).getUsableSpace()).isGreaterThan(free * 9 / 10);
        assertThat(succeeds("mount", "-o", "remount,size=64m", disk.toString())).isTrue();
        Mover second = new Mover(
                config,
                SchemaMigration.ownerOf(config, null),
                MovingGrid.at(
                        MoveState.Phase.COMPARING,
                        () -> source.execute("throughline", "DELETE FROM kv.entries WHERE map LIKE '%0'")));
        second.run(second.planDrain("one"));
        assertThat(receiver.one("throughline", "SELECT count(*) FROM kv.entries"))
                .isEqualTo("13500");
    }

    private static GridConfig grid(HandMadeServer source, HandMadeServer receiver) throws Exception {
        Map<String, HandMadeServer> servers = Map.of("one", source, "two", receiver);
        String login = " LOGIN PASSWORD '" + source.password() + "'";
        servers.forEach((name, server) -> server.execute(
                "postgres",
                "CREATE ROLE throughline" + login,
                "CREATE ROLE throughline_owner" + login,
                "CREATE DATABASE throughline OWNER throughline_owner"
                        + (name.equals("two") ? " TABLESPACE small" : "")));
        GridConfig config = new GridConfigReader()
                .read(Files.writeString(source.passwordFile().resolveSibling("throughline.yaml"), """
                durability: single
                database: {password-file: postgres.password}
                migration: {password-file: postgres.password}
                shards: {one: {hosts: ["%s"]}, two: {hosts: ["%s"]}}
                maps: {"kv*": {schema: kv, key-format: text, value-format: text}}
                """.formatted(
                                source.address(), receiver.address())));
        SchemaMigration.migrate(config);
        Placement first = SchemaCheck.verify(config).placement().enabled();
        for (Map.Entry<String, HandMadeServer> server : servers.entrySet()) {
            try (Connection owner = server.getValue().connect("throughline");
                    Statement statement = owner.createStatement()) {
                statement.execute("SET ROLE throughline_owner; BEGIN");
                RoutesSetup.install(owner, config, server.getKey(), first);
                RoutesSetup.markComplete(owner);
                statement.execute("COMMIT");
            }
        }
        return config;
    }

    private static boolean succeeds(String... command) throws Exception {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }
}
