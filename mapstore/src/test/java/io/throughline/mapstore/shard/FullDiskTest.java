package io.throughline.mapstore.shard;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.localpostgres.account.Account;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.fixture.OneServerGrid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The grid's database is on a small disk of its own. The WAL is not, so the server goes on running when that disk is full. */
@Tag("slow")
class FullDiskTest {

    @Test
    void a_shard_takes_no_writes_until_its_disk_has_room_again() throws Exception {
        Path disk = TemporaryFolder.create("small-disk-");
        try {
            assumeTrue(
                    succeeds("mount", "-t", "tmpfs", "-o", "size=32m", "throughline-test", disk.toString()),
                    "only root can mount a small disk");
            Account.current().own(disk);
            try (HandMadeServer server = HandMadeServer.start()) {
                server.execute(
                        "postgres",
                        "CREATE TABLESPACE small LOCATION '" + disk + "'",
                        "ALTER DATABASE template1 SET TABLESPACE small");
                try (OneServerGrid grid = new OneServerGrid(server, "durability: single\nwrite: {timeout: 6s}\n")) {
                    fillAndFree(server, grid, disk.resolve("filler"));
                }
            } finally {
                assertThat(succeeds("umount", "--lazy", disk.toString())).isTrue();
            }
        } finally {
            Files.delete(disk);
        }
    }

    private static void fillAndFree(HandMadeServer server, OneServerGrid grid, Path filler) throws Exception {
        grid.map("other").set("key", "the member has connected");
        // A new database has holes in its files until a checkpoint.
        grid.execute("CHECKPOINT");
        assertThat(seenByCommands(server, grid)).isEmpty();

        assertThatThrownBy(() -> Files.write(filler, new byte[32 << 20])).isInstanceOf(IOException.class);
        assertThat(seenByCommands(server, grid)).containsExactly("disk");
        assertThatThrownBy(() -> grid.map("kv").set("key", "refused")).hasMessageContaining("No space left");
        await().during(Duration.ofSeconds(6)).until(() -> !grid.health().writable());
        assertThat(grid.health().reason()).contains("a disk of its primary is full");

        Files.delete(filler);
        assertThat(seenByCommands(server, grid)).isEmpty();
        await("without another write").until(() -> grid.health().writable());
    }

    private static List<String> seenByCommands(HandMadeServer server, OneServerGrid grid) throws SQLException {
        try (Connection connection = server.connect(grid.database());
                Statement statement = connection.createStatement()) {
            statement.execute("SET ROLE throughline");
            return ShardProbe.faults(connection, new GridConfigReader().read(grid.settings())).stream()
                    .map(ShardFault::check)
                    .toList();
        }
    }

    private static boolean succeeds(String... command) throws Exception {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }
}
