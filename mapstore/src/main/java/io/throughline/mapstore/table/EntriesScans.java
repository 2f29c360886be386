package io.throughline.mapstore.table;

import io.throughline.mapstore.row.ColumnType;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;

/** The queries that scan {@code entries}. */
record EntriesScans(EntriesLayout layout) implements CursorScans.Queries {

    /** A standby's own clock may differ from its primary's, which decides when a row expires. */
    private static final String ENTRIES =
            " FROM {table} WHERE value IS NOT NULL[[ AND (expires_at IS NULL OR expires_at > " + SqlTerms.PRIMARY_TIME
                    + ")]]<< AND map = ?>>";

    @Override
    public Sql entries() {
        return layout.withMap(Sql.of(layout.fill(ENTRIES)));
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
        String text = layout.fill("SELECT key, partition, " + columns + ENTRIES + where);
        Sql sql = layout.withMap(Sql.of(
                text + filter.map(condition -> " AND " + condition.text()).orElse("")));
        if (partitions != null) {
            sql.withArray("integer", partitions.toArray(Integer[]::new));
        }
        filter.ifPresent(sql::withParametersOf);
        return sql;
    }
}
