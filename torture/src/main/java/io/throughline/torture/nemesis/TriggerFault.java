package io.throughline.torture.nemesis;

import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.torture.grid.OwnerConnections;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Disables or drops the change feed's triggers on a shard's tables, so that writes by SQL leave no note. */
final class TriggerFault implements FaultInjector {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final String TRIGGERS = """
            SELECT tgrelid::regclass::text, tgname, pg_get_triggerdef(oid) FROM pg_trigger
            WHERE tgname IN ('throughline_update', 'throughline_delete', 'throughline_truncate') ORDER BY 1, 2""";

    // The arguments of these three are a trigger's table, name and definition.
    private static final String DISABLE = "ALTER TABLE %1$s DISABLE TRIGGER %2$s";
    private static final String DROP = "DROP TRIGGER %2$s ON %1$s";

    /** This undoes both faults, because they can strike one shard together. */
    private static final String REPAIR = """
            DO $$ BEGIN %3$s; EXCEPTION WHEN duplicate_object THEN NULL; END $$;
            ALTER TABLE %1$s ENABLE ALWAYS TRIGGER %2$s""";

    private record Trigger(String table, String name, String definition) {}

    private record Struck(ShardConfig shard, List<Trigger> triggers) {}

    private final Supplier<List<ShardConfig>> shards;
    private final OwnerConnections connections;
    private final String strike;
    private @Nullable Struck struck;

    private TriggerFault(Supplier<List<ShardConfig>> shards, OwnerConnections connections, String strike) {
        this.shards = shards;
        this.connections = connections;
        this.strike = strike;
    }

    static FaultInjector disable(Supplier<List<ShardConfig>> shards, OwnerConnections connections) {
        return new TriggerFault(shards, connections, DISABLE);
    }

    static FaultInjector drop(Supplier<List<ShardConfig>> shards, OwnerConnections connections) {
        return new TriggerFault(shards, connections, DROP);
    }

    @Override
    public String begin(int target) {
        List<ShardConfig> all = shards.get();
        ShardConfig shard = all.get(target % all.size());
        try {
            Struck now = new Struck(shard, triggers(shard));
            if (now.triggers().isEmpty()) {
                throw new IllegalStateException(shard.name() + " has no triggers");
            }
            struck = now;
            run(strike, now);
            return shard.name() + ", " + now.triggers().size() + " triggers";
        } catch (SQLException e) {
            throw new IllegalStateException(shard.name() + " has answered: " + e.getMessage(), e);
        }
    }

    @Override
    public void heal() {
        try {
            repair();
        } catch (SQLException e) {
            // Another fault has struck the primary, so awaitRecovery tries again.
        }
    }

    @Override
    public List<String> awaitRecovery() throws InterruptedException {
        Deadline deadline = Deadline.after(PATIENCE);
        while (true) {
            try {
                repair();
                return List.of();
            } catch (SQLException e) {
                if (deadline.hasPassed()) {
                    return List.of("The triggers could not be repaired: " + e.getMessage());
                }
                TimeUnit.MILLISECONDS.sleep(500);
            }
        }
    }

    private void repair() throws SQLException {
        if (struck != null) {
            run(REPAIR, struck);
            struck = null;
        }
    }

    private List<Trigger> triggers(ShardConfig shard) throws SQLException {
        List<Trigger> triggers = new ArrayList<>();
        try (Connection connection = connections.primary(shard);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(TRIGGERS)) {
            while (rows.next()) {
                triggers.add(new Trigger(rows.getString(1), rows.getString(2), rows.getString(3)));
            }
        }
        return triggers;
    }

    private void run(String template, Struck target) throws SQLException {
        try (Connection connection = connections.primary(target.shard());
                Statement statement = connection.createStatement()) {
            statement.execute("SET lock_timeout = '2s'");
            for (Trigger trigger : target.triggers()) {
                statement.execute(template.formatted(trigger.table(), trigger.name(), trigger.definition()));
            }
        }
    }
}
