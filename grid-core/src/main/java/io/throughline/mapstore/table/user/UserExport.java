package io.throughline.mapstore.table.user;

import io.throughline.mapstore.row.ValueType;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.entries.EntriesExport;
import io.throughline.mapstore.table.entries.EntriesLayout;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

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
                        + " WHERE " + layout.hasKey() + " ORDER BY "
                        + layout.key().order()));
    }

    @Override
    public void read(Connection connection, Table.Range range, EntryConsumer entries)
            throws SQLException, InterruptedException {
        PGConnection postgres = connection.unwrap(PGConnection.class);
        // The subquery has the bounds and the order, because no index has the key in the form in which it is read.
        String rows = "(SELECT " + layout.readKey() + " AS key, " + layout.document() + " AS value" + layout.entries()
                + bound(postgres, " > ", range.after()) + bound(postgres, " <= ", range.to())
                + " ORDER BY " + layout.key().order() + ") AS entries";
        new EntriesExport(new EntriesLayout(rows, layout.keyType(), valueType, null, false, false))
                .read(connection, "", entries);
    }

    /** COPY takes no parameters, so the key is an escaped literal. */
    private String bound(PGConnection postgres, String operator, @Nullable String key) throws SQLException {
        return key == null
                ? ""
                : " AND " + layout.key().value() + operator
                        + layout.key().bound("'" + postgres.escapeLiteral(key) + "'");
    }
}
