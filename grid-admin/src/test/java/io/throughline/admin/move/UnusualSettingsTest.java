package io.throughline.admin.move;

import static io.throughline.admin.move.MovingGrid.ONE;
import static io.throughline.admin.move.MovingGrid.TWO;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import io.throughline.admin.Inspection;
import io.throughline.localpostgres.handmade.UnusualSettings;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.shard.ShardConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A grid's life on shards with standbys, where an administrator has changed every setting that a session could depend on. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class UnusualSettingsTest {

    private static final String MAPS = """
            members: 1
            partitions: 8
            maps:
              kv: {value-format: text, read-from: standby, whole-map-calls: stored}
              blobs: {value-format: binary, entry-ttl: row, outside-writes: seen-at-once}
            """;

    private static final Map<String, String> ENTRIES =
            IntStream.range(0, 40).boxed().collect(Collectors.toMap(n -> "\\'€" + n, n -> "NULL"));

    @Test
    void migrations_members_doctor_and_the_mover_work(GridDatabase database) throws SQLException {
        List<String> roles = List.of("throughline", "throughline_owner");
        for (String shard : List.of(ONE, TWO)) {
            roles.forEach(role ->
                    database.execute(shard, UnusualSettings.on("ROLE " + role + " IN DATABASE " + database.name())));
        }
        MovingGrid shards = new MovingGrid(database, MAPS);
        assertSessionsAreSetUp(shards.config);

        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> database.yaml(database.hosts()) + MAPS)) {
            IMap<String, byte[]> blobs = grid.member(0).getMap("blobs");
            grid.kv().putAll(ENTRIES);
            blobs.set("bytes", new byte[] {0, '\\', -1});
            grid.kv().put("removed", "v");
            grid.kv().remove("removed");

            assertThat(shards.drain(TWO)).isNotEmpty();

            grid.kv().evictAll();
            blobs.evictAll();
            assertThat(grid.kv().getAll(ENTRIES.keySet())).isEqualTo(ENTRIES);
            assertThat(grid.kv().size()).isEqualTo(ENTRIES.size());
            assertThat(blobs.get("bytes")).containsExactly(0, '\\', -1);
            assertThat(Inspection.ofServers(shards.config).findings())
                    .filteredOn(finding -> finding.level() == Finding.Level.BREAKS_PROMISE)
                    .filteredOn(finding -> !finding.check().equals("disk"))
                    .isEmpty();
        }
    }

    /** A standby has the settings once it has replayed them. */
    private static void assertSessionsAreSetUp(GridConfig config) {
        ShardConnections sessions = new ShardConnections(
                config.database().name(), config.database().credentials(), config.connections(), "a test");
        for (HostAndPort host : config.shards().get(0).hosts()) {
            await().untilAsserted(() -> {
                try (Connection session = sessions.host(host).getConnection()) {
                    UnusualSettings.assertSetUp(session);
                }
            });
        }
    }
}
