package io.throughline.torture.model.batches;

import io.throughline.mapstore.statement.DirectReply;
import io.throughline.torture.model.GuardedRow;
import io.throughline.torture.model.Property;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Everything at one moment. A step changes a {@link Draft} of it.
 *
 * @param batch the rows that were sent and have no answer yet
 * @param replies one for each of those rows, once the batch has committed
 * @param stray a batch whose connection broke before it ran
 * @param overlay the keys that the client reads from the shard
 * @param behind the keys that were written directly, so that memory may have an older value
 * @param happened the faults that are used up
 */
record State(
        List<Put> puts,
        List<GuardedRow> rows,
        List<Copy> batch,
        List<DirectReply> replies,
        List<Copy> stray,
        Set<Integer> overlay,
        Set<Integer> behind,
        Set<Fault> happened,
        Set<Property> broken) {

    static State begin(Design design) {
        return new State(
                List.of(),
                Collections.nCopies(design.keyCount(), GuardedRow.NONE),
                List.of(),
                List.of(),
                List.of(),
                Set.of(),
                Set.of(),
                Set.of(),
                Set.of());
    }

    /** Returns the shard's clock, in milliseconds. */
    long now() {
        return happened.contains(Fault.TICK) ? 100_100 : 100_000;
    }

    /** The next state while a step makes it. It also notes the promises that the step breaks. */
    static final class Draft {

        final List<Put> puts;
        final List<GuardedRow> rows;
        List<Copy> batch;
        List<DirectReply> replies;
        List<Copy> stray;
        final Set<Integer> overlay;
        final Set<Integer> behind;
        final Set<Fault> happened = EnumSet.noneOf(Fault.class);
        final Set<Property> broken = EnumSet.noneOf(Property.class);

        Draft(State state) {
            puts = new ArrayList<>(state.puts);
            rows = new ArrayList<>(state.rows);
            batch = state.batch;
            replies = state.replies;
            stray = state.stray;
            overlay = new HashSet<>(state.overlay);
            behind = new HashSet<>(state.behind);
            happened.addAll(state.happened);
        }

        void change(int put, UnaryOperator<Put> change) {
            puts.set(put, change.apply(puts.get(put)));
        }

        State done() {
            return new State(
                    List.copyOf(puts),
                    List.copyOf(rows),
                    batch,
                    replies,
                    stray,
                    Set.copyOf(overlay),
                    Set.copyOf(behind),
                    Set.copyOf(happened),
                    Set.copyOf(broken));
        }
    }
}
