package io.throughline.cli.audit;

import io.throughline.cli.shards.StoredSchemas;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Finds the rows of a map of {@code any} that no client can read, because they are damaged or their Compact schema is missing. All
 * copies of such a row may agree. This pass reads every value from the primaries, since PostgreSQL before 18 cannot compute a CRC-32.
 */
final class ValuesPass {

    private static final int MOST_FINDINGS = 10_000;

    private final Table table;
    private final StoredSchemas schemas;
    private final ToIntFunction<String> partitionOf;
    private final Set<Integer> partitions;

    /** @param partitions all where it is empty */
    ValuesPass(Table table, StoredSchemas schemas, ToIntFunction<String> partitionOf, Set<Integer> partitions) {
        this.table = table;
        this.schemas = schemas;
        this.partitionOf = partitionOf;
        this.partitions = partitions;
    }

    List<Difference> run(AuditedShards shards) {
        List<Difference> found = new ArrayList<>();
        for (ShardNodes shard : shards.all()) {
            try {
                List<Difference> ofShard = shard.onPrimary(primary -> check(primary, shard.shard()));
                ofShard.stream()
                        .filter(row -> !shards.hasCopies(shard.shard(), row.partition()))
                        .forEach(found::add);
                if (ofShard.size() == MOST_FINDINGS) {
                    shards.cutShort(shard, "only the first " + MOST_FINDINGS + " unreadable rows are listed");
                }
            } catch (SQLException e) {
                shards.leaveOut(shard, e);
            }
        }
        return found;
    }

    private List<Difference> check(Connection primary, String shard) throws SQLException {
        Rows rows = new Rows(shard);
        try {
            table.export().read(primary, new Table.Range(null, null), rows);
            primary.setAutoCommit(true); // Later queries must not keep their locks in an open transaction.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("the audit was interrupted", e);
        }
        return rows.found;
    }

    /** The rows of one query. */
    private final class Rows implements Table.Export.EntryConsumer {

        private final String shard;
        private final List<Difference> found = new ArrayList<>();
        private boolean refreshed;

        Rows(String shard) {
            this.shard = shard;
        }

        @Override
        public void entry(Key key, Object value, EntryEnd end) throws SQLException {
            // Every row of the query was committed before it began, and its schema before that, so one refresh is
            // enough.
            if (!refreshed && !schemas.missingFor(key.toObject(), value).isEmpty()) {
                schemas.refresh();
                refreshed = true;
            }
            schemas.missingFor(key.toObject(), value)
                    .forEach(
                            id -> add(
                                    key,
                                    "schema",
                                    "no shard has the row's Compact schema",
                                    "needs the schema " + id,
                                    "let an application put an object of that version of the class, which stores the schema again"));
        }

        @Override
        public void damaged(Key key, String fault) {
            add(key, "damaged", "the row is damaged", fault, "put the key again, or remove it");
        }

        private void add(Key key, String kind, String meaning, String row, String advice) {
            int partition = partitionOf.applyAsInt(key.text());
            if (found.size() < MOST_FINDINGS && (partitions.isEmpty() || partitions.contains(partition))) {
                found.add(new Difference(
                        kind,
                        "",
                        meaning,
                        shard,
                        partition,
                        partition,
                        key.text(),
                        "not compared",
                        row,
                        Map.of(),
                        Duration.ZERO,
                        advice));
            }
        }
    }
}
