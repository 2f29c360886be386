package io.throughline.admin.shards;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.schema.ShardSessions;
import io.throughline.mapstore.schema.StartConnector;
import io.throughline.mapstore.schema.StoredShards;
import io.throughline.mapstore.shard.RestoreMarks;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Raises the counters and fences that a restore has set back, and ends their refusals (docs/guides/locks.md). Stateless. */
public final class RestoredCounters {

    private static final String GUARDED_TABLES =
            "SELECT tgrelid::regclass::text FROM pg_trigger WHERE tgfoid = to_regproc('throughline.refuse_restored_counters')";

    /** A serialized key has its text from the 13th byte on. The first number of the state is the counter's value or the lock's fence. */
    private static final String NUMBERED =
            " WHERE encode(substring(key FROM 13), 'escape') ~ '^(counter|lock):' AND value ~ '^1 -?[0-9]+'";

    private static final String RAISE =
            " SET value = regexp_replace(value, '^1 -?[0-9]+', '1 ' || (substring(value FROM '^1 (-?[0-9]+)')::bigint + ?))";

    private static final String YOUNGER =
            "Counters and locks that were first used after the restored moment have no row, and begin at 0"
                    + " again. Set them with 'grid put' (docs/guides/locks.md).";

    private RestoredCounters() {}

    /** Changes only the shards whose counters wait, so it can be repeated. Members may be running. */
    public static List<String> raise(GridConfig file, MigrationConfig owner, long amount, boolean dryRun) {
        StartConnector connector = SchemaMigration.connector(file, owner);
        GridConfig config = new StoredShards(file, connector).configToStart();
        List<String> report = new ArrayList<>();
        try (ShardSessions sessions = connector.open(config.shards())) {
            for (String shard : config.shardNames()) {
                if (sessions.on(shard, "looking for restored counters", RestoreMarks::countersWait)) {
                    long count =
                            sessions.on(shard, "raising its counters", connection -> raise(connection, amount, dryRun));
                    report.add(shard + (dryRun ? " would raise " : " has raised ") + count + " counters and fences by "
                            + amount + (dryRun ? "." : ", and serves them again."));
                }
            }
        }
        report.add(
                report.isEmpty() ? "No shard has counters that wait since a restore. Nothing was changed." : YOUNGER);
        return report;
    }

    private static long raise(Connection owner, long amount, boolean dryRun) throws SQLException {
        List<String> tables = Queries.column(owner, GUARDED_TABLES);
        if (!dryRun) {
            owner.setNetworkTimeout(Runnable::run, 0);
            owner.setAutoCommit(false);
            // This drops the trigger too, and keeps the table locked. A second command fails here, and so raises
            // nothing twice.
            Queries.execute(owner, "DROP FUNCTION throughline.refuse_restored_counters() CASCADE");
        }
        long count = 0;
        for (String table : tables) {
            String raised =
                    "WITH raised AS (UPDATE " + table + RAISE + NUMBERED + " RETURNING 1) SELECT count(*) FROM raised";
            count += (dryRun
                            ? Queries.plain(owner, "SELECT count(*) FROM " + table + NUMBERED)
                            : Queries.prepared(owner, raised, amount))
                    .one(row -> row.getLong(1));
        }
        owner.setAutoCommit(true); // This commits.
        return count;
    }
}
