package io.throughline.spring.cache;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one transaction's changes of the caches until it commits. Thread-safe.
 *
 * <p>A method that returns a future changes its cache from another thread, perhaps after the transaction has ended. Nobody knows whether
 * that thread's work was a part of the transaction. So such a change also evicts its key, which is right in both cases.
 */
final class CacheTransaction {

    enum Outcome {
        COMMITTED,
        ROLLED_BACK,
        UNKNOWN
    }

    private final Thread thread = Thread.currentThread();
    private final long begun = RecentEvictions.now();
    private final PendingChanges pending = new PendingChanges();
    private volatile @Nullable Outcome outcome;
    private volatile boolean isCommitting;

    PendingChanges pending() {
        return pending;
    }

    boolean isOpen() {
        return outcome == null;
    }

    /** Returns the change that decides what this sees of a row, or null. A result that it has read is a miss once it is outdated. */
    @Nullable
    Change seen(GridCache cache, Object row) {
        Change own = pending.of(cache, row);
        return own != null && cache.isOutdated(own, begun) ? own.as(Change.Kind.EVICT) : own;
    }

    /** @param row equal for the same row, or null for the whole cache */
    void add(@Nullable Object row, Change change) {
        boolean isOwnThread = Thread.currentThread().equals(thread);
        // Another thread may have read its result before this transaction changed the key.
        if (change.kind() == Change.Kind.FILL
                && !isOwnThread
                && (change.cache().isOutdated(change, begun)
                        || (row != null && pending.of(change.cache(), row) != null))) {
            return;
        }
        Outcome seen;
        synchronized (this) {
            seen = outcome;
            if (seen == null) {
                pending.add(row, change);
            }
        }
        if (seen == Outcome.COMMITTED) {
            change.cache().apply(change);
        } else if (seen != null || !isOwnThread) {
            change.inDoubt().ifPresent(change.cache()::apply);
        }
    }

    /** From now on, a rollback is in doubt. With JPA, Spring reports one even if only the answer to the commit was lost. */
    void beginCommit() {
        isCommitting = true;
    }

    /** Only the first call counts. It throws nothing, because the caller would take that for a failed commit. */
    void end(Outcome reported) {
        Outcome how = reported == Outcome.ROLLED_BACK && isCommitting ? Outcome.UNKNOWN : reported;
        synchronized (this) {
            if (outcome != null) {
                return;
            }
            outcome = how;
        }
        // This is decided first, because the transaction's own evictions outdate nothing.
        List<Change> changes = pending.all().stream()
                .flatMap(change ->
                        change.cache().isOutdated(change, begun) ? change.inDoubt().stream() : Stream.of(change))
                .toList();
        for (Change change : changes) {
            Optional<Change> due = switch (how) {
                case COMMITTED -> Optional.of(change);
                case UNKNOWN -> change.inDoubt();
                case ROLLED_BACK -> Optional.empty();
            };
            due.ifPresent(change.cache()::applyAfterTransaction);
        }
    }
}
