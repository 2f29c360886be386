package io.throughline.torture.model.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.model.Property;
import io.throughline.torture.model.Search;
import io.throughline.torture.model.Search.Found;
import io.throughline.torture.model.Story;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Searches every interleaving of a move (docs/internals/proofs.md). The traces are in this test's output. */
@Tag("slow")
class MoveModelTest {

    private static final List<Property> PROMISES = List.of(
            Property.DURABLE,
            Property.READ_YOUR_WRITES,
            Property.NOTHING_LATE,
            Property.ONE_SHARD_SERVES,
            Property.SERVED_IN_THE_END);

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "DEEP_.*")
    @Tag("gate")
    void with_all_mechanisms_the_promises_hold(Scenario scenario) {
        Found found = search(new Design(scenario, Set.of()), PROMISES);

        assertThat(found.broken()).as(() -> Story.of(found)).isEmpty();
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "DEEP_.*")
    void the_promises_hold_in_deeper_searches(Scenario scenario) {
        with_all_mechanisms_the_promises_hold(scenario);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("gate")
    void without_a_mechanism_a_promise_breaks(Mechanism missing) {
        Found found = search(new Design(missing.scenario, Set.of(missing)), List.of(missing.protects));

        assertThat(found.broken()).containsExactly(missing.protects);
    }

    /** A model whose movers got stuck would keep the promises too. */
    @Test
    @Tag("gate")
    void with_two_movers_the_partition_moves_there_and_back() {
        Found found = search(new Design(Scenario.SECOND_MOVER, Set.of()), List.of(Property.NEVER_MOVED_BACK));

        assertThat(found.broken()).containsExactly(Property.NEVER_MOVED_BACK);
    }

    private static Found search(Design design, List<Property> properties) {
        Found found = new Search<>(new MoveModel(design, properties)).run();
        System.out.printf(
                "%n%s without %s: %,d states%n%s",
                design.scenario(), design.missing(), found.states(), Story.of(found));
        return found;
    }
}
