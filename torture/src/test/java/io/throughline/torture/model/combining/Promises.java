package io.throughline.torture.model.combining;

import io.throughline.torture.model.Property;
import io.throughline.torture.model.combining.Answer.Outcome;
import io.throughline.torture.model.combining.Call.Kind;
import io.throughline.torture.model.combining.State.Flag;
import java.util.List;

/** Judges a state. It does not know whether writes were combined, so the promises are the same either way. */
final class Promises {

    private static final Call LATER_GET = new Call("later", Kind.GET, false);

    private Promises() {}

    static List<Property> brokenIn(State state) {
        State judged = state;
        for (Answer answer : state.answers()) {
            Call call = answer.call();
            int first = state.stored().indexOf(call.name());
            judged = judged.breaksIf(answer.outcome() == Outcome.DONE && call.writes() && first < 0, Property.DURABLE)
                    .breaksIf(answer.outcome() == Outcome.REFUSED && first >= 0, Property.REFUSED_IS_NEVER_STORED)
                    .breaksIf(
                            call.isProcessor() && first != state.stored().lastIndexOf(call.name()),
                            Property.PROCESSED_ONCE);
        }
        if (!state.queue().isEmpty() || !state.run().isOver()) {
            return judged.broken();
        }
        boolean mayDiffer = state.is(Flag.EVICTION_QUEUED) || state.is(Flag.CRASHED);
        return judged.breaksIf(!mayDiffer && !state.read().equals(state.row()), Property.MEMORY_FOLLOWS_ROW)
                .breaksIf(!isOneAtATime(state), Property.ONE_AT_A_TIME)
                .broken();
    }

    /** Two more gets follow the calls, one before the entry expires and one after. */
    private static boolean isOneAtATime(State end) {
        List<Answer> answers =
                end.finish(LATER_GET, end.read()).finish(LATER_GET, end.row()).answers();
        List<Answer> done = answers.stream()
                .filter(answer -> answer.outcome() == Outcome.DONE)
                .toList();
        List<String> order = done.stream()
                .map(Answer::call)
                .filter(call -> !call.repeated())
                .map(Call::name)
                .toList();
        return order.equals(order.stream().sorted().toList())
                && explains(
                        State.BEGIN.row(),
                        done,
                        answers.stream().filter(Answer::mayTakeEffect).toList());
    }

    /** The finished calls take effect in their order. Each doubtful one may do so at any place, or never. */
    private static boolean explains(String value, List<Answer> done, List<Answer> doubtful) {
        if (done.isEmpty()) {
            return true;
        }
        Call next = done.get(0).call();
        boolean fits = next.reads() ? done.get(0).shown().equals(value) : next.writes();
        if (fits && explains(next.output(value), done.subList(1, done.size()), doubtful)) {
            return true;
        }
        return doubtful.stream()
                .anyMatch(taken -> explains(
                        taken.call().output(value),
                        done,
                        doubtful.stream().filter(other -> !other.equals(taken)).toList()));
    }
}
