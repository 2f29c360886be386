package io.throughline.admin;

import io.throughline.admin.inspection.SeenShards;
import io.throughline.mapstore.config.GridConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Checks that the servers which another module reads are the shards that its throughline.yaml takes them for. Thread-safe. */
public final class ShardRecords {

    /** The SQLState of a failed check. PostgreSQL calls it config_file_error. */
    public static final String WRONG_FILE = "F0000";

    private final SeenShards seen;

    public ShardRecords(GridConfig config) {
        this.seen = new SeenShards(config);
    }

    /**
     * @param required whether a database that belongs to no grid fails too
     * @throws SQLException with {@link #WRONG_FILE} if the server's record contradicts the file or another shard
     */
    public void check(String shard, Connection server, boolean required) throws SQLException {
        List<String> contradictions = seen.contradictions(shard, server, required);
        if (!contradictions.isEmpty()) {
            throw new SQLException(String.join(". ", contradictions), WRONG_FILE);
        }
    }
}
