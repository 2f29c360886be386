package io.throughline.torture.model.batches;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.model.Property;
import io.throughline.torture.model.Search;
import io.throughline.torture.model.Search.Found;
import io.throughline.torture.model.Story;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Searches every interleaving of fallbacks that share commits (docs/internals/proofs.md). The traces are in this test's output. */
@Tag("slow")
class BatchModelTest {

    /** {@code -Dthroughline.model.depth=2} lets two puts meet all faults together instead. */
    static Stream<Design> designs() {
        if (Integer.getInteger("throughline.model.depth", 1) > 1) {
            return Stream.of(design("aa", Fault.values()), design("ab", Fault.values()));
        }
        return Stream.of(
                design("aa", Fault.OTHER_WRITER, Fault.TICK, Fault.LOST_ANSWER),
                design("aa", Fault.NEW_TRIGGER, Fault.WRONG_CLOCK, Fault.LOST_ANSWER),
                design("ab", Fault.OTHER_WRITER, Fault.TICK, Fault.LOST_ANSWER),
                design("aaa", Fault.OTHER_WRITER),
                design("aaa", Fault.LOST_ANSWER));
    }

    private static Design design(String keys, Fault... faults) {
        return new Design(keys, Set.of(faults), Set.of());
    }

    @ParameterizedTest
    @MethodSource("designs")
    void with_every_mechanism_the_promises_hold(Design design) {
        Found found = search(design, EnumSet.allOf(Property.class));

        assertThat(found.broken()).as(() -> Story.of(found)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void without_a_mechanism_a_promise_breaks(Mechanism missing) {
        assertThat(search(missing.without(), Set.of(missing.protects())).broken())
                .containsExactly(missing.protects());
    }

    private static Found search(Design design, Set<Property> promises) {
        Found found = new Search<>(new BatchModel(design, promises)).run();
        System.out.printf("%n%s: %,d states%n%s", design, found.states(), Story.of(found));
        return found;
    }
}
