package io.throughline.torture.model.combining;

import io.throughline.torture.model.Property;
import io.throughline.torture.model.combining.Answer.Outcome;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One key, and the calls on it.
 *
 * @param queue the calls behind the run, including those that have yet to arrive
 * @param memory null if the owner does not hold the key
 * @param stored the names of the calls that a commit has covered, once for each commit
 * @param broken the promises that a step has broken, which the rest of the state would not show
 */
record State(
        List<Call> queue,
        Run run,
        @Nullable String memory,
        String row,
        String stored,
        List<Answer> answers,
        Set<Flag> flags,
        List<Property> broken) {

    static final State BEGIN = new State(List.of(), Run.NONE, "x", "x", "", List.of(), Set.of(), List.of());

    enum Flag {
        STARTED,
        EVICTION_QUEUED,
        WATCHED,
        CRASHED
    }

    boolean is(Flag flag) {
        return flags.contains(flag);
    }

    State with(Flag flag, boolean raised) {
        Set<Flag> next = EnumSet.of(flag);
        next.addAll(flags);
        if (!raised) {
            next.remove(flag);
        }
        return new State(queue, run, memory, row, stored, answers, next, broken);
    }

    State withQueue(List<Call> next) {
        return new State(next, run, memory, row, stored, answers, flags, broken);
    }

    State withRun(Run next) {
        return new State(queue, next, memory, row, stored, answers, flags, broken);
    }

    State withMemory(@Nullable String value) {
        return new State(queue, run, Call.ABSENT.equals(value) ? null : value, row, stored, answers, flags, broken);
    }

    State enqueue(Call call) {
        return withQueue(plus(queue, call));
    }

    State evictLater() {
        return with(Flag.EVICTION_QUEUED, true);
    }

    State breaksIf(boolean condition, Property promise) {
        return condition ? new State(queue, run, memory, row, stored, answers, flags, plus(broken, promise)) : this;
    }

    /** Returns what memory has, or else what a load finds. */
    String read() {
        return memory == null ? row : memory;
    }

    State store(Call call, String input) {
        return new State(queue, run, memory, call.output(input), stored + call.name(), answers, flags, broken);
    }

    /** Changes memory and answers. The call's event and backups belong to this step. */
    State finish(Call call, String input) {
        return (call.writes() ? withMemory(call.output(input)) : this)
                .log(new Answer(call, Outcome.DONE, call.reads() ? input : Call.ABSENT));
    }

    State fail(Call call, Outcome outcome) {
        State next = log(new Answer(call, outcome, Call.ABSENT));
        return outcome == Outcome.REPEATED ? next.enqueue(new Call(call.name(), call.kind(), true)) : next;
    }

    boolean hasFinished(Call call) {
        return answers.stream().anyMatch(answer -> answer.call().equals(call) && answer.outcome() == Outcome.DONE);
    }

    private State log(Answer answer) {
        return new State(queue, run, memory, row, stored, plus(answers, answer), flags, broken);
    }

    private static <T> List<T> plus(List<T> list, T last) {
        List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }
}
