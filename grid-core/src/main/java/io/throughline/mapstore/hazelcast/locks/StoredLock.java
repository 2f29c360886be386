package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.config.cp.FencedLockConfig;
import com.hazelcast.cp.CPGroupId;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.lock.FencedLock;
import com.hazelcast.cp.lock.exception.LockAcquireLimitReachedException;
import com.hazelcast.cp.lock.exception.LockOwnershipLostException;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A reentrant lock with fences. The entry decides who holds it, and each call of a holder checks that entry. A lock whose session has
 * ended counts as free.
 *
 * <p>The waiting threads of one caller stand in a queue, and only the first one polls. A caller hands the lock to its next thread faster
 * than others poll. So a caller that has waited for long marks the lock as wanted, and the holder's caller then pauses. Thread-safe.
 */
final class StoredLock extends StoredObject implements FencedLock {

    private static final Logger log = LoggerFactory.getLogger(StoredLock.class);

    private static final Duration LONG_WAIT = Duration.ofMillis(250);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(50);

    /** What a try has gained for the waiting thread. */
    private record Grant(Holds.Hold hold, long fence) {}

    private final Caller caller;
    private final Holds holds;
    private final Semaphore queue = new Semaphore(1, true);
    private final Semaphore released = new Semaphore(0);
    private volatile Deadline othersTurn = Deadline.now();

    StoredLock(ObjectName name, Register register, Caller caller, Holds holds) {
        super(CPSubsystem.LOCK, name, register);
        this.caller = caller;
        this.holds = holds;
    }

    @Override
    public void lock() {
        lockAndGetFence();
    }

    @Override
    public long lockAndGetFence() {
        return withinLimit(acquireUninterruptibly(Wait.endless(caller)));
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        withinLimit(acquire(Wait.untilInterrupted(caller)));
    }

    private long withinLimit(long fence) {
        if (fence == INVALID_FENCE) {
            throw new LockAcquireLimitReachedException(
                    "This thread has reached the lock-acquire-limit of '" + this + "'.");
        }
        return fence;
    }

    @Override
    public boolean tryLock() {
        return tryLockAndGetFence() != INVALID_FENCE;
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) {
        return tryLockAndGetFence(time, unit) != INVALID_FENCE;
    }

    @Override
    public long tryLockAndGetFence() {
        return tryLockAndGetFence(0, TimeUnit.SECONDS);
    }

    @Override
    public long tryLockAndGetFence(long time, TimeUnit unit) {
        return acquireUninterruptibly(Wait.atMost(caller, unit.toNanos(time)));
    }

    private long acquireUninterruptibly(Wait wait) {
        try {
            return acquire(wait);
        } catch (InterruptedException e) {
            throw new AssertionError("This wait keeps its interrupts for later.", e);
        }
    }

    private long acquire(Wait wait) throws InterruptedException {
        Caller.refusePartitionThread();
        Holds.Hold hold = holds.ofThisThread(register.key());
        try {
            return hold == null ? enter(wait) : enterAgain(hold, wait);
        } catch (InterruptedException e) {
            abandon(wait);
            throw e;
        } catch (TimeoutException e) {
            abandon(wait);
            log.warn(
                    "tryLock has not taken '{}', because the grid had not answered {} s after its time. The lock may be free.",
                    this,
                    Wait.GRACE.toSeconds());
            return INVALID_FENCE;
        }
    }

    private void abandon(Wait wait) {
        Holds.Hold requested = wait.abandon();
        if (requested != null) {
            // If all workers are busy, the release runs on the thread that asks for it.
            Daemons.start("throughline-locks", () -> release(requested));
        }
    }

    /** An abandoned step may still store its count. The holder's next call corrects that. */
    private long enterAgain(Holds.Hold hold, Wait wait) throws InterruptedException, TimeoutException {
        int limit = wait.run(() -> caller.ask(register.key(), map -> acquireLimit(), wait::isAbandoned));
        boolean allowed = limit == 0 || hold.count() < limit;
        int count = hold.count() + (allowed ? 1 : 0);
        long fence = noteCount(hold, count, wait.run(() -> storeCount(hold, count)));
        return allowed ? fence : INVALID_FENCE;
    }

    private int acquireLimit() {
        FencedLockConfig settings = caller.settings().findLockConfig(getName());
        return settings == null ? 0 : settings.getLockAcquireLimit();
    }

    private long enter(Wait wait) throws InterruptedException, TimeoutException {
        // After a timeout here, the poll makes just its last try.
        boolean isFirst = wait.await(() -> queue.tryAcquire(wait.time().nanosLeft(), TimeUnit.NANOSECONDS));
        try {
            Optional<Grant> grant = poll(wait);
            grant.ifPresent(granted -> holds.record(register.key(), granted.hold(), 1));
            return grant.map(Grant::fence).orElse(INVALID_FENCE);
        } finally {
            if (isFirst) {
                queue.release();
            }
        }
    }

    private Optional<Grant> poll(Wait wait) throws InterruptedException, TimeoutException {
        Deadline calm = Deadline.after(LONG_WAIT);
        for (long pause = TimeUnit.MILLISECONDS.toNanos(2); ; pause = Math.min(2 * pause, LONGEST_PAUSE.toNanos())) {
            released.drainPermits();
            boolean last = wait.time().hasPassed();
            Optional<Grant> grant = wait.run(() -> tryOnce(wait, last, calm.hasPassed()));
            if (grant.isPresent() || last) {
                return grant;
            }
            long nanos = Math.min(pause, wait.time().nanosLeft());
            var unused = wait.await(() -> released.tryAcquire(nanos, TimeUnit.NANOSECONDS));
        }
    }

    private Optional<Grant> tryOnce(Wait wait, boolean last, boolean hasWaitedLong) {
        LockState seen = LockState.parse(register.peek(wait::isAbandoned));
        String ended = endedSessionOf(seen, wait::isAbandoned);
        boolean urgent =
                !last && hasWaitedLong && !seen.wanted() && !seen.session().startsWith(caller.id());
        boolean asks = last || (seen.without(ended).isFree() ? othersTurn.hasPassed() : urgent);
        return asks && !wait.isAbandoned() ? request(wait, ended, urgent) : Optional.empty();
    }

    /** Returns an empty text if the lock is free or its holder is alive. */
    private String endedSessionOf(LockState lock, BooleanSupplier isAbandoned) {
        return lock.isFree() || Session.exists(caller, lock.session(), isAbandoned) ? "" : lock.session();
    }

    private Optional<Grant> request(Wait wait, String endedSession, boolean urgent) {
        Session session = holds.session();
        Holds.Hold hold = new Holds.Hold(session, caller.nextNumber(), 1);
        wait.requests(hold);
        try {
            LockState after = update(lock -> wait.isAbandoned()
                    ? lock
                    : lock.without(endedSession).requestedBy(session.id(), hold.id(), urgent));
            if (after.isHeldBy(session.id(), hold.id()) && session.isAlive()) {
                return Optional.of(new Grant(hold, after.fence()));
            }
            wait.requests(null);
            return Optional.empty();
        } catch (RuntimeException failure) {
            if (!Caller.isRefusedSinceRestore(failure)) {
                releaseLater(hold);
            }
            throw failure;
        }
    }

    /** A failed call counts too, because the application will not repeat it. */
    @Override
    public void unlock() {
        Holds.Hold hold = requireHold();
        holds.record(register.key(), hold, hold.count() - 1);
        try {
            confirm(hold, hold.count() - 1);
        } catch (RuntimeException failure) {
            if (hold.count() == 1) {
                releaseLater(hold);
            }
            throw failure;
        } finally {
            released.drainPermits();
            released.release();
        }
    }

    /** Without this, the living session would keep a lock of which no thread knows. */
    private void releaseLater(Holds.Hold hold) {
        hold.session().later(() -> release(hold));
    }

    private void release(Holds.Hold hold) {
        var unused = register.changeAsync(recount(hold, 0)).whenComplete((fence, failure) -> {
            if (failure != null) {
                releaseLater(hold);
            }
        });
    }

    /** Stores the holder's count, and returns its fence. */
    private long confirm(Holds.Hold hold, int count) {
        return noteCount(hold, count, storeCount(hold, count));
    }

    /** Returns {@link #INVALID_FENCE} if the lock is lost. Any thread may call this. */
    private long storeCount(Holds.Hold hold, int count) {
        return hold.session().isAlive() ? register.change(recount(hold, count)) : INVALID_FENCE;
    }

    private long noteCount(Holds.Hold hold, int count, long fence) {
        holds.record(register.key(), hold, fence == INVALID_FENCE ? 0 : count);
        if (fence == INVALID_FENCE) {
            throw new LockOwnershipLostException("This thread has lost '" + this
                    + "', because its session has ended. Others may have held the lock since.");
        }
        return fence;
    }

    private Function<String, Change<Long>> recount(Holds.Hold hold, int count) {
        return text -> {
            LockState lock = LockState.parse(text);
            if (!lock.isHeldBy(hold.session().id(), hold.id())) {
                return new Change<>(text, INVALID_FENCE);
            }
            if (count == 0 && lock.wanted()) {
                othersTurn = Deadline.after(LONGEST_PAUSE.multipliedBy(2));
            }
            return new Change<>(lock.withCount(count).text(), lock.fence());
        };
    }

    private LockState update(UnaryOperator<LockState> function) {
        return register.change(text -> {
            LockState next = function.apply(LockState.parse(text));
            return new Change<>(next.text(), next);
        });
    }

    private Holds.Hold requireHold() {
        Holds.Hold hold = holds.ofThisThread(register.key());
        if (hold == null) {
            throw new IllegalMonitorStateException("This thread does not hold '" + this + "'.");
        }
        return hold;
    }

    @Override
    public long getFence() {
        Holds.Hold hold = requireHold();
        return confirm(hold, hold.count());
    }

    @Override
    public boolean isLockedByCurrentThread() {
        return holds.ofThisThread(register.key()) != null && getFence() != INVALID_FENCE;
    }

    @Override
    public boolean isLocked() {
        return getLockCount() > 0;
    }

    @Override
    public int getLockCount() {
        if (isLockedByCurrentThread()) {
            return requireHold().count();
        }
        String ended = endedSessionOf(LockState.parse(register.peek(() -> false)), () -> false);
        return update(lock -> lock.without(ended)).count();
    }

    /** Frees the lock if this thread holds it, or one of this process that has ended. The entry stays, so that later fences are higher. */
    @Override
    public void destroy() {
        for (Holds.Hold hold : holds.takeOwnAndOrphaned(register.key())) {
            try {
                register.change(recount(hold, 0));
            } catch (RuntimeException failure) {
                releaseLater(hold);
                throw failure;
            }
        }
    }

    @Override
    public CPGroupId getGroupId() {
        return new Group(name.group(), 0);
    }

    private record Group(String getName, long getId) implements CPGroupId {}

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("A FencedLock has no conditions.");
    }
}
