package io.throughline.torture.model.combining;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.model.Model;
import io.throughline.torture.model.Property;
import io.throughline.torture.model.Search;
import io.throughline.torture.model.Search.Found;
import io.throughline.torture.model.Story;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Searches every interleaving of combined writes (docs/internals/proofs.md). The traces are in this test's output. */
@Tag("slow")
@Tag("gate")
class CombiningModelTest {

    private static final int FEWEST_CALLS = 2;

    /** Each fault by itself, and all together with one call fewer. {@code -Dthroughline.model.depth=2} adds one call to each search. */
    static Stream<Design> designs() {
        int calls = FEWEST_CALLS + Integer.getInteger("throughline.model.depth", 1);
        return Stream.of(false, true)
                .flatMap(combines -> Stream.concat(
                        Stream.of(Fault.values()).map(fault -> new Design(combines, calls, Set.of(fault), Set.of())),
                        Stream.of(new Design(combines, calls - 1, EnumSet.allOf(Fault.class), Set.of()))));
    }

    @ParameterizedTest
    @MethodSource("designs")
    void the_same_promises_hold_with_and_without_combining(Design design) {
        Found found = search(design, EnumSet.allOf(Property.class));
        assertThat(found.broken()).as(() -> Story.of(found)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void without_a_mechanism_a_promise_breaks(Mechanism missing) {
        Found found = search(
                new Design(true, missing.calls(), missing.faults(), Set.of(missing)), Set.of(missing.protects()));
        assertThat(found.broken()).containsExactly(missing.protects());
    }

    @Test
    void attempts_that_share_a_commit_keep_their_promises() {
        int puts = FEWEST_CALLS + Integer.getInteger("throughline.model.depth", 1);
        Found found = search(new AttemptsModel(puts, Set.of(), EnumSet.allOf(Property.class)));
        assertThat(found.broken()).as(() -> Story.of(found)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void without_a_rule_for_attempts_a_promise_breaks(AttemptMechanism missing) {
        Found found = search(new AttemptsModel(FEWEST_CALLS + 1, Set.of(missing), Set.of(missing.protects())));
        assertThat(found.broken()).containsExactly(missing.protects());
    }

    private static Found search(Design design, Set<Property> promises) {
        return search(new CombiningModel(design, promises));
    }

    private static <S> Found search(Model<S> model) {
        Found found = new Search<>(model).run();
        System.out.printf("%n%s: %,d states%n%s", model, found.states(), Story.of(found));
        return found;
    }
}
