package io.throughline.mapstore.shard;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localpostgres.Node;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.routing.RoutesTable;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
class StandbyTest {

    /** It would lack the rows, and be called fresh: two shards' logs have nothing in common. */
    @Test
    void a_standby_of_another_shard_is_not_read_from_but_its_own_is_also_after_shards_enable(GridDatabase database)
            throws SQLException {
        GridConfig config = database.config();
        SchemaMigration.migrate(config);
        ShardConnections connections = new ShardConnections(
                config.database().name(), config.database().credentials(), config.connections(), "test");
        Node node = database.shards().shard("shard-2").standbys().get(0);
        var source = connections.standbyAt(new HostAndPort(node.host(), node.port()));
        Standby own = new Standby("shard-2", "its own", source, 1);
        Standby afterEnable = new Standby("shard-2", "its own", source, 1);
        Standby strange = new Standby("shard-1", "strange", source, 1);
        try {
            await().until(own::connect); // it has replayed the migration
            strange.connect();
            assertThat(strange.isReady()).isFalse();

            StepwiseMove.enable(database, config);
            try (Connection connection = source.getConnection()) {
                await().until(() -> RoutesTable.read(connection).isPresent());
            }
            await().until(afterEnable::connect);
        } finally {
            own.close();
            afterEnable.close();
            strange.close();
        }
    }
}
