package io.throughline.admin.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.common.Queries;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BackupFindingTest {

    @Test
    void only_a_timeline_above_the_primarys_is_stray_and_no_right_is_needed_to_tell() throws SQLException {
        assumeTrue(Files.isDirectory(HandMadeServer.installedPrograms()), "Debian's postgresql is not installed");
        try (HandMadeServer server = HandMadeServer.start(HandMadeServer.installedPrograms());
                Connection member = server.connect("postgres")) {
            Queries.execute(member, "CREATE ROLE members; SET ROLE members");

            server.execute("postgres", "ALTER ROLE ALL SET throughline.archived_timeline = '1'");
            assertThat(BackupFinding.ofStrayTimeline("shard-1", member)).isEmpty();

            server.execute("postgres", "ALTER ROLE ALL SET throughline.archived_timeline = '26'");
            assertThat(BackupFinding.ofStrayTimeline("shard-1", member).toString())
                    .contains("WARNING", "has timeline 26", "0000001A");
        }
    }
}
