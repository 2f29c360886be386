package io.throughline.mapstore.writer;

import io.throughline.mapstore.writer.Duties.Gain;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Tells a member's writers of the partitions that it gains.
 *
 * <p>Where partitions can move between shards, all writers are told, because the earlier owner may have known newer routes than this
 * member does. For the same reason, a writer that is told only from now on also hears of the earlier gains. Thread-safe.
 */
public final class Gains {

    private final Membership membership;
    private final Map<ShardWriter, IntPredicate> writers = new HashMap<>();
    private UUID self;
    private Duties all = new Duties();

    public Gains(Membership membership) {
        this.membership = membership;
        this.self = membership.self();
    }

    /** Tells a writer of the past and future gains of these partitions. */
    public synchronized void tell(ShardWriter writer, IntPredicate partitions) {
        IntPredicate told = writers.getOrDefault(writer, partition -> false);
        all().passOn(writer.duties(), partitions.and(told.negate()), this::isWaitedOut);
        writers.put(writer, partitions);
    }

    /** A second lease for a death of long ago would hold up the writes after a move. */
    private boolean isWaitedOut(int partition) {
        return writersOf(partition).findAny().isPresent()
                && writersOf(partition).allMatch(writer -> writer.isDoneWith(partition));
    }

    public synchronized void forget(ShardWriter writer) {
        writers.remove(writer);
    }

    /** As {@link ShardWriter#gained}. */
    public synchronized void gained(int partition, UUID from, Gain gain) {
        all().gained(partition, from, gain);
        writersOf(partition).forEach(writer -> writer.gained(partition, from, gain));
    }

    /** As {@link ShardWriter#orphaned}. */
    public synchronized void orphaned(int partition) {
        all().orphaned(partition);
        writersOf(partition).forEach(writer -> writer.orphaned(partition));
    }

    private Stream<ShardWriter> writersOf(int partition) {
        return writers.entrySet().stream()
                .filter(writer -> writer.getValue().test(partition))
                .map(Map.Entry::getKey);
    }

    /** After a merge the member begins with nothing, as each {@link WriterSession} does. */
    private Duties all() {
        UUID now = membership.self();
        if (!now.equals(self)) {
            self = now;
            all = new Duties();
        }
        return all;
    }
}
