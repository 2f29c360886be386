package io.throughline.cli.transfer.exporting;

import io.throughline.cli.shards.KnownRoutes;
import io.throughline.cli.shards.StoredSchemas;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The grid's primaries, which an export follows through failovers and moves. Thread-safe. */
public final class LiveShards implements ExportSource {

    private static final int ANSWER_SECONDS = 30;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final KnownRoutes routes;

    public LiveShards(GridConfig config) {
        this.routes = new KnownRoutes(config, PATIENCE);
    }

    @Override
    public Placement placement() {
        return routes.placement();
    }

    @Override
    public Connection connect(Share share) throws SQLException {
        return routes.primary(share, ANSWER_SECONDS);
    }

    @Override
    public boolean follow(Share share, SQLException failure) {
        return routes.follow(share, failure);
    }

    @Override
    public <T> List<T> read(Table table, Set<Integer> partitions, KnownRoutes.Reading<T> reading) {
        return routes.read(table, partitions, reading);
    }

    @Override
    public StoredSchemas schemas() {
        return new StoredSchemas(routes::config);
    }

    /** The checkpoints of earlier releases name no source. */
    @Override
    public String inCheckpoint() {
        return "";
    }

    @Override
    public String adviceOnDamage(Table table) {
        return "Put the key again, or remove it. './grid audit --map " + table.map() + "' lists all such keys.";
    }
}
