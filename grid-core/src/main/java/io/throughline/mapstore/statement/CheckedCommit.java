package io.throughline.mapstore.statement;

import io.throughline.mapstore.config.Durability;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Commits a transaction of several round trips with the checks of a put, whatever {@code on-degraded} says. */
public final class CheckedCommit {

    private final CommitGuard guard;
    private final String table;

    /** @param table one that the transaction has written to, because only a commit that writes waits for the standbys */
    public CheckedCommit(Durability durability, String table) {
        this.guard = new CommitGuard(durability, true, false);
        this.table = table;
    }

    /**
     * Returns why the transaction is not durable, or nothing if it is. In the first case it may be committed, or still open.
     *
     * @param witness a connection to the same server whose role sees the standbys, if the writer's role does not
     */
    public Optional<String> commit(Connection connection, @Nullable Connection witness) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            try (ResultSet before =
                    statement.executeQuery("SELECT guard.obstacle FROM " + guard.inspectTables(List.of(table)))) {
                before.next();
                Obstacle obstacle = Obstacle.valueOf(before.getString(1));
                if (obstacle != Obstacle.NONE) {
                    return Optional.of(obstacle.what() + ". " + obstacle.wayOut());
                }
            }
            statement.execute("COMMIT; " + guard.after());
            statement.getMoreResults();
            try (ResultSet after = statement.getResultSet()) {
                boolean durable = !CancelledWait.warnedOf(statement)
                        && guard.confirm(connection, after)
                        && (witness == null || guard.reachesAStandby(witness));
                return durable ? Optional.empty() : Optional.of("no physical standby has confirmed the commit");
            }
        }
    }
}
