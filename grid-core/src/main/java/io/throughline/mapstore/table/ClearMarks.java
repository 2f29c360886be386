package io.throughline.mapstore.table;

/**
 * One shard's record of when each Spring cache was last cleared (docs/internals/write-path.md#spring-caches). Stateless.
 *
 * <p>A fill holds a shared lock from before it reads the mark until its commit, and a clear takes that lock to write the mark. So a fill
 * either sees the mark, or has committed before the clear looks for rows.
 */
public final class ClearMarks {

    public static final String TABLE = "throughline.cleared_cache";

    private static final String LOCK = "(hashtext('" + TABLE + "'), hashtext(?))";

    private ClearMarks() {}

    /** Returns the statement that must precede a query with {@link #lastOf}. */
    public static Sql hold(Table table) {
        return Sql.of("SELECT pg_advisory_xact_lock_shared" + LOCK).with(table.map());
    }

    /** Returns an expression for the time of the last clear. */
    public static Sql lastOf(Table table) {
        return Sql.of(
                        "coalesce((SELECT cleared_at FROM throughline.own_cleared_cache WHERE map_schema = ? AND map = ?), '-infinity')")
                .with(table.config().schema())
                .with(table.map());
    }

    public static Sql set(Table table) {
        return Sql.of("SELECT pg_advisory_xact_lock" + LOCK, """
                        INSERT INTO throughline.own_cleared_cache SELECT ?, ?, clock_timestamp() WHERE %s
                        ON CONFLICT (map_schema, map) DO UPDATE SET cleared_at = excluded.cleared_at""".formatted(SqlTerms.MAY_WRITE))
                .with(table.map())
                .with(table.config().schema())
                .with(table.map());
    }
}
