package io.throughline.cli.command.shards;

import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.local.OwnServers;
import io.throughline.cli.local.ShardFiles;
import io.throughline.cli.shards.NodeProbe;
import io.throughline.cli.shards.NodeState;
import io.throughline.cli.source.GridSource;
import io.throughline.cli.terminal.Screen;
import io.throughline.localpostgres.LocalShards;
import io.throughline.mapstore.config.GridConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The grid on which a command of {@code shards} works.
 *
 * @param servers null unless {@code ./grid up} runs servers for this grid
 */
record ShardsSite(GridSource source, @Nullable OwnServers servers) implements AutoCloseable {

    static ShardsSite open(GridSource source, Screen screen) {
        GridDirectory directory = GridDirectory.at(source.folder());
        boolean own = source.supervision().isPresent() && LocalShards.areIn(directory.postgres());
        return new ShardsSite(source, own ? OwnServers.open(directory, screen::say) : null);
    }

    ShardFiles files() {
        return new ShardFiles(GridDirectory.at(source.folder()), source.throughlineYaml());
    }

    /** Tells whether {@code ./grid up} made the grid's folder. */
    boolean isOfUp() {
        return source.supervision().isPresent();
    }

    /** Returns null unless {@code ./grid up} runs this shard's servers. */
    @Nullable
    OwnServers serversOf(String shard) {
        return servers != null && servers.has(shard) ? servers : null;
    }

    List<NodeState> askServers(GridConfig current) {
        return new NodeProbe(current)
                .ask(current.shards().stream()
                        .flatMap(shard -> source.nodes(shard).stream())
                        .toList());
    }

    @Override
    public void close() {
        if (servers != null) {
            servers.close();
        }
    }
}
