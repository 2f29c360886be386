package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.row.ColumnType;
import io.throughline.mapstore.table.CursorScans;
import io.throughline.mapstore.table.Selection;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The queries that scan {@code entries}.
 *
 * @param served the partitions whose rows count, or null if all do
 */
record EntriesScans(EntriesLayout layout, @Nullable Set<Integer> served) implements CursorScans.Queries {

    /** A standby's own clock may differ from its primary's, which decides when a row expires. */
    private static final String ENTRIES =
            " FROM {table} WHERE value IS NOT NULL[[ AND (expires_at IS NULL OR expires_at > " + SqlTerms.PRIMARY_TIME
                    + ")]]<< AND map = ?>>";

    @Override
    public Sql entries() {
        Sql all = layout.withMap(Sql.of(layout.fill(ENTRIES)));
        if (served == null) {
            return all;
        }
        // The planner cannot look into this condition. Statistics from before a move would say that a list of
        // partitions matches no row, and each page would then sort the whole table.
        Boolean[] flags = new Boolean[Collections.max(served) + 1];
        Arrays.setAll(flags, served::contains);
        return all.between("", " AND (?::boolean[])[partition + 1]").withArray("bool", flags);
    }

    @Override
    public CursorScans.Queries within(Set<Integer> partitions) {
        return new EntriesScans(layout, partitions);
    }

    @Override
    public String key() {
        return "key";
    }

    private Optional<Sql> filter(Connection connection, Selection selection) throws SQLException {
        return layout.valueType().isJson()
                ? selection.indexes().condition(connection, layout.name(), selection.filter())
                : Optional.empty();
    }

    @Override
    public Sql select(Connection connection, Selection selection, int largest) throws SQLException {
        Optional<Sql> filter = filter(connection, selection);
        ColumnType value = layout.value();
        String columns = selection.withValues()
                ? "%1$s, CASE WHEN %1$s <= %2$s THEN %3$s END"
                        .formatted(value.bytes("value"), largest, value.asWritten("value"))
                : value.estimatedBytes("value");
        Set<Integer> partitions = selection.partitions();
        String where = partitions == null ? "" : " AND partition = ANY (?)";
        Sql sql = entries()
                .between(
                        "SELECT key, partition, " + columns,
                        where
                                + filter.map(condition -> " AND " + condition.text())
                                        .orElse(""));
        if (partitions != null) {
            sql.withArray("integer", partitions.toArray(Integer[]::new));
        }
        filter.ifPresent(sql::withParametersOf);
        return sql;
    }
}
