package io.throughline.admin.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ServerDiskTest {

    @Test
    void the_limits_of_the_wal_are_compared_with_the_disk_to_which_its_link_leads() throws Exception {
        try (HandMadeServer server = HandMadeServer.start("max_wal_size = 1000TB", "fsync = off")) {
            server.stop();
            Path link = server.data().resolve("pg_wal");
            Path wal =
                    Files.move(link, server.data().resolveSibling("elsewhere")).toRealPath();
            Files.createSymbolicLink(link, wal);
            server.startAgain();

            List<Finding> findings = new ArrayList<>();
            try (Connection connection = server.connect("postgres")) {
                new ServerDisk("server", findings).check(connection);
            }

            assertThat(findings).extracting(Finding::level).containsExactly(Level.BREAKS_PROMISE);
            assertThat(findings.get(0).text()).contains("are free where " + wal + " is", "max_wal_size");
        }
    }
}
