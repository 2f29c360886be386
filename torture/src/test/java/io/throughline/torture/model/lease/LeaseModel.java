package io.throughline.torture.model.lease;

import static io.throughline.torture.model.Property.BOUNDED_STALENESS;
import static io.throughline.torture.model.Property.NEVER_PROLONGED;
import static io.throughline.torture.model.Property.READ_YOUR_WRITES;
import static io.throughline.torture.model.lease.Fact.CHECK_RECENT;
import static io.throughline.torture.model.lease.Fact.ENTRY;
import static io.throughline.torture.model.lease.Fact.ENTRY_MISSES_PUT;
import static io.throughline.torture.model.lease.Fact.ENTRY_OVERDUE;
import static io.throughline.torture.model.lease.Fact.ENTRY_RECENT;
import static io.throughline.torture.model.lease.Fact.HEARTBEAT_RECENT;
import static io.throughline.torture.model.lease.Fact.LEASED;
import static io.throughline.torture.model.lease.Fact.OWNER;
import static io.throughline.torture.model.lease.Fact.PROVEN;
import static io.throughline.torture.model.lease.Fact.SEQUENCE_FRESH;
import static io.throughline.torture.model.lease.Fact.STORING;
import static io.throughline.torture.model.lease.Mechanism.HIT_WAITS_FOR_STORE;
import static io.throughline.torture.model.lease.Scenario.LONG_GAPS;

import io.throughline.torture.model.Model;
import io.throughline.torture.model.Property;
import java.util.ArrayList;
import java.util.List;

/**
 * The lease of one key on one member. In every state it judges what a get would return from memory.
 *
 * @param properties the properties that the search tries to break
 */
record LeaseModel(Design design, List<Property> properties) implements Model<Facts> {

    @Override
    public Facts begin() {
        return Facts.of(OWNER, HEARTBEAT_RECENT, CHECK_RECENT).set(SEQUENCE_FRESH, !design.allows(LONG_GAPS));
    }

    @Override
    public List<Move<Facts>> next(Facts now) {
        List<Move<Facts>> moves = new ArrayList<>();
        Steps steps = (sentence, next) -> {
            if (!next.equals(now)) {
                moves.add(new Move<>(sentence, next));
            }
        };
        new FeedRules(design).next(now, steps);
        new PartitionRules(design).next(now, steps);
        new DatabaseRules(design).next(now, steps);
        new ClusterRules(design).next(now, steps);
        new TimeRules(design).next(now, steps);
        return moves;
    }

    @Override
    public List<Property> broken(Facts now) {
        if (!serves(now)) {
            return List.of();
        }
        List<Property> broken = new ArrayList<>();
        if (now.has(ENTRY_OVERDUE)) {
            broken.add(BOUNDED_STALENESS);
        }
        if (now.has(ENTRY_MISSES_PUT)) {
            broken.add(READ_YOUR_WRITES);
        }
        if (!now.has(ENTRY_RECENT)) {
            broken.add(NEVER_PROLONGED);
        }
        broken.retainAll(properties);
        return broken;
    }

    /** A hit does not ask for a majority here, because a member that resumes after a stall may not have noticed its loss. */
    private boolean serves(Facts now) {
        return now.has(OWNER)
                && now.has(ENTRY)
                && (!now.has(STORING) || design.lacks(HIT_WAITS_FOR_STORE))
                && (now.has(ENTRY_RECENT) || (now.has(LEASED) && now.has(PROVEN)));
    }
}
