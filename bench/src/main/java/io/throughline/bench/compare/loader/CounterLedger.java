package io.throughline.bench.compare.loader;

import io.throughline.bench.compare.peers.Increment;
import io.throughline.bench.compare.peers.RowStatements;
import io.throughline.bench.compare.peers.ShardPools;
import io.throughline.mapstore.config.GridConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;

/** Adds up the increments of all steps, and compares the counter's row with them. For one thread. */
final class CounterLedger {

    private long acknowledged;
    private long unknown;

    void add(StepReport step) {
        acknowledged += step.operations();
        unknown += step.failed();
    }

    /** Returns what is wrong with the row on its primary. An increment that failed may have been stored. */
    Optional<String> check(GridConfig grid, RowStatements rows) {
        if (acknowledged + unknown == 0) {
            return Optional.empty();
        }
        try (ShardPools pools = ShardPools.open(grid, 1);
                Connection primary = pools.connect(pools.shardOf(Increment.KEY))) {
            long stored = Long.parseLong(Objects.requireNonNullElse(rows.select(primary, Increment.KEY), "0"));
            return stored >= acknowledged && stored <= acknowledged + unknown
                    ? Optional.empty()
                    : Optional.of("The counter is " + stored + " after " + acknowledged + " acknowledged and " + unknown
                            + " failed increments.");
        } catch (SQLException e) {
            return Optional.of("The counter cannot be read: " + e.getMessage());
        }
    }
}
