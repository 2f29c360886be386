package io.throughline.mapstore.statement;

import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;

/** The checks around a write that decide whether it is durable. {@link CommitGuard} explains them. */
public sealed interface Guard permits CommitGuard, QuickGuard {

    /**
     * A table {@code guard} of one row for a FROM clause. Its column {@code obstacle} is the name of an {@link Obstacle}, and
     * {@code intercepted} says whether one of the tables may store something else than it is given.
     */
    String inspect(Collection<Table> tables);

    /** An array of the names of those tables that make {@code intercepted} true, or null if it is false. */
    String intercepting(Collection<Table> tables);

    /** The condition under which the rows may be written. It may use the row of {@link #inspect}. */
    String allows(Collection<Table> tables);

    /** The query that follows the COMMIT. */
    String after();

    /**
     * Returns whether the commit is durable. It may wait for a standby as long as the commit itself could have: one socket timeout.
     *
     * @param after the result of {@link #after}, before its first row
     */
    boolean confirm(Connection connection, ResultSet after) throws SQLException;
}
