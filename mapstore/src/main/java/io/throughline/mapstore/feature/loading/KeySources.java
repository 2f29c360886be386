package io.throughline.mapstore.feature.loading;

import io.throughline.mapstore.routing.LiveRoutes;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.table.Table;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The shards from which loads read their keys. Thread-safe.
 *
 * @param pools a view that follows when shards are added or removed
 * @param follower exchanges routes with the named shard
 */
record KeySources(List<ShardPool> pools, LiveRoutes routes, Consumer<String> follower) {

    /** @param partitions null for all partitions */
    List<Share> shares(Table table, @Nullable Set<Integer> partitions) {
        return Share.of(routes.placement(), table.config(), partitions);
    }

    boolean isOutdated(Share share) {
        return share.isOutdatedBy(routes.placement());
    }

    /** On fixed shards this checks nothing, so the caller must {@link #confirm} the share after its last query. */
    <T> T read(Share share, Share.Query<T> query) throws SQLException {
        return on(share, share.needsFilter() ? connection -> share.read(connection, query) : query);
    }

    /** Fails if the share is from before {@code shards enable}, and its shard has routes now. Otherwise it returns true. */
    boolean confirm(Share share) throws SQLException {
        return !share.movable() || share.needsFilter() || on(share, connection -> share.read(connection, same -> true));
    }

    private <T> T on(Share share, Share.Query<T> query) throws SQLException {
        ShardPool pool = pools.stream()
                .filter(open -> open.shard().equals(share.shard()))
                .findAny()
                .orElseThrow(() -> new SQLException(share.shard() + " has been removed"));
        try (ShardConnection connection = pool.connect()) {
            return query.on(connection.jdbc());
        } catch (SQLException failure) {
            if (Share.hasMoved(failure)) {
                follower.accept(share.shard());
            }
            throw failure;
        }
    }
}
