package io.throughline.admin.move;

import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.migration.RoutesSetup;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.statement.CheckedCommit;
import io.throughline.mapstore.statement.TableLocks;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The sole right to change a grid's routes. Its public methods ride out failovers, and throw {@link MoveException}. Not thread-safe.
 *
 * <p><b>The invariant.</b> Work under the claim begins only when all shards have the same durable routes, and no earlier decision can still
 * arrive. After any failure the claim establishes that again, and the work starts over from what the shards say.
 */
public final class Claim implements AutoCloseable {

    /** Undoes the transaction of a mover that stalls while others wait for its locks, also in the middle of an answer. */
    private static final String NO_STALLING =
            "SET LOCAL idle_in_transaction_session_timeout = '2s'; SET LOCAL tcp_user_timeout = 2000";

    private static final int MOST_TRIES = 30;
    private static final Duration BETWEEN_SIGNS = Duration.ofSeconds(1);

    @FunctionalInterface
    interface Work {
        void run() throws SQLException;
    }

    private final MoveOptions options;
    private final Token token;
    private final Sessions sessions;
    private final CheckedCommit checks;
    private @Nullable Placement placement;
    private boolean settled;
    private Deadline nextSign = Deadline.now();

    private Claim(GridConfig config, MigrationConfig owner, MoveOptions options, Set<String> lost) {
        this.options = options;
        this.token = new Token(options.takeOver());
        this.sessions = new Sessions(config, owner.credentials(), token.applicationName(), lost);
        this.checks = new CheckedCommit(config.durability(), "throughline.mover");
    }

    /** Claims all shards that the grid has now, and publishes any change that has been decided. */
    public static Claim take(GridConfig config, MigrationConfig owner, MoveOptions options) {
        return take(config, owner, options, Set.of());
    }

    /** Leaves out lost shards, for a removal. They cannot gain partitions meanwhile, because every possible source is claimed. */
    public static Claim take(GridConfig config, MigrationConfig owner, MoveOptions options, Set<String> lost) {
        Claim claim = new Claim(config, owner, options, lost);
        try {
            claim.settle();
            return claim;
        } catch (RuntimeException failure) {
            claim.close();
            throw failure;
        }
    }

    /** Returns the routes, which are durable on all shards. */
    public Placement placement() {
        return Objects.requireNonNull(placement);
    }

    /** Adds a shard on which {@code RoutesSetup.install} has run with {@link #placement}. It gets the fences, Compact schemas and marks. */
    public Placement add(ShardConfig shard) {
        persist(() -> {
            if (placement().has(shard.name())) {
                return;
            }
            Placement next = placement().with(shard);
            List<Session> others = sessions.all();
            Session added = sessions.connect(shard);
            sessions.requireOneGrid();
            token.lock(added);
            sessions.addWitness(added);
            token.write(added, checks);
            for (Session other : others) {
                durably(added, () -> SharedRecords.copy(other, added));
            }
            change(next);
        });
        return placement();
    }

    /** Refuses a shard with partitions, rows of ours or an unfinished move. The others get its Compact schemas, unless it is lost. */
    public Placement remove(String shard) {
        persist(() -> {
            if (placement().removed().contains(shard)) {
                return;
            }
            if (sessions.lost().contains(shard)) {
                endMoveOf(shard);
            } else {
                handOver(sessions.on(shard));
            }
            change(placement().without(shard, sessions.lost()));
        });
        return placement();
    }

    private void handOver(Session removed) throws SQLException {
        MoveChecks.requireDrained(sessions, removed, placement());
        for (Session other : sessions.all()) {
            if (!other.equals(removed)) {
                durably(other, () -> SharedRecords.copy(removed, other));
            }
        }
    }

    /** A shard without partitions is a source after the switch, or a receiver before it. Either has only copies. */
    private void endMoveOf(String lost) throws SQLException {
        MoveState state = sessions.unfinishedMove().orElse(null);
        if (state != null && (state.source().equals(lost) || state.receiver().equals(lost))) {
            Move move = new Move(state.source(), state.receiver(), state.partitions(), state.rowsExpected(), 0);
            new CleanUp(this, new Progress(this, move)).run();
        }
    }

    private void change(Placement next) throws SQLException {
        for (Session session : sessions.all()) {
            durably(session, () -> prepare(session, next));
        }
        publish(sessions.on(next.decidedBy()), next);
        publish(next);
    }

    /** Runs the work until it ends without a passing failure. */
    void persist(Work work) {
        for (int tries = 1; ; tries++) {
            settle();
            settled = false;
            try {
                work.run();
                settled = true;
                return;
            } catch (SQLException failure) {
                sessions.recover();
                if (tries == MOST_TRIES) {
                    throw Retries.refusal(failure);
                }
                new Retries(options).after(failure);
            } catch (MoveException refusal) {
                sessions.recover();
                throw refusal;
            }
        }
    }

    private void settle() {
        Retries retries = new Retries(options);
        while (!settled) {
            try {
                claimAll();
                settled = true;
            } catch (SQLException failure) {
                sessions.recover();
                retries.after(failure);
            }
        }
    }

    private void claimAll() throws SQLException {
        Placement newest = sessions.discover();
        for (Session session : sessions.all()) {
            if (!session.call(RoutesSetup::isComplete)) {
                throw MoveException.refused(
                        "'shards enable' has not finished on " + session.shard() + ". Run 'shards enable' again.");
            }
            token.lock(session);
        }
        for (Session session : sessions.all()) {
            sessions.addWitness(session);
            token.write(session, checks);
        }
        List<Session> lagging = new ArrayList<>();
        for (Session session : sessions.all()) {
            if (lags(session, newest)) {
                lagging.add(session);
            }
        }
        for (Session session : lagging) {
            durably(session, () -> prepare(session, newest));
            publish(session, newest);
        }
        placement = newest;
    }

    /** Tells whether a shard has yet to adopt the newest routes, and refuses one that cannot. */
    static boolean lags(Session session, Placement newest) throws SQLException {
        Placement prepared = session.call(RoutesTable::readPrepared).orElse(null);
        Placement own = Sessions.routesOf(session);
        if (own.id().equals(newest.id())) {
            return false;
        }
        if (own.version() > newest.version()) {
            throw Retries.passing("Another mover has just changed the routes");
        }
        String shard = session.shard();
        if (own.version() < newest.version() && !newest.findsRestored(shard, own.version(), prepared)) {
            return true;
        }
        throw MoveException.refused(
                shard + " has version " + own.version() + " of the routes, which does not fit the grid's version "
                        + newest.version()
                        + ". It was restored from before a move. Restore it to a later time, or all shards to the same time (docs/operations/backup.md).");
    }

    Sessions sessions() {
        return sessions;
    }

    MoveOptions options() {
        return options;
    }

    /** Runs a transaction that a failover may undo. */
    void transaction(Session session, Work work) throws SQLException {
        token.begin(session);
        work.run();
        session.execute("COMMIT");
    }

    void durably(Session session, Work work) throws SQLException {
        token.begin(session);
        work.run();
        session.commit(checks);
    }

    /** Repeats work whose {@link #lockBriefly} has timed out. */
    void untilLocked(String what, Locking work) throws SQLException {
        Retries retries = new Retries(options);
        while (true) {
            try {
                work.run(Duration.ofMillis(Math.min(1000, 100L * (1 + retries.failures() / 5))));
                return;
            } catch (SQLException failure) {
                if (!TableLocks.LOCKED.equals(failure.getSQLState())
                        || !sessions.all().stream().allMatch(Session::recover)) {
                    throw failure;
                }
                showLife();
                retries.after("An open transaction keeps the mover from locking " + what);
            }
        }
    }

    @FunctionalInterface
    interface Locking {
        void run(Duration wait) throws SQLException;
    }

    /** Takes a lock behind which writers queue. The weaker lock before it holds up no writer while autovacuum is told to give way. */
    static void lockBriefly(Session session, String table, String mode, Duration wait) throws SQLException {
        session.execute(NO_STALLING + "; LOCK " + table + " IN SHARE UPDATE EXCLUSIVE MODE; SET LOCAL lock_timeout = "
                + wait.toMillis() + "; LOCK " + table + " IN " + mode + " MODE");
    }

    static void prepare(Session session, Placement next) throws SQLException {
        session.call(connection -> {
            RoutesTable.prepare(connection, session.shard(), next);
            return true;
        });
    }

    static void adopt(Session session, Placement next) throws SQLException {
        if (!session.call(connection -> RoutesTable.adopt(connection, next))) {
            throw Retries.passing(session.shard() + " has lost the prepared routes");
        }
    }

    void publish(Session session, Placement next) throws SQLException {
        untilLocked(
                "the writers of " + session.shard(),
                wait -> durably(session, () -> {
                    if (!session.holds("SELECT id = ? FROM throughline.routes", next.id())) {
                        lockBriefly(session, "throughline.writer", "EXCLUSIVE", wait);
                        adopt(session, next);
                    }
                }));
    }

    /** The decision must be durable. */
    void publish(Placement next) throws SQLException {
        for (Session session : sessions.all()) {
            publish(session, next);
        }
        placement = next;
        sessions.keepOnly(next);
    }

    void showLife() throws SQLException {
        show(false, "");
    }

    /** @param assignments continue the update of {@code throughline.move} */
    void show(boolean atOnce, String assignments, Object... parameters) throws SQLException {
        Retries.stopIfInterrupted();
        if (atOnce || nextSign.hasPassed()) {
            for (Session session : sessions.all()) {
                transaction(
                        session,
                        () -> session.execute(
                                "SET LOCAL synchronous_commit = off; UPDATE throughline.move SET seen_at = clock_timestamp()"
                                        + assignments,
                                parameters));
            }
            nextSign = Deadline.after(BETWEEN_SIGNS);
        }
    }

    @Override
    public void close() {
        sessions.close();
    }
}
