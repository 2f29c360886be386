package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Collectors;

/** The partitions that a restored shard owns, but whose rows it lacks (docs/internals/moves.md#missing-partitions). Immutable. */
public record MissingPartitions(String shard, Set<Integer> partitions) {

    /** The SQLState of their refusal. Its class is not one of PostgreSQL's, so no release retries it or blames the entry. */
    public static final String REFUSED = "TL001";

    public static final MissingPartitions NONE = new MissingPartitions("", Set.of());

    /** Unlike to_regproc, this needs no right on the schema. */
    private static final String IS_RECORDED =
            "SELECT FROM pg_proc WHERE proname = 'missing_partitions' AND pronamespace = to_regnamespace('throughline')";

    private static final String READ = """
            SELECT shards[owners[missing[1] + 1]], missing FROM throughline.routes, throughline.missing_partitions() AS missing
            WHERE missing <> '{}'""";

    public MissingPartitions {
        partitions = Set.copyOf(partitions);
    }

    public static MissingPartitions read(Connection connection) throws SQLException {
        if (!Queries.plain(connection, IS_RECORDED).hasRows()) {
            return NONE;
        }
        return Queries.plain(connection, READ)
                .first(row -> new MissingPartitions(
                        row.getString(1), Set.of((Integer[]) row.getArray(2).getArray())))
                .orElse(NONE);
    }

    public boolean isEmpty() {
        return partitions.isEmpty();
    }

    public boolean contains(int partition) {
        return partitions.contains(partition);
    }

    /** Returns the numbers as {@code grid export --partitions} takes them. */
    public String list() {
        return partitions.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Describes the state and the way out, without a full stop. */
    public String describe() {
        return "the rows of the partitions " + list()
                + " are missing since a restore, so they cannot be read, written or moved. " + wayOut();
    }

    /** Returns the error that require_partitions in sql/routes/routes.sql raises. */
    public SQLException refusal(int partition) {
        return new SQLException(
                "the rows of partition " + partition + " are missing since a restore. " + wayOut(), REFUSED);
    }

    private String wayOut() {
        return "Import them or accept their loss, and then run 'grid-member migrate --reopen " + shard
                + "' (docs/operations/backup.md)";
    }
}
