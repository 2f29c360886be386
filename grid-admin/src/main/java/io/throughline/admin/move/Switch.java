package io.throughline.admin.move;

import io.throughline.mapstore.routing.Placement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Hands the partitions over, once the receiver has their rows. */
record Switch(Claim claim, Move move, Mirror mirror, Progress progress) {

    /** A starting member also takes a writer for dead after this silence. */
    private static final String LIVE_MEMBERS = """
            SELECT member || ' at ' || address FROM throughline.writer JOIN throughline.writer_seen USING (member)
            WHERE NOT fenced AND address <> '' AND seen_at > clock_timestamp() - interval '30 seconds' AND member::text <> ALL (?) ORDER BY 1""";

    void run() throws SQLException {
        Session source = claim.sessions().on(move.source());
        Session receiver = claim.sessions().on(move.receiver());
        awaitMembers(source, receiver);
        MoveChecks.requireFit(source, receiver);
        claim.transaction(receiver, () -> SharedRecords.copy(source, receiver));
        claim.untilLocked("the writers of " + move.source(), wait -> attempt(source, receiver, wait));
    }

    private void awaitMembers(Session source, Session receiver) throws SQLException {
        Retries retries = new Retries(claim.options());
        while (true) {
            Object registered = receiver.texts("SELECT member FROM throughline.writer WHERE address <> '' OR fenced")
                    .toArray(String[]::new);
            List<String> missing = source.texts(LIVE_MEMBERS, registered);
            if (missing.isEmpty()) {
                return;
            }
            retries.after("These members have not reached " + move.receiver() + " yet: " + String.join(", ", missing));
            mirror.catchUp();
            claim.showLife();
        }
    }

    private void attempt(Session source, Session receiver, Duration wait) throws SQLException {
        Placement next = claim.placement().afterMove(move.partitions(), move.source(), move.receiver());
        for (Session session : claim.sessions().all()) {
            // The receiver's prepared routes say that it has all rows. For now, it only shows that its commits are
            // durable.
            claim.durably(session, session.equals(receiver) ? () -> {} : () -> Claim.prepare(session, next));
        }
        int before = Integer.MAX_VALUE;
        for (int left = mirror.catchUp(); left > 0 && left < before; left = mirror.catchUp()) {
            before = left;
        }
        AtomicLong asked = new AtomicLong();
        AtomicBoolean decided = new AtomicBoolean();
        try {
            claim.durably(source, () -> {
                mirror.holdTables(source);
                mirror.markSourceRows();
                claim.durably(receiver, () -> {
                    receiver.execute("SET LOCAL lock_timeout = " + wait.toMillis());
                    mirror.holdTables(receiver);
                    // From here on, writers wait for every round trip.
                    asked.set(System.nanoTime());
                    // A batch takes them in this order, because its trigger calls hold_partition.
                    Claim.lockBriefly(source, "throughline.writer, throughline.routes", "EXCLUSIVE", wait);
                    receiver.execute("SET LOCAL idle_in_transaction_session_timeout = '2s'");
                    mirror.complete();
                    SharedRecords.copy(source, receiver);
                    Claim.prepare(receiver, next);
                });
                Claim.adopt(source, next);
                decided.set(true);
            });
            claim.publish(receiver, next);
            progress.paused(Duration.ofNanos(System.nanoTime() - asked.get()));
            claim.publish(next);
        } catch (SQLException failure) {
            // Once the source may have committed, only a renewed claim may go on. Another attempt would replace the
            // receiver's proof.
            throw decided.get() ? Retries.passing(String.valueOf(failure.getMessage())) : failure;
        }
    }
}
