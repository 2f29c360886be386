package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.config.cp.FencedLockConfig;
import com.hazelcast.cp.CPGroupId;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.lock.FencedLock;
import com.hazelcast.cp.lock.exception.LockAcquireLimitReachedException;
import com.hazelcast.cp.lock.exception.LockOwnershipLostException;
import io.throughline.mapstore.common.Deadline;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A reentrant lock with fences. The entry decides who holds it, and each call of a holder checks that entry. A lock whose session has
 * ended counts as free.
 *
 * <p>The waiting threads of one caller stand in a queue, and only the first one polls. A caller hands the lock to its next thread faster
 * than others poll. So a caller that has waited for long marks the lock as wanted, and the holder's caller then pauses. Thread-safe.
 */
final class StoredLock extends StoredObject implements FencedLock {

    private static final Duration FOR_EVER = Duration.ofNanos(Long.MAX_VALUE);
    private static final Duration LONG_WAIT = Duration.ofMillis(250);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(50);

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
        return withinLimit(tryLockAndGetFence(FOR_EVER.toNanos(), TimeUnit.NANOSECONDS));
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        withinLimit(acquire(Deadline.after(FOR_EVER)));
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
        Deadline deadline = Deadline.after(Duration.ofNanos(unit.toNanos(Math.max(0, time))));
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return acquire(deadline);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private long acquire(Deadline deadline) throws InterruptedException {
        Caller.refusePartitionThread();
        Holds.Hold hold = holds.ofThisThread(register.key());
        if (hold != null) {
            return enterAgain(hold);
        }
        if (!queue.tryAcquire(deadline.nanosLeft(), TimeUnit.NANOSECONDS)) {
            return request(endedSessionOf(peek()), false);
        }
        try {
            return poll(deadline);
        } finally {
            queue.release();
        }
    }

    private long enterAgain(Holds.Hold hold) {
        int limit = caller.ask(register.key(), map -> {
            FencedLockConfig settings = caller.settings().findLockConfig(getName());
            return settings == null ? 0 : settings.getLockAcquireLimit();
        });
        boolean allowed = limit == 0 || hold.count() < limit;
        long fence = confirm(hold, hold.count() + (allowed ? 1 : 0));
        return allowed ? fence : INVALID_FENCE;
    }

    private long poll(Deadline deadline) throws InterruptedException {
        Deadline calm = Deadline.after(LONG_WAIT);
        for (long pause = TimeUnit.MILLISECONDS.toNanos(2); ; pause = Math.min(2 * pause, LONGEST_PAUSE.toNanos())) {
            released.drainPermits();
            LockState seen = peek();
            String ended = endedSessionOf(seen);
            boolean last = deadline.hasPassed();
            boolean urgent = !last
                    && calm.hasPassed()
                    && !seen.wanted()
                    && !seen.session().startsWith(caller.id());
            if (last || (seen.without(ended).isFree() ? othersTurn.hasPassed() : urgent)) {
                long fence = request(ended, urgent);
                if (fence != INVALID_FENCE || last) {
                    return fence;
                }
            }
            var unused = released.tryAcquire(Math.min(pause, deadline.nanosLeft()), TimeUnit.NANOSECONDS);
        }
    }

    private LockState peek() {
        return LockState.parse(register.peek());
    }

    /** Returns an empty text if the lock is free or its holder is alive. */
    private String endedSessionOf(LockState lock) {
        return lock.isFree() || Session.exists(caller, lock.session()) ? "" : lock.session();
    }

    private long request(String endedSession, boolean urgent) {
        Session session = holds.session();
        Holds.Hold hold = new Holds.Hold(session, caller.nextNumber(), 1);
        try {
            LockState after = update(lock -> lock.without(endedSession).requestedBy(session.id(), hold.id(), urgent));
            if (!after.isHeldBy(session.id(), hold.id()) || !session.isAlive()) {
                return INVALID_FENCE;
            }
            holds.record(register.key(), hold, 1);
            return after.fence();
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
        hold.session().later(() -> {
            var unused = register.changeAsync(recount(hold, 0)).whenComplete((fence, failure) -> {
                if (failure != null) {
                    releaseLater(hold);
                }
            });
        });
    }

    /** Stores the holder's count, and returns its fence. */
    private long confirm(Holds.Hold hold, int count) {
        long fence = hold.session().isAlive() ? register.change(recount(hold, count)) : INVALID_FENCE;
        holds.record(register.key(), hold, fence == INVALID_FENCE ? 0 : count);
        if (fence == INVALID_FENCE) {
            throw new LockOwnershipLostException(
                    "This thread has lost '" + this + "', because its session has ended or the"
                            + " lock was destroyed. Others may have held the lock since.");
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
        String ended = endedSessionOf(peek());
        return update(lock -> lock.without(ended)).count();
    }

    /** Frees the lock. Its entry stays, so that later fences are still higher. */
    @Override
    public void destroy() {
        update(lock -> lock.withCount(0));
        Holds.Hold hold = holds.ofThisThread(register.key());
        if (hold != null) {
            holds.record(register.key(), hold, 0);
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
