package io.throughline.mapstore.statement;

import io.throughline.mapstore.table.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Writes to one of the grid's own tables in one round trip, with the same checks around the commit as a put. It needs no writer's row. */
public record DurableStatement(CommitGuard guard, String table) {

    /** Returns why the write is not durable, or nothing if it is. After an exception, the caller owes the connection a ROLLBACK. */
    public Optional<String> write(Connection connection, Sql row) throws SQLException {
        return write(connection, row, Optional.empty());
    }

    /** @param ifUnchanged what to return if the last of the statements changes no row */
    public Optional<String> write(Connection connection, Sql row, Optional<String> ifUnchanged) throws SQLException {
        Sql commit = WriterGuard.commit(guard);
        Sql sql = Sql.of(
                "BEGIN",
                "SELECT guard.obstacle, set_config('throughline.may_write', (" + guard.allows(List.of())
                        + ")::text, true) FROM " + guard.inspectTables(List.of(table)));
        try (PreparedStatement statement = sql.then(row).then(commit).prepare(connection)) {
            statement.execute();
            statement.getMoreResults();
            Obstacle obstacle;
            try (ResultSet before = statement.getResultSet()) {
                before.next();
                obstacle = Obstacle.valueOf(before.getString(1));
            }
            row.skipToLastResult(statement);
            boolean unchanged = statement.getUpdateCount() == 0;
            commit.skipToLastResult(statement);
            if (guard.enforced() && obstacle != Obstacle.NONE) {
                return Optional.of(obstacle.what());
            }
            if (unchanged && ifUnchanged.isPresent()) {
                return ifUnchanged;
            }
            try (ResultSet after = statement.getResultSet()) {
                boolean lost =
                        guard.enforced() && (CancelledWait.warnedOf(statement) || !guard.confirm(connection, after));
                return lost ? Optional.of("the commit is on the primary only") : Optional.empty();
            }
        }
    }
}
