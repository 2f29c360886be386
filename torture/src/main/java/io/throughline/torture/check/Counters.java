package io.throughline.torture.check;

import io.throughline.torture.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Where a key is only ever counted up, no two increments get one number. The search would find that too, but not in time where many
 * increments have no answer.
 */
final class Counters {

    private Counters() {}

    static Stream<Finding> in(KeyHistory history) {
        Map<State, Operation> first = new HashMap<>();
        return isOnlyCountedUp(history)
                ? history.steps()
                        .filter(step -> step.mandatory() && addsOne(step.effect()))
                        .flatMap(step -> Stream.ofNullable(first.putIfAbsent(
                                        step.effect().makes().orElseThrow(), history.operation(step.operation())))
                                .map(earlier -> finding(history, earlier, history.operation(step.operation()))))
                : Stream.empty();
    }

    private static boolean isOnlyCountedUp(KeyHistory history) {
        return history.steps()
                .filter(Step::changes)
                .allMatch(step -> addsOne(step.effect()) || step.effect() instanceof Effect.AddsUnseen);
    }

    /** A resilient client counts by compare-and-set. */
    private static boolean addsOne(Effect effect) {
        return effect instanceof Effect.Adds
                || (effect instanceof Effect.Replaces replace
                        && replace.expected()
                                .number()
                                .map(number -> State.of(number + 1))
                                .equals(replace.makes()));
    }

    private static Finding finding(KeyHistory history, Operation earlier, Operation later) {
        String sentence = "%s got the number that %s got.".formatted(Wording.sentence(later), Wording.named(earlier));
        return Finding.seen(Kind.LOST_INCREMENT, history.key(), later, sentence, List.of(earlier, later));
    }
}
