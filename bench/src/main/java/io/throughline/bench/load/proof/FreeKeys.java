package io.throughline.bench.load.proof;

import io.throughline.admin.CurrentShards;
import io.throughline.bench.load.format.KeyForm;
import io.throughline.bench.load.ledger.KeyNames;
import io.throughline.cli.shards.NodeConnections;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ShardConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Finds keys for a run that have no rows yet, so that the load overwrites nobody's data.
 *
 * @param patience how long to wait for a shard that has no primary
 */
public record FreeKeys(GridConfig config, GridMapConfig map, Duration patience) {

    private static final int TRIES = 20;
    private static final int ANSWER_SECONDS = 30;

    /** @throws CommandFailed if all the candidates that were tried are in use, or a shard does not answer */
    public KeyNames among(Supplier<KeyNames> candidates) {
        for (int tried = 0; tried < TRIES; tried++) {
            KeyNames names = candidates.get();
            if (!KeyForm.of(map.keyFormat()).mayBeInUse()
                    || CurrentShards.of(config).shards().stream().noneMatch(shard -> hasRows(shard, names))) {
                return names;
            }
        }
        throw new CommandFailed(
                ExitCode.USAGE,
                "The map '" + map.name() + "' has rows in each of the " + TRIES
                        + " ranges of keys that were tried, and the"
                        + " load would overwrite them. Give fewer --keys, or name another map with --map.");
    }

    private boolean hasRows(ShardConfig shard, KeyNames names) {
        try (Connection connection = NodeConnections.of(config).primary(shard, ANSWER_SECONDS, patience)) {
            return new RunRows(map, names).exist(connection);
        } catch (SQLException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "The load needs unused keys of the map '" + map.name() + "', and " + shard.name()
                            + " can't be asked" + " for them: " + e.getMessage(),
                    e);
        }
    }
}
