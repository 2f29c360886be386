package io.throughline.mapstore.batch;

import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.statement.DurableStatement;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.writer.ShardRoutes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

/** Rewrites a member's sign of life with the checks of a put, whatever {@code on-degraded} says. Only a commit that writes waits for the standbys. */
public record ConfirmingCommit(Durability durability) implements ShardRoutes.Confirmation {

    private static final String TOUCH = """
            INSERT INTO throughline.writer_seen (member, seen_at) SELECT ?, 'epoch' WHERE %s
            ON CONFLICT (member) DO UPDATE SET seen_at = writer_seen.seen_at""".formatted(SqlTerms.MAY_WRITE);

    @Override
    public Optional<String> commit(Connection connection, UUID member) throws SQLException {
        return new DurableStatement(new CommitGuard(durability, true, false), "throughline.writer_seen")
                .write(connection, Sql.of(TOUCH).with(member));
    }
}
