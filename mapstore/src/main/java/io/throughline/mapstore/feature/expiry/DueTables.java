package io.throughline.mapstore.feature.expiry;

import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the tables of a shard that have an expired row. Most never have one, and a search in each would cost a query every second. */
record DueTables(ShardPool pool, List<Table> tables) {

    /** A query locks its tables and their indexes, and PostgreSQL has room for only so many locks. */
    private static final int TABLES_EACH_QUERY = 16;

    /** The query holds several tables, so it must give up before PostgreSQL would end somebody else's transaction as a deadlock. */
    private static final String GIVE_WAY = "SELECT set_config('lock_timeout', '100ms', true)";

    /** Returns their names. A table that cannot be asked counts too, so that its own search reports the cause. */
    Set<String> find() {
        Set<String> due = new HashSet<>();
        for (int first = 0; first < tables.size(); first += TABLES_EACH_QUERY) {
            List<Table> some = tables.subList(first, Math.min(first + TABLES_EACH_QUERY, tables.size()));
            try {
                addDue(some, due);
            } catch (SQLException | RuntimeException failure) {
                some.forEach(table -> due.add(table.name()));
            }
        }
        return due;
    }

    private void addDue(List<Table> some, Set<String> due) throws SQLException {
        Sql sql = Sql.of(
                GIVE_WAY,
                some.stream().map(table -> table.ends().anyExpired()).collect(Collectors.joining(", ", "SELECT ", "")));
        try (ShardConnection connection = pool.connect();
                PreparedStatement statement = sql.prepare(connection.jdbc())) {
            statement.execute();
            statement.getMoreResults();
            try (ResultSet row = statement.getResultSet()) {
                row.next();
                for (int index = 0; index < some.size(); index++) {
                    if (row.getBoolean(index + 1)) {
                        due.add(some.get(index).name());
                    }
                }
            }
        }
    }
}
