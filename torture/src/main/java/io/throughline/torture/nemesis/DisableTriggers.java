package io.throughline.torture.nemesis;

import io.throughline.mapstore.config.ShardConfig;
import io.throughline.torture.grid.OrdersTable;
import io.throughline.torture.grid.OwnerConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Disables the change feed's triggers on a shard's tables, so that writes by SQL leave no note. */
final class DisableTriggers implements FaultInjector {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<ShardConfig> shards;
    private final OwnerConnections connections;
    private @Nullable ShardConfig struck;

    DisableTriggers(List<ShardConfig> shards, OwnerConnections connections) {
        this.shards = shards;
        this.connections = connections;
    }

    @Override
    public String begin(int target) {
        ShardConfig shard = shards.get(target % shards.size());
        struck = shard;
        try {
            alter(shard, "DISABLE");
            return shard.name();
        } catch (SQLException e) {
            return shard.name() + ", which has answered: " + e.getMessage();
        }
    }

    @Override
    public void heal() {
        try {
            enable();
        } catch (SQLException e) {
            // Another fault has struck the primary, so awaitRecovery tries again.
        }
    }

    @Override
    public List<String> awaitRecovery() throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                enable();
                return List.of();
            } catch (SQLException e) {
                if (System.nanoTime() - deadline > 0) {
                    return List.of("The triggers could not be enabled again: " + e.getMessage());
                }
                TimeUnit.MILLISECONDS.sleep(500);
            }
        }
    }

    private void enable() throws SQLException {
        if (struck != null) {
            alter(struck, "ENABLE ALWAYS");
            struck = null;
        }
    }

    private void alter(ShardConfig shard, String verb) throws SQLException {
        List<String> tables = shard.name().equals(OrdersTable.SHARD)
                ? List.of("kv.entries", OrdersTable.NAME)
                : List.of("kv.entries");
        try (Connection connection = connections.primary(shard);
                Statement statement = connection.createStatement()) {
            statement.execute("SET lock_timeout = '2s'");
            for (String table : tables) {
                statement.execute("ALTER TABLE %1$s %2$s TRIGGER throughline_update, %2$s TRIGGER throughline_delete"
                        .formatted(table, verb));
            }
        }
    }
}
