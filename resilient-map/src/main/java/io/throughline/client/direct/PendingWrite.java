package io.throughline.client.direct;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.DirectWrite;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A direct write from its admission until its caller has the outcome. For one thread at a time, but for its result. */
final class PendingWrite {

    private final long number;
    private final DirectShard firstShard;
    private final Copies copies;
    private final Sending sending;
    private final CompletableFuture<DirectOutcome> result = new CompletableFuture<>();
    private DirectWrite write;
    private @Nullable DirectFailures failures;
    private @Nullable AtomicInteger countedIn;
    private @Nullable DirectOutcome outcome;
    private @Nullable Throwable failure;
    private @Nullable SQLException refusal;
    private @Nullable PendingWrite earlier;
    private boolean followsAnother;
    private volatile boolean hadEntry = true;
    private boolean hadTurn;
    private boolean atFault;
    private boolean suspect;
    private long readNanos;
    private long lockMetNanos;
    private int setbacks;
    private long lastArrivalNanos = System.nanoTime();

    /** @param number higher than that of every write whose call began before this one was made */
    PendingWrite(DirectWrite write, long number, DirectShard firstShard, Copies copies, Sending sending) {
        this.write = write;
        this.number = number;
        this.firstShard = firstShard;
        this.copies = copies;
        this.sending = sending;
    }

    DirectWrite write() {
        return write;
    }

    /** Tells whether a replace has failed only because the row is spelled otherwise. Its next copy then expects that spelling. */
    boolean adoptsSpellingOf(@Nullable Object row) {
        DirectWrite respelled = write.respelledAs(row);
        if (respelled != null) {
            write = respelled;
        }
        return respelled != null;
    }

    /** Returns the {@link System#nanoTime} at which a fill's value began to be read. */
    long readNanos() {
        return readNanos;
    }

    void wasReadAt(long nanos) {
        readNanos = nanos;
    }

    Key key() {
        return write.address().key();
    }

    long number() {
        return number;
    }

    /** @param other the direct write that this one must not overtake, or null if members have stored all that came before it */
    void follow(@Nullable PendingWrite other) {
        earlier = other;
        followsAnother = true;
    }

    /** Tells whether it was begun while its thread's previous put of the key was unfinished. */
    boolean followsAnother() {
        return followsAnother;
    }

    /** Returns the latest write that must come before this one and has no outcome yet. */
    @Nullable
    PendingWrite unfinishedEarlier() {
        PendingWrite other = earlier;
        while (other != null && other.result.isDone()) {
            other = other.earlier;
        }
        return other;
    }

    /** Returns where the row was when the call began. */
    DirectShard firstShard() {
        return firstShard;
    }

    /** Notes until which {@link System#nanoTime} the shard would accept an unanswered copy. */
    void mayArriveUntil(long nanos) {
        if (nanos - lastArrivalNanos > 0) {
            lastArrivalNanos = nanos;
        }
    }

    /** Notes that the row now rejects all copies that were sent. */
    void wasSealed() {
        lastArrivalNanos = System.nanoTime();
    }

    Copies copies() {
        return copies;
    }

    Sending sending() {
        return sending;
    }

    /** Tells whether it belongs to a call with many keys. */
    boolean isOfMany() {
        return sending.isOfMany();
    }

    CompletableFuture<DirectOutcome> result() {
        return result;
    }

    /** Most writes never fail, so this is made on demand. */
    DirectFailures failures() {
        if (failures == null) {
            failures = new DirectFailures(write.operation(), sending.timeout());
        }
        return failures;
    }

    /** Errors name the shard that was asked last. */
    void isOn(String shard) {
        if (!shard.equals(write.address().shard())) {
            write = write.on(shard);
            failures = null;
            setbacks = 0;
            atFault = false;
        }
    }

    /** Counts this write here until it ends, and no longer where it was counted before. */
    void countIn(@Nullable AtomicInteger count) {
        if (count != null) {
            count.incrementAndGet();
        }
        if (countedIn != null) {
            countedIn.decrementAndGet();
        }
        countedIn = count;
    }

    boolean isCountedIn(AtomicInteger count) {
        return count.equals(countedIn);
    }

    void hasItsTurn(long nanos) {
        if (!hadTurn) {
            hadTurn = true;
            sending.hasItsTurn(nanos);
        }
    }

    /** Counts a failure that was put down to the shard, and returns how many there have been. */
    int setBack() {
        return ++setbacks;
    }

    /** Tells whether it has failed in a transaction of its own, so that it must join no batch again. */
    boolean isAtFault() {
        return atFault;
    }

    void failedAlone() {
        atFault = true;
    }

    /** Tells whether its row has proved to be locked or slow. */
    boolean isSuspect() {
        return suspect;
    }

    void becomesSuspect() {
        suspect = true;
    }

    /** Returns for how long it has waited for a lock on its row. */
    Duration meetsLock() {
        long now = System.nanoTime();
        lockMetNanos = lockMetNanos == 0 ? now : lockMetNanos;
        return Duration.ofNanos(now - lockMetNanos);
    }

    /** Returns why PostgreSQL has refused the row, if it only remains to find out whether an earlier copy was taken. */
    @Nullable
    SQLException refusal() {
        return refusal;
    }

    void wasRefused(SQLException reason) {
        refusal = reason;
    }

    /** Returns false only if it is certain that the row had no entry just before this write. */
    boolean hadEntry() {
        return hadEntry;
    }

    void hadEntry(boolean had) {
        hadEntry = had;
    }

    void end(DirectOutcome outcome) {
        this.outcome = outcome;
    }

    void fail(Throwable failure) {
        this.failure = failure;
    }

    boolean hasEnded() {
        return outcome != null || failure != null;
    }

    boolean isApplied() {
        return outcome != null && outcome.applied();
    }

    /** Gives the caller the outcome of a write that has ended. The caller's callbacks run here, so no lock or connection may be held. */
    void answer() {
        if (outcome == null) {
            // The caller may write the key again as soon as it hears of the failure, so no copy may arrive after that.
            long wait = lastArrivalNanos - System.nanoTime();
            if (wait > 0) {
                firstShard.writes().answerLater(this, wait);
                return;
            }
            result.completeExceptionally(failure);
        } else {
            result.complete(outcome);
        }
        countIn(null);
    }
}
