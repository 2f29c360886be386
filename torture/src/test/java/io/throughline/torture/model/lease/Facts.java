package io.throughline.torture.model.lease;

import static io.throughline.torture.model.lease.Fact.ANSWER;
import static io.throughline.torture.model.lease.Fact.ANSWER_REPLACED;
import static io.throughline.torture.model.lease.Fact.BARRIER_QUEUED;
import static io.throughline.torture.model.lease.Fact.DEPOSED_HAS_OLD_ROW;
import static io.throughline.torture.model.lease.Fact.ENTRY;
import static io.throughline.torture.model.lease.Fact.ENTRY_MISSES_PUT;
import static io.throughline.torture.model.lease.Fact.ENTRY_OVERDUE;
import static io.throughline.torture.model.lease.Fact.ENTRY_RECENT;
import static io.throughline.torture.model.lease.Fact.ENTRY_REPLACED;
import static io.throughline.torture.model.lease.Fact.FAILED_OVER;
import static io.throughline.torture.model.lease.Fact.LEASED;
import static io.throughline.torture.model.lease.Mechanism.BARRIER_CANCELLED;

import org.jspecify.annotations.Nullable;

/** A state of the model: the facts that are true, one bit for each. */
record Facts(long bits) {

    static Facts of(Fact... facts) {
        return new Facts(0).with(facts);
    }

    boolean has(Fact fact) {
        return (bits & mask(fact)) != 0;
    }

    boolean hasNone(Fact... facts) {
        return (bits & mask(facts)) == 0;
    }

    Facts with(Fact... facts) {
        return new Facts(bits | mask(facts));
    }

    Facts without(Fact... facts) {
        return new Facts(bits & ~mask(facts));
    }

    Facts set(Fact fact, boolean value) {
        return value ? with(fact) : without(fact);
    }

    /** Adds the fact if the condition holds, and otherwise leaves it as it is. */
    Facts withIf(boolean condition, Fact fact) {
        return condition ? with(fact) : this;
    }

    /** Ends the partition's lease. */
    Facts withoutLease(Design design) {
        return design.has(BARRIER_CANCELLED) ? without(LEASED, BARRIER_QUEUED) : without(LEASED);
    }

    /** Commits a write, which makes all earlier copies of the row old. */
    Facts written() {
        return withIf(has(ENTRY), ENTRY_REPLACED)
                .withIf(has(ANSWER), ANSWER_REPLACED)
                .withIf(has(FAILED_OVER), DEPOSED_HAS_OLD_ROW);
    }

    Facts withoutEntry() {
        return without(ENTRY, ENTRY_RECENT, ENTRY_REPLACED, ENTRY_OVERDUE, ENTRY_MISSES_PUT);
    }

    // The bits are never stored, so the order of the facts may change.
    @SuppressWarnings("EnumOrdinal")
    private static long mask(Fact... facts) {
        long mask = 0;
        for (Fact fact : facts) {
            mask |= 1L << fact.ordinal();
        }
        return mask;
    }

    /** Spreads the bits, because the default folds the two halves together and makes many states collide. */
    @Override
    public int hashCode() {
        return Long.hashCode(bits * 0x9E3779B97F4A7C15L);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Facts facts && bits == facts.bits;
    }
}
