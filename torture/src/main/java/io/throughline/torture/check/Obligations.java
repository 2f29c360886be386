package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Turns the operations of a key into steps: what each client was promised, written as moments and effects. All that is
 * promised to one kind of client and not to another stands here, in {@link DirectWrites} and in {@link NearCachedReads};
 * the search knows nothing of it.
 */
final class Obligations {

    private final Circumstances circumstances;
    private final DirectWrites direct;
    private final UnknownWrites unknowns;
    private final Ends ends;

    private final List<Obligation> obligations = new ArrayList<>();
    private final Map<Integer, OwnOrder> orderOfClient = new HashMap<>();
    private final Map<Integer, CacheWrites> writesOfClient = new HashMap<>();
    private int nextId;

    private Obligations(List<Operation> history, Circumstances circumstances) {
        this.circumstances = circumstances;
        this.unknowns = new UnknownWrites(history, circumstances);
        this.direct = new DirectWrites(history, circumstances, unknowns);
        this.ends = new Ends(history);
    }

    /**
     * @param history of one key, in any order
     * @return in the order in which they were invoked
     */
    static List<Obligation> of(List<Operation> history, Circumstances circumstances) {
        return new Obligations(history, circumstances).build(history);
    }

    private List<Obligation> build(List<Operation> history) {
        history.stream()
                .sorted(Comparator.comparingLong(Operation::invoked).thenComparing(Operation::id))
                .forEach(this::add);
        CacheWrites cacheWrites = writes(operation -> !direct.isDirect(operation));
        BurstOrder bursts = new BurstOrder(history, circumstances);
        return obligations.stream()
                .map(each -> bursts.ordered(ordered(each, cacheWrites)))
                .toList();
    }

    private void add(Operation operation) {
        Operation sent = NearCachedReads.backdated(operation, circumstances);
        long behind = operation.invoked() - sent.invoked() + lagOf(sent);
        List<Step> steps = new Moments(operation, nextId, behind, circumstances, ends, unknowns).steps();
        nextId += steps.size();
        obligations.add(new Obligation(operation, steps));
    }

    private long lagOf(Operation operation) {
        if (!isAnsweredFromMemory(operation) || isGuardedByLock(operation)) {
            return 0;
        }
        // A write reaches the backups after the owner shows it, and before it is acknowledged.
        boolean ofBackup = operation.call() == Call.READ_BACKUP;
        return ofBackup || circumstances.cutOff().test(operation)
                ? circumstances.stalenessOf(operation)
                : direct.lagOf(operation);
    }

    /** The row decides a holder's write, unless its lock is lost or its read has not reached the owner. */
    private boolean isGuardedByLock(Operation operation) {
        return operation.call().locks()
                && !circumstances.mayLoseLock(operation)
                && !NearCachedReads.includes(operation, circumstances);
    }

    /** Memory answers a get, and gives a put its old value. The row decides all other calls. */
    static boolean isAnsweredFromMemory(Operation operation) {
        boolean reads = operation.action() instanceof Action.Get || operation.action() instanceof Action.Swap;
        return reads && !operation.call().isDecidedByRow();
    }

    private CacheWrites writes(Predicate<Operation> those) {
        return new CacheWrites(obligations.stream()
                .filter(each -> those.test(each.operation()))
                .flatMap(each -> each.steps().stream())
                .filter(step -> step.changes() && step.mandatory())
                .sorted(Comparator.comparingLong(Step::to))
                .toList());
    }

    /** With what comes before it beyond what the times of its steps say. */
    private Obligation ordered(Obligation obligation, CacheWrites cacheWrites) {
        Operation operation = obligation.operation();
        orderOf(operation).advanceTo(operation);
        List<Step> steps = obligation.steps().stream()
                .map(step -> step.from() < operation.invoked() ? after(step, operation, cacheWrites) : step)
                .toList();
        if (operation.outcome() == AnswerKind.OK && steps.stream().anyMatch(Step::mandatory)) {
            orderOf(operation).add(lastMandatory(steps).id());
        }
        return new Obligation(operation, steps);
    }

    private Step after(Step step, Operation operation, CacheWrites cacheWrites) {
        Operation sent = NearCachedReads.backdated(operation, circumstances);
        List<Integer> acknowledged =
                circumstances.cutOff().test(sent) ? List.of() : cacheWrites.lastBefore(sent.invoked());
        return step.following(acknowledged).following(own(operation));
    }

    /** The ids of those steps of its own client that this operation must not go back behind. */
    private List<Integer> own(Operation operation) {
        if (NearCachedReads.includes(operation, circumstances)) {
            return NearCachedReads.seesOwnWrites(operation, circumstances)
                    ? writesOfClient
                            .computeIfAbsent(operation.client(), this::droppingCopies)
                            .lastBefore(operation.invoked())
                    : List.of();
        }
        // Without a Near Cache, a resilient client never goes back behind what it wrote or read itself.
        return DirectWrites.isResilient(operation) ? orderOf(operation).before() : List.of();
    }

    private OwnOrder orderOf(Operation operation) {
        return orderOfClient.computeIfAbsent(operation.client(), client -> new OwnOrder());
    }

    private CacheWrites droppingCopies(int client) {
        return writes(write -> write.client() == client && !NearCachedReads.leavesOwnCopy(write, circumstances));
    }

    private static Step lastMandatory(List<Step> steps) {
        return steps.stream()
                .filter(Step::mandatory)
                .reduce((first, second) -> second)
                .orElseThrow();
    }
}
