package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.SharedGrid;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.Secrets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The first line of status, with the setting on which an answer rests really changed. */
@ExtendWith(Grids.class)
@Tag("slow")
class StatusTest {

    private final SharedGrid grid;

    StatusTest(SharedGrid grid) {
        this.grid = grid;
    }

    private String firstLine() {
        return grid.grid("status").out().lines().findFirst().orElseThrow();
    }

    private void onPrimary(String... statements) throws SQLException {
        String address =
                grid.grid("status", "--json").json().at("/shards/0/primary").asText();
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://" + address + "/throughline",
                        "postgres",
                        Secrets.read(grid.directory().resolve("postgres/secrets/postgres.password")));
                Statement statement = connection.createStatement()) {
            for (String sql : List.of(statements)) {
                statement.execute(sql);
            }
            statement.execute("SELECT pg_reload_conf()");
        }
    }

    @Test
    void an_acknowledged_write_is_safe_or_why_not_and_what_to_do() throws SQLException {
        await().untilAsserted(() -> assertThat(firstLine())
                .isEqualTo("An acknowledged write is safe now: a primary and a standby have it on their disks."));
        try {
            onPrimary("ALTER SYSTEM SET synchronous_standby_names = ''");
            await().untilAsserted(() -> assertThat(firstLine())
                    .isEqualTo("An acknowledged write is safe now, but some are not taken: shard-1:"
                            + " synchronous_standby_names is empty: its writes are on one machine only. Name its standbys"
                            + " there, or, if it is not meant to have any, set durability to provider or single in"
                            + " throughline.yaml."));

            onPrimary("ALTER SYSTEM RESET synchronous_standby_names", "ALTER SYSTEM SET fsync = off");
            await().untilAsserted(() -> assertThat(firstLine())
                    .startsWith(
                            "An acknowledged write is not safe now: shard-1: fsync is off: a power cut can take what was"
                                    + " acknowledged. ALTER SYSTEM SET fsync = on"));
        } finally {
            onPrimary("ALTER SYSTEM RESET synchronous_standby_names", "ALTER SYSTEM RESET fsync");
            await().until(() -> grid.grid("status").status() == ExitCode.DONE.status());
        }
    }
}
