package io.throughline.mapstore.table;

import java.util.List;

/** The SQL with which a client makes sure that a shard serves its rows. A shard understands it only after {@code shards enable}. */
public final class PartitionChecks {

    private PartitionChecks() {}

    /** Users' own tables never move. */
    public static boolean applyTo(Table table) {
        return !table.config().hasUserTable();
    }

    /**
     * Returns the first statements of a write. Holding one partition holds the routes, and so all others. They are checked in a statement of
     * their own, whose snapshot is taken after that.
     */
    public static Sql hold(List<RowAddress> rows) {
        Sql hold = Sql.of("SELECT throughline.hold_partition(?::integer)")
                .with(rows.get(0).partition());
        return rows.size() == 1
                ? hold
                : hold.then(Sql.of("SELECT throughline.require_partitions(?::integer[])")
                        .withArray(
                                "int4",
                                rows.stream()
                                        .map(RowAddress::partition)
                                        .distinct()
                                        .toArray()));
    }

    /**
     * Makes a query for keys and values fail unless the partitions are served in its snapshot, even if it finds no row.
     *
     * @param partitions empty for no check
     */
    public static Sql requiring(Table table, List<Integer> partitions, Sql values) {
        return partitions.isEmpty()
                ? values
                : values.between(
                                "",
                                " UNION ALL SELECT NULL, NULL" + (IdleColumn.isToldBy(table) ? ", NULL" : "")
                                        + " WHERE NOT throughline.require_partitions(?::integer[])")
                        .withArray("int4", partitions.toArray());
    }
}
