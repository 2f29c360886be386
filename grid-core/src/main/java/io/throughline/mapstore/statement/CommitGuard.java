package io.throughline.mapstore.statement;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.shard.Receivers;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;

/**
 * Checks that a commit is as durable as throughline.yaml promises. Members and resilient clients put the same checks around every write.
 *
 * <p><b>Before the write</b>, in its transaction, {@link #inspect} looks for an {@link Obstacle}. If there is one, nothing is written.
 *
 * <p><b>After the commit</b>, in the same round trip, {@link #after} looks again, because PostgreSQL releases waiting commits as
 * successes when somebody empties {@code synchronous_standby_names}.
 *
 * <p><b>Who acknowledged it.</b> PostgreSQL does not say which receiver released a commit. It was a physical standby if only
 * those were in the quorum before and after the commit, and one of them has flushed more in between. Otherwise {@link #confirm} asks
 * until a physical standby in the quorum has flushed the commit. Refusing instead would stop a healthy shard whenever a backup runs
 * under {@code ANY 1 (*)}.
 *
 * @param enforced false if a write that can be lost is acknowledged with a warning
 * @param asUser whether the role sees the receivers only through the function of sql/users/wal_senders.sql
 */
public record CommitGuard(Durability durability, boolean enforced, boolean asUser) implements Guard {

    /** The guard of the default configuration. */
    public static final CommitGuard STANDBYS = new CommitGuard(Durability.STANDBYS, true, false);

    /** With {@code remote_write} a commit waits only until the standbys' operating systems have it. */
    private static final String WAITS = "current_setting('synchronous_commit') IN ('on', 'remote_apply')";

    /** Without WAL senders a commit does not wait at all, whatever the names say. */
    private static final String REPLICATED = "current_setting('synchronous_standby_names') <> '' AND " + WAITS
            + " AND current_setting('max_wal_senders') <> '0'";

    /** Some providers replicate through a synchronous standby, which {@code local} would skip. */
    private static final String FLUSHED = "(" + WAITS + " OR (current_setting('synchronous_commit') <> 'off'"
            + " AND current_setting('synchronous_standby_names') = ''))";

    /** The receivers that may acknowledge a commit. A role that is not in pg_read_all_stats sees none. */
    static final String QUORUM = " FROM pg_stat_get_wal_senders() AS sender WHERE sender.sync_priority > 0";

    /**
     * Notes in the session, for {@link #after}, the position that a standby must pass to have acknowledged this commit. If another
     * receiver is in the quorum, it notes a position that nobody passes, because that receiver may be gone by then.
     */
    private static final String QUORUM_BEFORE = """
            (SELECT bool_or(standby) AS has_standby, set_config('throughline.flushed',
                CASE WHEN NOT bool_and(standby) THEN 'FFFFFFFF/FFFFFFFF' ELSE coalesce(max(flush_lsn), '0/0')::text END, false)
             FROM (SELECT %s AS standby, flush_lsn%s OFFSET 0) AS receiver) AS quorum""".formatted(Receivers.IS_STANDBY, QUORUM);

    private static final String BLIND = "NOT pg_has_role('pg_read_all_stats', 'usage')";

    private static final String IS_USER = """
            SELECT FROM pg_proc WHERE proname = 'wal_senders' AND pronamespace = to_regnamespace('throughline')
                AND has_function_privilege(oid, 'EXECUTE') AND pg_has_role(proowner, 'pg_read_all_stats', 'usage') AND\s""" + BLIND;

    /** No position has been noted if the batch's writer has no row. */
    private static final String ONLY_STANDBYS = """
            (SELECT coalesce(bool_and(%s) AND max(flush_lsn) > nullif(current_setting('throughline.flushed', true), '')::pg_lsn,
                             %s)%s)""".formatted(Receivers.IS_STANDBY, BLIND, QUORUM);

    private static final String UNLOGGED = """
            relpersistence <> 'p' OR (relkind = 'p' AND EXISTS (
                SELECT FROM pg_partition_tree(class.oid) AS part
                WHERE (SELECT relpersistence FROM pg_class WHERE oid = part.relid) <> 'p'))""";

    /**
     * A row trigger that runs before the write (bits 1 and 2 of tgtype) or a rule can skip or change it without an error. A partitioned
     * table always counts, because each partition can have triggers of its own.
     */
    private static final String INTERCEPTS = """
            relkind <> 'r' OR relhasrules OR (relhastriggers AND EXISTS (
                SELECT FROM pg_trigger WHERE tgrelid = class.oid AND tgtype & 3 = 3 AND tgenabled <> 'D'))""";

    /** The commit has been flushed by now, so the primary's position is not before it. */
    private static final String POSITION = "SELECT pg_current_wal_flush_lsn()::text";

    /** Null if no physical standby is in the quorum. */
    private static final String ON_A_STANDBY =
            "SELECT bool_or(sender.flush_lsn >= ?::pg_lsn)" + QUORUM + " AND " + Receivers.IS_STANDBY;

    private static final Duration FIRST_PAUSE = Duration.ofNanos(200_000);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(20);

    /** Whoever has chosen {@code on-degraded: warn} does not want writes to wait for a standby that hangs. */
    private static final Duration PATIENCE_IF_NOT_ENFORCED = Duration.ofMillis(50);

    public static CommitGuard of(GridConfig config) {
        return new CommitGuard(config.durability(), !config.acknowledgesDegraded(), false);
    }

    /** Returns the guard for the role of a client's connection. */
    public CommitGuard forRoleOf(Connection connection) throws SQLException {
        if (durability != Durability.STANDBYS) {
            return this;
        }
        try (PreparedStatement question = connection.prepareStatement(IS_USER);
                ResultSet answer = question.executeQuery()) {
            return new CommitGuard(durability, enforced, answer.next());
        }
    }

    private String forRole(String sql) {
        return asUser
                ? sql.replace("pg_stat_get_wal_senders()", "throughline.wal_senders()")
                        .replace(BLIND, "false")
                : sql;
    }

    @Override
    public String inspect(Collection<Table> tables) {
        return inspectTables(tables.stream().map(Table::name).toList());
    }

    /** @param tables their names as they stand in SQL */
    String inspectTables(Collection<String> tables) {
        boolean standbys = durability == Durability.STANDBYS;
        return """
                (SELECT CASE WHEN NOT (%s) THEN %s WHEN bool_or(%s) THEN 'UNLOGGED' ELSE 'NONE' END AS obstacle,
                        bool_or(%s) AS intercepted
                 FROM pg_class AS class%s WHERE class.oid IN (%s)) AS guard""".formatted(
                        inForce(),
                        standbys ? "'NO_REPLICATION' WHEN NOT bool_or(has_standby) THEN 'NO_STANDBY'" : "'NO_FLUSH'",
                        UNLOGGED,
                        INTERCEPTS,
                        standbys ? ", " + forRole(QUORUM_BEFORE) : "",
                        tables.stream()
                                .map(table -> SqlTerms.literal(table) + "::regclass")
                                .collect(joining(", ")));
    }

    @Override
    public String intercepting(Collection<Table> tables) {
        String names = tables.stream()
                .map(table -> SqlTerms.literal(table.name()))
                .distinct()
                .collect(joining(", "));
        return """
                CASE WHEN guard.intercepted THEN ARRAY(SELECT given FROM unnest(ARRAY[%s]) AS given
                    WHERE (SELECT %s FROM pg_class AS class WHERE class.oid = given::regclass)) END""".formatted(names, INTERCEPTS);
    }

    @Override
    public String allows(Collection<Table> tables) {
        return enforced ? "guard.obstacle = 'NONE'" : "true";
    }

    /** Providers such as Neon run PostgreSQL with fsync off, because their own storage makes the WAL durable. */
    String inForce() {
        return switch (durability) {
            case STANDBYS -> REPLICATED;
            case PROVIDER -> FLUSHED;
            case SINGLE -> FLUSHED + " AND current_setting('fsync') = 'on'";
        };
    }

    @Override
    public String after() {
        return "SELECT " + inForce() + ", " + (durability == Durability.STANDBYS ? forRole(ONLY_STANDBYS) : "true");
    }

    @Override
    public boolean confirm(Connection connection, ResultSet after) throws SQLException {
        return after.next() && after.getBoolean(1) && (after.getBoolean(2) || reachesAStandby(connection));
    }

    boolean reachesAStandby(Connection connection) throws SQLException {
        Duration patience = enforced ? Duration.ofMillis(connection.getNetworkTimeout()) : PATIENCE_IF_NOT_ENFORCED;
        long end = System.nanoTime() + patience.toNanos();
        try (PreparedStatement position = connection.prepareStatement(POSITION);
                ResultSet flushed = position.executeQuery();
                PreparedStatement question = connection.prepareStatement(forRole(ON_A_STANDBY))) {
            flushed.next();
            question.setString(1, flushed.getString(1));
            for (long pause = FIRST_PAUSE.toNanos(); ; pause = Math.min(2 * pause, LONGEST_PAUSE.toNanos())) {
                try (ResultSet answer = question.executeQuery()) {
                    answer.next();
                    boolean there = answer.getBoolean(1);
                    if (there || answer.wasNull() || System.nanoTime() - end >= 0) {
                        return there;
                    }
                }
                LockSupport.parkNanos(pause);
            }
        }
    }

    /** An error of a check that runs after the commit must not count as a refusal. 40003 is "statement completion unknown". */
    static SQLException failedAfterCommit(SQLException failure) {
        return new SQLException("the check after the commit failed: " + failure.getMessage(), "40003", failure);
    }
}
