package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Operation;
import java.util.function.Predicate;

/**
 * What happened beside the operations, as far as less is promised because of it (docs/internals/proofs.md, "What is checked for whom").
 * Where it isn't known, {@code true} is the safe answer: it finds less, and nothing that isn't there.
 *
 * @param staleness how far a read may be behind where the others allow it, ns, while all clocks are right
 * @param fellBack whether this put of a resilient client may have been written to the shard directly. Its removes, its
 *     conditional operations and whatever has no answer always count as direct
 * @param moved whether the key's partition may have changed its owner while this was under way
 * @param cutOff whether this may have been answered by a member that was cut off from the others
 * @param clockShifted whether a member with a wrong clock may have kept an entry in memory beyond its end
 * @param nearCached whether the client of this operation has a Near Cache
 * @param memberLost whether a member may have died or been dropped while this was under way
 * @param rowsRead when the last of the final rows had been read, ns
 */
public record Circumstances(
        long staleness,
        Predicate<Operation> fellBack,
        Predicate<Operation> moved,
        Predicate<Operation> cutOff,
        Predicate<Operation> clockShifted,
        Predicate<Operation> nearCached,
        Predicate<Operation> memberLost,
        long rowsRead) {

    /** How long an entry lives in memory as the grid is shipped, ns. */
    public static final long TTL = 5_000_000_000L;

    /** An entry ends by its member's wall clock, so a jump of that clock can keep it for this much longer, ns. */
    private static final long LONGEST_JUMP = 60_000_000_000L;

    /** A migration waits this long for a write that is running, ns. */
    private static final long MIGRATION_WAITS = 3_000_000_000L;

    /** Nothing happened: all is linearizable, but for what resilient clients do directly. */
    public static Circumstances calm() {
        return new Circumstances(
                TTL,
                operation -> false,
                operation -> false,
                operation -> false,
                operation -> false,
                operation -> false,
                operation -> false,
                0);
    }

    /** Returns how far this operation may be behind, if it may be behind at all, ns. */
    long stalenessOf(Operation operation) {
        return clockShifted.test(operation) ? staleness + LONGEST_JUMP : staleness;
    }

    /** Only a write that does not depend on the old value is repeated, and only if its owner was lost or a migration gave up on it. */
    boolean mayRunTwice(Operation operation) {
        Call call = operation.call();
        boolean blind = (call == Call.SINGLE || call == Call.PIPELINED)
                ? operation.action() instanceof Action.Put
                : call == Call.PUT_ALL || call == Call.REMOVE_ALL || call.locks();
        return blind
                && !DirectWrites.isResilient(operation)
                && moved.test(operation)
                && (memberLost.test(operation) || operation.completed() - operation.invoked() >= MIGRATION_WAITS);
    }

    boolean mayLoseLock(Operation operation) {
        return operation.call().locks() && moved.test(operation);
    }

    public Circumstances staleness(long bound) {
        return new Circumstances(bound, fellBack, moved, cutOff, clockShifted, nearCached, memberLost, rowsRead);
    }

    public Circumstances fellBack(Predicate<Operation> those) {
        return new Circumstances(staleness, those, moved, cutOff, clockShifted, nearCached, memberLost, rowsRead);
    }

    public Circumstances moved(Predicate<Operation> those) {
        return new Circumstances(staleness, fellBack, those, cutOff, clockShifted, nearCached, memberLost, rowsRead);
    }

    public Circumstances cutOff(Predicate<Operation> those) {
        return new Circumstances(staleness, fellBack, moved, those, clockShifted, nearCached, memberLost, rowsRead);
    }

    public Circumstances clockShifted(Predicate<Operation> those) {
        return new Circumstances(staleness, fellBack, moved, cutOff, those, nearCached, memberLost, rowsRead);
    }

    public Circumstances nearCached(Predicate<Operation> those) {
        return new Circumstances(staleness, fellBack, moved, cutOff, clockShifted, those, memberLost, rowsRead);
    }

    public Circumstances memberLost(Predicate<Operation> those) {
        return new Circumstances(staleness, fellBack, moved, cutOff, clockShifted, nearCached, those, rowsRead);
    }

    public Circumstances rowsRead(long moment) {
        return new Circumstances(staleness, fellBack, moved, cutOff, clockShifted, nearCached, memberLost, moment);
    }
}
