package io.throughline.mapstore.schema;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The shards keep out programs of 0.2.0 and earlier. Python's test_plain_rows.py starts real clients of those releases. */
@ExtendWith(SharedShards.class)
class VersionCheckTest {

    private static final String SHARD = "shard-2";
    private static final String SHARD_MAP = "SELECT shard FROM throughline.shard_map";
    private static final String PROCEDURE = "Stop everything, migrate, and start";

    private static Connection session(GridDatabase database, String application) throws SQLException {
        Connection session = database.connect(SHARD);
        session.setClientInfo("ApplicationName", application);
        return session;
    }

    @Test
    void a_program_of_0_2_0_cannot_start_but_later_ones_and_plain_sql_can(GridDatabase database) throws SQLException {
        SchemaMigration.migrate(database.config());

        for (String name : List.of("throughline start", "throughline client - 10.0.0.7:40112")) {
            try (Connection program = session(database, name)) {
                assertThatThrownBy(() -> Queries.column(program, SHARD_MAP))
                        .hasMessageContainingAll("0.2.0 or earlier", PROCEDURE);

                Queries.execute(program, "SET throughline.follows_routes = on");
                assertThat(Queries.column(program, SHARD_MAP)).contains(SHARD);
            }
        }
        assertThat(database.query(SHARD, SHARD_MAP)).contains(SHARD);
    }

    @Test
    void the_migration_is_refused_while_a_program_of_0_2_0_runs(GridDatabase database) throws SQLException {
        SchemaMigration.migrate(database.config());
        database.execute(SHARD, """
                DROP FUNCTION throughline.check_version CASCADE;
                DELETE FROM throughline.flyway_schema_history WHERE version::integer >= 13;
                WITH running AS (INSERT INTO throughline.writer (member, address) VALUES (gen_random_uuid(), 'old:5701') RETURNING member)
                INSERT INTO throughline.writer_seen SELECT member, 'infinity' FROM running""");

        Connection client = session(database, "throughline client");
        try (client) {
            assertThatThrownBy(() -> SchemaMigration.migrate(database.config()))
                    .hasMessageContainingAll(SHARD, "the member old:5701", "a resilient client at", PROCEDURE)
                    .hasMessageNotContaining("must own the database");
        }

        database.execute(SHARD, "UPDATE throughline.writer_seen SET seen_at = now() - interval '1 minute'");
        await().until(
                        () -> database.query(
                                SHARD,
                                "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'throughline client'"),
                        List::isEmpty);
        SchemaMigration.migrate(database.config());
        assertThat(database.query(SHARD, "SELECT to_regproc('throughline.check_version') IS NOT NULL"))
                .containsExactly("t");
    }
}
