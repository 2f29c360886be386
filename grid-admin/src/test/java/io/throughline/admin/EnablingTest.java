package io.throughline.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.Sending;
import io.throughline.localpostgres.Node;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import io.throughline.mapstore.migration.RoutesSetup;
import io.throughline.mapstore.schema.SchemaCheck;
import io.throughline.mapstore.shard.ShardConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Enables the routes on shards with standbys, and starts members in the states of a move. */
@ExtendWith(SharedShards.class)
class EnablingTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String MEMBER_SESSIONS =
            "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'throughline member'";

    private static ShardChanges.Plan enable(GridDatabase database) {
        return new ShardChanges(database.config(), shard -> {
                    throw new AssertionError("a grid without users needs no administrator");
                })
                .enable(false);
    }

    private static Connection session(GridConfig config, Node node, String application) throws SQLException {
        return new ShardConnections(
                        config.database().name(), config.database().credentials(), config.connections(), application)
                .host(new HostAndPort(node.host(), node.port()))
                .getConnection();
    }

    @Test
    void enabling_is_done_once_and_a_migration_restores_the_members_right(GridDatabase database) {
        GridConfig config = Throughline.migrate(database.settings(), null);
        assertThat(CurrentShards.routes(config)).isEmpty();

        enable(database).apply();

        assertThat(CurrentShards.routes(config)).isPresent();
        assertThat(enable(database).steps()).isEmpty();

        // A new role of the members lacks this right too.
        database.execute("shard-2", "REVOKE ALL ON FUNCTION throughline.adopt_routes FROM throughline");
        Throughline.migrate(database.settings(), null);
        assertThat(database.query(
                        "shard-2",
                        "SELECT has_function_privilege('throughline', 'throughline.adopt_routes(uuid)', 'EXECUTE')"))
                .containsExactly("t");
    }

    @Test
    @Tag("soak")
    void a_half_finished_enable_is_resumed_under_load_and_ends_only_the_sessions_of_clients(GridDatabase database)
            throws Exception {
        GridConfig config = Throughline.migrate(database.settings(), null);
        try (Connection owner = database.connect("shard-2");
                Statement statement = owner.createStatement()) {
            statement.execute("SET ROLE throughline_owner; BEGIN");
            RoutesSetup.install(
                    owner,
                    config,
                    "shard-2",
                    SchemaCheck.verify(config).placement().enabled());
            statement.execute("COMMIT");
        }
        assertThat(Inspection.ofServers(config).findings())
                .anyMatch(finding -> finding.text().contains("has not run to its end"));
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1);
                DirectGrid direct = DirectGrid.open(config, new SimpleMeterRegistry());
                Connection onPrimary = session(
                        config,
                        database.shards().shard("shard-2").primary(),
                        "throughline resilient client - 127.0.0.1:1");
                Connection renamed =
                        session(config, database.shards().shard("shard-1").primary(), "proxy");
                Connection onStandby = session(
                        config, database.shards().shard("shard-1").standbys().get(1), "throughline resilient client")) {
            grid.kv().set(grid.keyOn(grid.member(0), "shard-1"), "before");
            List<String> members = database.query("shard-1", MEMBER_SESSIONS);
            CompletableFuture<List<String>> enabled =
                    CompletableFuture.supplyAsync(enable(database)::apply, task -> new Thread(task).start());
            for (int key = 0, after = 0; after < 10; key++, after += enabled.isDone() ? 1 : 0) {
                grid.kv().set("member-" + key, "value");
                direct.map("kv", String.class).put("direct-" + key, "value").run(null, new Sending(TIMEOUT));
                assertThat(grid.kv().get("direct-" + key)).isEqualTo("value");
            }
            enabled.join();

            assertThat(onPrimary.isValid(60)).isFalse();
            assertThat(onStandby.isValid(60)).isFalse();
            assertThat(renamed.isValid(60)).isFalse();
            assertThat(database.query("shard-1", MEMBER_SESSIONS)).containsAnyElementsOf(members);
        }
    }

    @Test
    void a_member_begins_before_a_version_that_only_its_deciding_shard_has(GridDatabase database) throws Exception {
        GridConfig config = Throughline.migrate(database.settings(), null);
        StepwiseMove.enable(database, config);
        StepwiseMove.ofAll(database, "shard-1", "shard-2").decide();

        try (Throughline opened = Throughline.open(database.settings(), new SimpleMeterRegistry())) {
            assertThat(opened.shardOf(0)).isEqualTo("shard-1");
        }
        assertThat(SchemaCheck.verify(config).shardMap().shardOf(0)).isEqualTo("shard-2");

        database.execute(
                "shard-2",
                "INSERT INTO throughline.move (source, receiver, partitions, rows_expected, seen_at) VALUES ('shard-1', 'shard-2', '{0, 2}', 0, now() - interval '1 hour')");
        assertThat(Inspection.ofServers(config).findings())
                .noneMatch(finding -> finding.check().equals("grid"))
                .anyMatch(finding -> finding.text().contains("from shard-1 to shard-2 is unfinished"));
    }
}
