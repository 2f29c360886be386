package io.throughline.mapstore.table.user;

import io.throughline.mapstore.row.ValueType;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.entries.EntriesExport;
import io.throughline.mapstore.table.entries.EntriesLayout;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Exports a user's table through a subquery that has the columns of {@code entries}. */
record UserExport(UserLayout layout, ValueType valueType) implements Table.Export {

    @Override
    public List<String> sampleOfKeys(Connection connection, long estimatedRows) throws SQLException {
        if (layout.shape().view()) {
            return List.of();
        }
        return EntriesExport.keys(
                connection,
                layout.keyType(),
                Sql.of("SELECT " + layout.readKey() + " FROM " + layout.table() + EntriesExport.sample(estimatedRows)
                        + " WHERE " + layout.key() + " IS NOT NULL ORDER BY " + layout.key()));
    }

    @Override
    public void read(Connection connection, Table.Range range, EntryConsumer entries)
            throws SQLException, InterruptedException {
        // Without an order of its own, the subquery would be read whole and then sorted.
        String rows = "(SELECT " + layout.readKey() + " AS key, " + layout.document() + " AS value" + layout.entries()
                + " ORDER BY 1) AS entries";
        new EntriesExport(new EntriesLayout(rows, layout.keyType(), valueType, null, false, false))
                .read(connection, range, entries);
    }
}
