package io.throughline.cli.source;

import io.throughline.admin.CurrentShards;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.routing.Placement;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Gives commands the shards that a grid has now, whatever their throughline.yaml says. Stateless. */
public final class ShardSearch {

    private static final long PATIENCE_SECONDS = 5;

    private ShardSearch() {}

    /** If a shard stays silent, the answers of the others count. If none answers, the file's shards are returned. */
    public static GridConfig current(GridConfig file) {
        return routes(file)
                .map(routes -> file.withShards(routes.shardsFor(file)))
                .orElse(file);
    }

    /** Returns nothing before {@code shards enable}, or if no shard answers. */
    public static Optional<Placement> routes(GridConfig file) {
        CompletableFuture<Optional<Placement>> found =
                CompletableFuture.supplyAsync(() -> CurrentShards.routes(file), search -> {
                    Thread thread = Daemons.start("shard-search", search);
                    // An interrupted search returns what it has found so far.
                    CompletableFuture.delayedExecutor(PATIENCE_SECONDS, TimeUnit.SECONDS)
                            .execute(thread::interrupt);
                });
        try {
            return found.join();
        } catch (CompletionException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()),
                    e);
        }
    }
}
