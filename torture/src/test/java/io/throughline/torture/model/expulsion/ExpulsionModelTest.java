package io.throughline.torture.model.expulsion;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.model.Property;
import io.throughline.torture.model.Search;
import io.throughline.torture.model.Search.Found;
import io.throughline.torture.model.Story;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Searches every interleaving of beats, releases and joins (docs/internals/proofs.md). The traces are in this test's output. */
@Tag("slow")
@Tag("gate")
class ExpulsionModelTest {

    private static final Set<Property> PROMISES = Set.of(Property.NO_LEASE_WHEN_EXPELLED, Property.MAJORITY_REMAINS);

    @ParameterizedTest
    @EnumSource
    void with_all_mechanisms_an_expelled_member_has_no_lease_and_a_majority_remains(Scenario scenario) {
        Found found = search(scenario, Set.of(), PROMISES);

        assertThat(found.broken()).as(() -> Story.of(found)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void without_a_mechanism_a_promise_breaks(Mechanism missing) {
        Found found = search(missing.scenario, Set.of(missing), PROMISES);

        assertThat(found.broken())
                .containsExactly(
                        missing == Mechanism.MAJORITY_MUST_RELEASE
                                ? Property.MAJORITY_REMAINS
                                : Property.NO_LEASE_WHEN_EXPELLED);
    }

    /** A model that never expels would keep the promises too. */
    @ParameterizedTest
    @EnumSource
    void a_member_can_be_expelled(Scenario scenario) {
        assertThat(search(scenario, Set.of(), Set.of(Property.NEVER_EXPELLED)).broken())
                .containsExactly(Property.NEVER_EXPELLED);
    }

    private static Found search(Scenario scenario, Set<Mechanism> missing, Set<Property> properties) {
        Found found = new Search<>(new ExpulsionModel(scenario, missing, properties)).run();
        System.out.printf("%n%s without %s: %,d states%n%s", scenario, missing, found.states(), Story.of(found));
        return found;
    }
}
