package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a hot key that gets sets, puts and gets, with the zones of Gibbons and Korach ("Testing Shared Memories", 1997).
 *
 * <p>A write and all who saw its value stand together in any valid order, as a <i>block</i>. A put that returned this value follows at once,
 * so its block joins that one. One block precedes another if one of its operations was over before one of the other's began. The history is
 * linearizable if each block is in order by itself, and no two blocks must precede each other.
 * Used once.
 */
final class HotRegister {

    private record Bound(long at, Operation by) {}

    /**
     * @param value the first of its values
     * @param begun the block had begun by then
     * @param lasted it lasted at least until then
     */
    private record Block(State value, Bound begun, Bound lasted) {
        Block with(Block other) {
            return new Block(
                    value,
                    begun.at() <= other.begun.at() ? begun : other.begun,
                    lasted.at() >= other.lasted.at() ? lasted : other.lasted);
        }

        boolean precedes(Block other) {
            return begun.at() < other.lasted.at();
        }
    }

    private final HotHistory history;
    private final List<Operation> observers;
    private final Map<State, Operation> writers = new HashMap<>();
    /** For each value, the put that returned it. */
    private final Map<State, Operation> successors = new HashMap<>();

    private final UnknownWrites unknowns;

    HotRegister(HotHistory history) {
        this.unknowns = new UnknownWrites(history.operations(), history.circumstances());
        this.history = history;
        this.observers = history.observers();
        history.operations().stream().filter(HotRegister::writes).forEach(write -> writers.put(written(write), write));
    }

    Optional<Finding> violation() {
        return foreignValue()
                .or(this::linkPuts)
                .or(this::disorder)
                .or(this::overtaking)
                .or(this::lateWrite)
                .or(() -> new HotOrder(history, writers, successors).violation());
    }

    /** The value of an unknown write is seen after a write that settled it, or it first appears after its last moment. */
    private Optional<Finding> lateWrite() {
        for (Operation observer : observers) {
            Operation write = writers.get(HotHistory.seen(observer));
            if (write == null || write.outcome() != AnswerKind.UNKNOWN) {
                continue;
            }
            long lastMoment = unknowns.lastMoment(write);
            Optional<Operation> witness = Stream.concat(
                            unknowns.settledBy(write).stream(),
                            observers.stream()
                                    .filter(other -> other.invoked() > lastMoment
                                            && history.earliest(other) > lastMoment
                                            && !HotHistory.seen(other).equals(written(write))))
                    .filter(other -> HotHistory.settled(other) < history.earliest(observer))
                    .findFirst();
            if (witness.isPresent()) {
                return history.finding(
                        Kind.LATE_WRITE,
                        observer,
                        "shows the value of a write that could not come after " + Wording.named(witness.get()) + ".",
                        write,
                        witness.get());
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> foreignValue() {
        for (Operation observer : observers) {
            State seen = HotHistory.seen(observer);
            Operation write = writers.get(seen);
            if (write != null && write.outcome() == AnswerKind.REFUSED) {
                return history.finding(Kind.REFUSED_VALUE, observer, "shows the value of a refused write.", write);
            }
            if (write == null ? !seen.equals(State.ABSENT) : write.invoked() > observer.completed()) {
                return history.finding(Kind.UNWRITTEN_VALUE, observer, "shows a value that nobody had written.");
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> linkPuts() {
        for (Operation put : observers) {
            if (writes(put) && !history.mayBeStale(put)) {
                Operation other = successors.put(HotHistory.seen(put), put);
                if (other != null) {
                    return history.finding(
                            Kind.NOT_LINEARIZABLE,
                            put,
                            "got the old value that " + Wording.named(other) + " got.",
                            other);
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> disorder() {
        List<Block> blocks = new ArrayList<>();
        Map<State, Block> unjoined = new HashMap<>();
        Stream.concat(
                        writers.values().stream()
                                .filter(write -> write.outcome() != AnswerKind.REFUSED)
                                .map(HotRegister::blockOfWrite),
                        observers.stream().map(this::blockOfSight))
                .forEach(block -> unjoined.merge(block.value(), block, Block::with));
        Set<State> heads = new HashSet<>(unjoined.keySet());
        successors.values().forEach(put -> heads.remove(written(put)));
        for (State head : heads) {
            Block joined = Objects.requireNonNull(unjoined.remove(head));
            for (Block next = takeSuccessor(head, unjoined);
                    next != null;
                    next = takeSuccessor(next.value(), unjoined)) {
                if (next.precedes(joined)) {
                    return contradiction(joined, next);
                }
                joined = joined.with(next);
            }
            blocks.add(joined);
        }
        // What no head leads to is a circle of puts that have returned each other's values.
        return unjoined.keySet().stream()
                .map(successors::get)
                .findFirst()
                .flatMap(put -> history.finding(
                        Kind.NOT_LINEARIZABLE, put, "got an old value that was not written before its own."))
                .or(() -> crossing(blocks));
    }

    private @Nullable Block takeSuccessor(State value, Map<State, Block> unjoined) {
        Operation put = successors.get(value);
        return put == null ? null : unjoined.remove(written(put));
    }

    private static Block blockOfWrite(Operation write) {
        return new Block(
                written(write), new Bound(HotHistory.settled(write), write), new Bound(write.invoked(), write));
    }

    private Block blockOfSight(Operation observer) {
        State seen = HotHistory.seen(observer);
        Operation write = writers.get(seen);
        Block sight = new Block(
                seen,
                new Bound(write == null ? Long.MIN_VALUE : HotHistory.settled(observer), observer),
                new Bound(history.earliest(observer), observer));
        return write == null ? sight : sight.with(blockOfWrite(write));
    }

    private Optional<Finding> crossing(List<Block> blocks) {
        blocks.sort(Comparator.comparingLong(block -> block.begun().at()));
        for (int index = 0; index < blocks.size(); index++) {
            Block older = blocks.get(index);
            for (Block newer : blocks.subList(index + 1, blocks.size())) {
                if (!newer.precedes(older)) {
                    break;
                }
                if (older.precedes(newer)) {
                    return contradiction(older, newer);
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> contradiction(Block one, Block other) {

        return history.finding(
                Kind.NOT_LINEARIZABLE,
                one.lasted().by(),
                "fits no order of these operations and the puts that link their values.",
                one.begun().by(),
                other.begun().by(),
                other.lasted().by());
    }

    private Optional<Finding> overtaking() {
        for (List<Operation> burst : history.bursts()) {
            Set<State> replaced = new HashSet<>();
            Operation write = null;
            for (Operation call : burst) {
                if (write != null && HotHistory.observes(call) && isOlder(HotHistory.seen(call), write, replaced)) {
                    return history.overtook(call, write);
                }
                if (writes(call)) {
                    if (write != null) {
                        replaced.add(written(write));
                    }
                    if (HotHistory.observes(call)) {
                        replaced.add(HotHistory.seen(call));
                    }
                    write = call;
                }
            }
        }
        return Optional.empty();
    }

    private boolean isOlder(State seen, Operation write, Set<State> replaced) {
        Operation writer = writers.get(seen);
        return writer == null || HotHistory.settled(writer) < write.invoked() || replaced.contains(seen);
    }

    static boolean writes(Operation operation) {
        return operation.action() instanceof Action.Put || operation.action() instanceof Action.Swap;
    }

    static State written(Operation write) {
        return State.of(
                write.action() instanceof Action.Swap swap ? swap.value() : ((Action.Put) write.action()).value());
    }
}
