package io.throughline.mapstore.feature.feed;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.writer.Ownership;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Knows for each partition up to which moment memory has seen all changes of one table.
 *
 * <p><b>Invariant.</b> If a partition holds an entry, then no write that was visible at {@link #provenMillis} has replaced its row.
 *
 * <p><b>Why it holds.</b> A lease begins by dropping all entries of the partition, behind the loads that are under way. From then on each
 * change is dropped in the same way, and the proven time passes a poll only when its drops are done. Whatever could hide a change ends the
 * lease, which leaves the proven time where it is. {@code LeaseModelTest} shows what breaks without each rule.
 *
 * <p>{@link #provenMillis} and {@link #doubt} are thread-safe. Only the feed's thread calls the other methods.
 */
final class TableLeases {

    /** @param provenMillis the partition's proven time once this drop and all earlier ones are done */
    private record Drop(CompletableFuture<?> done, long provenMillis) {}

    private static final class Lease {
        private final int partition;
        private final Deque<Drop> drops = new ArrayDeque<>();
        private final AtomicBoolean doubted = new AtomicBoolean();
        private volatile long provenMillis;
        private boolean running;
        private boolean onShard;
        private long endedNanos = System.nanoTime();

        Lease(int partition) {
            this.partition = partition;
        }
    }

    private final Supplier<Table> table;
    private final FeedMember member;
    private final Runnable whenEnded;
    private final Map<Integer, Lease> leases = new LinkedHashMap<>();

    TableLeases(Supplier<Table> table, int partitions, FeedMember member, Runnable whenEnded) {
        this.table = table;
        this.member = member;
        this.whenEnded = whenEnded;
        IntStream.range(0, partitions).forEach(partition -> leases.put(partition, new Lease(partition)));
    }

    Table table() {
        return table.get();
    }

    /** A user's table stays on its shard. */
    boolean followsMoves() {
        return table().config().userTable() == null;
    }

    /** Returns the proven time on the clock by which entries expire, or 0 if there is none yet. */
    long provenMillis(int partition) {
        Lease lease = leases.get(partition);
        return lease == null ? 0 : lease.provenMillis;
    }

    /** Ends a partition's lease, because a member's batch, which no trigger notes, may write there unseen. */
    void doubt(int partition) {
        Lease lease = leases.get(partition);
        if (lease != null) {
            lease.doubted.set(true);
        }
    }

    void endAll() {
        leases.values().forEach(this::end);
    }

    private void end(Lease lease) {
        if (lease.running) {
            whenEnded.run();
        }
        lease.running = false;
        lease.drops.clear();
    }

    /** Returns the partitions whose leases run. */
    List<Integer> leased() {
        return leases.values().stream()
                .filter(lease -> lease.running)
                .map(lease -> lease.partition)
                .toList();
    }

    /**
     * Applies a poll that has missed nothing since the previous one, or since {@link #endAll}.
     *
     * @param served the partitions that the shard had in the poll's snapshot
     * @param provenMillis what this poll proves, or 0 if it proves nothing
     * @return whether all partitions of this member are leased
     */
    boolean apply(List<ChangeReader.Change> changes, Set<Integer> served, long provenMillis) {
        boolean everything = changes.stream().anyMatch(this::namesNoKey);
        Map<Integer, Map<String, List<Key>>> keys = everything ? Map.of() : byPartition(changes);
        boolean all = true;
        boolean pinned = !followsMoves();
        for (Lease lease : leases.values()) {
            boolean wasOnShard = lease.onShard;
            lease.onShard = pinned || served.contains(lease.partition);
            // The poll that finds a partition gone still has the last changes before the switch.
            Ownership.State owner =
                    lease.onShard || wasOnShard ? member.ownershipOf(lease.partition) : Ownership.State.NOT_MINE;
            if (lease.doubted.getAndSet(false) || !lease.onShard || owner == Ownership.State.NOT_MINE) {
                end(lease);
                lease.endedNanos = System.nanoTime();
            }
            if (owner == Ownership.State.NOT_MINE) {
                continue;
            }
            // A partition that is being handed over may have a new owner already, whose writes no trigger notes.
            long proven = lease.onShard && owner == Ownership.State.MINE ? provenMillis : 0;
            boolean begins =
                    !lease.running && proven > 0 && member.isSettled(table(), lease.partition, lease.endedNanos);
            lease.running |= begins;
            Map<String, List<Key>> changed = keys.get(lease.partition);
            if (begins || everything || changed != null) {
                CompletableFuture<?> done = member.forget(table(), lease.partition, begins ? null : changed);
                if (lease.running) {
                    lease.drops.add(new Drop(done, proven));
                }
            }
            advance(lease, proven);
            all &= lease.running;
        }
        return all;
    }

    private void advance(Lease lease, long provenMillis) {
        while (!lease.drops.isEmpty() && lease.drops.element().done().isDone()) {
            Drop drop = lease.drops.remove();
            if (drop.done().isCompletedExceptionally()) {
                end(lease);
            } else {
                lease.provenMillis = Math.max(lease.provenMillis, drop.provenMillis());
            }
        }
        if (lease.running && lease.drops.isEmpty() && provenMillis > 0) {
            lease.provenMillis = provenMillis;
        }
    }

    private Map<Integer, Map<String, List<Key>>> byPartition(List<ChangeReader.Change> changes) {
        Map<Integer, Map<String, List<Key>>> keys = new HashMap<>();
        for (ChangeReader.Change change : changes) {
            table().keyType()
                    .findColumn(Objects.requireNonNull(change.key()))
                    .ifPresent(key -> keys.computeIfAbsent(member.partitionOf(key), partition -> new HashMap<>())
                            .computeIfAbsent(
                                    Objects.requireNonNullElse(change.map(), table().map()), map -> new ArrayList<>())
                            .add(key));
        }
        return keys;
    }

    /** A note has only the digest of a long key, from which its entry cannot be found. */
    private boolean namesNoKey(ChangeReader.Change change) {
        String key = change.key();
        return key == null
                || (table().has(Table.Trait.PLAIN)
                        && table().keyType()
                                .findColumn(key)
                                .filter(Key::isOnlyDigest)
                                .isPresent());
    }
}
