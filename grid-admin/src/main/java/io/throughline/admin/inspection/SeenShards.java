package io.throughline.admin.inspection;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.schema.GridAgreement;
import io.throughline.mapstore.schema.GridRecord;
import io.throughline.mapstore.schema.GridTables;
import io.throughline.mapstore.schema.Refusals;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Makes a member's comparison of throughline.yaml with the shards' records, one server at a time. Thread-safe. */
public final class SeenShards {

    private final GridConfig config;
    private final Map<String, GridRecord> agreed = new HashMap<>();

    public SeenShards(GridConfig config) {
        this.config = config;
    }

    /**
     * Returns how a server's record contradicts the file, or the shards that were seen before.
     *
     * @param required whether a database without a record is a contradiction too
     */
    public List<String> contradictions(String shard, Connection server, boolean required) throws SQLException {
        GridRecord record = GridTables.read(server);
        return record.identity().isEmpty() && !required ? List.of() : compare(shard, record);
    }

    private synchronized List<String> compare(String shard, GridRecord record) {
        Map<String, GridRecord> records = new HashMap<>(agreed);
        records.put(shard, record);
        Refusals refusals = new Refusals();
        if (new GridAgreement(config, records).complete(refusals).isPresent()) {
            agreed.put(shard, record);
        }
        return refusals.reasons();
    }
}
