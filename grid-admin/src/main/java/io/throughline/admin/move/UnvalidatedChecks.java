package io.throughline.admin.move;

import io.throughline.mapstore.common.Queries;
import java.sql.SQLException;
import java.util.List;

/** Finds old rows that break a {@code CHECK … NOT VALID}. The receiver would reject them, because a move inserts them there. */
final class UnvalidatedChecks {

    /** The checks of sql/expiry are about the session that writes, and let the mover pass. */
    private static final String CHECKS = """
            SELECT quote_ident(conname), pg_get_expr(conbin, conrelid) FROM pg_constraint
            WHERE conrelid = ?::regclass AND contype = 'c' AND NOT convalidated AND NOT starts_with(conname, 'writer_needs_')""";

    private record Check(String name, String condition) {}

    private final Session source;
    private final MovedTable table;
    private final List<Check> checks;

    UnvalidatedChecks(Session source, MovedTable table) throws SQLException {
        this.source = source;
        this.table = table;
        this.checks = source.query(CHECKS, row -> new Check(row.getString(1), row.getString(2)), table.name());
    }

    /** @param rows the clauses FROM and WHERE */
    void require(String rows) throws SQLException {
        for (Check check : checks) {
            // A prepared statement would take an operator such as jsonb's ? for a parameter.
            String breaking = "SELECT quote_literal(key)" + rows + " AND NOT (" + check.condition() + ") LIMIT 1";
            String key = source.call(connection ->
                    Queries.plain(connection, breaking).result(row -> row.next() ? row.getString(1) : ""));
            if (!key.isEmpty()) {
                throw MoveException.refused(source.shard() + ": the key " + key + " in " + table.name()
                        + " breaks the constraint " + check.name()
                        + ", which is NOT VALID, so no other shard would accept its row. Correct or delete all such rows,"
                        + " or drop the constraint on every shard for the move.");
            }
        }
    }
}
