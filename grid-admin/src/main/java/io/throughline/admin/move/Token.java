package io.throughline.admin.move;

import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.statement.CheckedCommit;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Keeps other movers out, and this one too once it has been replaced. Not thread-safe.
 *
 * <p>A mover writes only through a session that holds an advisory lock. So whoever gets that lock knows that no earlier transaction can still
 * commit on this server, and a dead mover needs no timeout. The token in {@code throughline.mover} outlives sessions and failovers, and tells
 * a mover that reconnects whether another has been there.
 */
final class Token {

    /** The numbers spell "thro" and "move". */
    private static final String LOCK = "1953002095, 1836021349";

    private static final String HOLDER = """
            SELECT pid, application_name, coalesce(name, 'one that is starting'),
                extract(epoch FROM clock_timestamp() - coalesce(seen_at, backend_start))::bigint
            FROM pg_locks JOIN pg_stat_activity USING (pid) LEFT JOIN throughline.mover ON strpos(application_name, token::text) > 0
            WHERE locktype = 'advisory' AND granted AND (classid, objid, objsubid) = (%s, 2) AND datname = current_database()""".formatted(LOCK);

    /** With this setting, the session of a killed mover also ends in the middle of a statement. Windows lacks it. */
    private static final String WATCH_CLIENT = """
            DO $$ BEGIN SET client_connection_check_interval = '250ms'; EXCEPTION WHEN invalid_parameter_value THEN NULL; END $$""";

    /** The session of a mover that has just died needs a moment to end. */
    private static final int LOOKS = 30;

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    private record Holder(int pid, String application, String name, long silentSeconds) {}

    private final UUID id = UUID.randomUUID();
    private final Set<String> writtenOn = new HashSet<>();
    private final boolean takeOver;

    Token(boolean takeOver) {
        this.takeOver = takeOver;
    }

    String applicationName() {
        return "throughline mover " + id;
    }

    void lock(Session session) throws SQLException {
        requireNotReplaced(session);
        for (int look = 0; !session.holds("SELECT pg_try_advisory_lock(" + LOCK + ")"); look++) {
            for (Holder holder : session.query(
                    HOLDER, row -> new Holder(row.getInt(1), row.getString(2), row.getString(3), row.getLong(4)))) {
                if (mayEnd(holder)) {
                    session.execute("SELECT pg_terminate_backend(?)", holder.pid());
                } else if (look == LOOKS) {
                    throw new MoveException(
                            MoveException.Reason.OTHER_MOVER,
                            "Another mover is at work: " + holder.name() + ", last seen on " + session.shard() + " "
                                    + holder.silentSeconds()
                                    + " s ago. Wait for it, stop it, or replace it with the option --take-over of drain, rebalance or cancel. After "
                                    + MoveState.LONGEST_SILENCE.toSeconds()
                                    + " s of silence, the next command replaces it.");
                }
            }
            if (look == LOOKS) {
                throw Retries.passing(session.shard() + ": the session of an earlier mover has not ended yet");
            }
            Retries.sleep(BETWEEN_LOOKS);
        }
        requireNotReplaced(session);
        session.execute(WATCH_CLIENT);
    }

    private boolean mayEnd(Holder holder) {
        return holder.application().contains(id.toString())
                || (takeOver && writtenOn.isEmpty())
                || holder.silentSeconds() > MoveState.LONGEST_SILENCE.toSeconds();
    }

    private void requireNotReplaced(Session session) throws SQLException {
        if (writtenOn.contains(session.shard())) {
            List<String> others = session.texts("SELECT name FROM throughline.mover WHERE token <> ?", id);
            if (!others.isEmpty()) {
                throw new MoveException(
                        MoveException.Reason.OTHER_MOVER,
                        "Another mover has replaced this one: " + others.get(0) + ". No row is lost.");
            }
        }
    }

    /** This also makes everything durable that earlier movers have committed on the shard. */
    void write(Session session, CheckedCommit checks) throws SQLException {
        session.execute("""
                BEGIN; DELETE FROM throughline.mover;
                INSERT INTO throughline.mover VALUES (?, concat_ws(' at ', ?, host(inet_client_addr())), clock_timestamp())""", id, "process " + ProcessHandle.current().pid() + " of " + System.getProperty("user.name"));
        session.commit(checks);
        writtenOn.add(session.shard());
    }

    /** Begins a transaction that holds the token's row. */
    void begin(Session session) throws SQLException {
        session.execute("BEGIN");
        if (session.update("UPDATE throughline.mover SET seen_at = clock_timestamp() WHERE token = ?", id) != 1) {
            throw Retries.passing(session.shard() + " no longer has this mover's token");
        }
    }
}
