package io.throughline.client.direct;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.statement.DirectReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The writes of one key in a batch. PostgreSQL refuses an upsert that affects a row twice, so only one of them is sent.
 *
 * <p>If values may be skipped, that is the write which was made last. The others' calls had begun by then and have not returned, so they
 * count as written just before it, whenever it took effect. Its deadline is later than all of theirs, so their attempts cannot follow it.
 * If it is not written, they wait for another batch. For one thread.
 */
final class KeyWrites {

    private final List<PendingWrite> all = new ArrayList<>(1);
    private List<PendingWrite> skipped = List.of();
    private PendingWrite sent;

    private KeyWrites(PendingWrite first) {
        this.sent = first;
    }

    /** Returns the keys in the order in which members lock them too, because batches with different orders deadlock. */
    static List<KeyWrites> of(List<PendingWrite> writes) {
        Map<Key, KeyWrites> byKey = new TreeMap<>();
        for (PendingWrite write : writes) {
            byKey.computeIfAbsent(write.key(), key -> new KeyWrites(write)).all.add(write);
        }
        return List.copyOf(byKey.values());
    }

    List<PendingWrite> all() {
        return all;
    }

    boolean hasSeveral() {
        return all.size() > 1;
    }

    /** Returns the write that has waited longest, unless values are skipped. */
    PendingWrite sent() {
        return sent;
    }

    /** @param latestDeadline a write with a later one is not skipped, because the shard would refuse a deadline beyond it */
    void skipToNewest(long latestDeadline) {
        PendingWrite newest =
                all.stream().max(Comparator.comparingLong(PendingWrite::number)).orElseThrow();
        sent = newest;
        skipped = all.stream()
                .filter(write -> !write.equals(newest) && write.copies().latest() < latestDeadline)
                .toList();
        skipped.forEach(write -> newest.copies().outlast(write.copies()));
    }

    /** An interceptor must see every value. It may have seen the one that was sent, if a member has stored that. */
    void endSkipped(DirectReply reply, long deadline) {
        if (!skipped.isEmpty() && sent.isApplied() && reply.notBefore() >= deadline - 1 && !reply.leftToMembers()) {
            // Another thread's write that took effect earlier may lie before the put that a skipped one must follow.
            boolean takenNow = reply.notBefore() == deadline;
            Set<PendingWrite> ofSameThread = new HashSet<>();
            for (PendingWrite write = sent; write != null; write = write.unfinishedEarlier()) {
                ofSameThread.add(write);
            }
            skipped.stream()
                    .filter(write -> takenNow || !write.followsAnother() || ofSameThread.contains(write))
                    .forEach(write -> write.end(DirectOutcome.APPLIED));
            passOnOldState();
        }
    }

    /** The first of the writes has met the old row, and each other one has met what a write of the same kind leaves. */
    private void passOnOldState() {
        boolean hadEntry = sent.hadEntry();
        for (PendingWrite write : all) {
            if (write.isApplied()) {
                write.hadEntry(hadEntry);
                hadEntry = write.write().value() != null;
            }
        }
    }
}
