package io.throughline.torture.model.lease;

import static io.throughline.torture.model.Property.BOUNDED_STALENESS;
import static io.throughline.torture.model.Property.NEVER_PROLONGED;
import static io.throughline.torture.model.Property.READ_YOUR_WRITES;
import static io.throughline.torture.model.lease.Scenario.DELAYS;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.model.Property;
import io.throughline.torture.model.Search;
import io.throughline.torture.model.Search.Found;
import io.throughline.torture.model.Story;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Searches every interleaving of the lease (docs/internals/proofs.md). The traces are in this test's output. */
@Tag("slow")
@Tag("gate")
class LeaseModelTest {

    private static final List<Property> PROMISES = List.of(BOUNDED_STALENESS, READ_YOUR_WRITES);

    /** Each scenario by itself, and with {@code -Dthroughline.model.depth=2} also each pair of them. */
    static List<Set<Scenario>> scenarios() {
        boolean pairs = Integer.getInteger("throughline.model.depth", 1) > 1;
        List<Set<Scenario>> searches = new ArrayList<>();
        for (Scenario first : Scenario.values()) {
            for (Scenario second : pairs ? EnumSet.range(DELAYS, first) : EnumSet.of(first)) {
                searches.add(EnumSet.of(first, second));
            }
        }
        return searches;
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void with_all_mechanisms_the_promises_hold(Set<Scenario> scenarios) {
        Found found = search(new Design(scenarios, Set.of()), PROMISES);
        assertThat(found.broken()).as(() -> Story.of(found)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void without_a_mechanism_a_promise_breaks(Mechanism missing) {
        Found found = search(new Design(EnumSet.of(missing.scenario()), EnumSet.of(missing)), PROMISES);
        assertThat(found.broken()).containsExactly(missing.protects());
    }

    /** A model that never prolonged an entry would keep the promises too. */
    @Test
    void an_entry_is_served_beyond_its_time_to_live() {
        Found found = search(new Design(Set.of(DELAYS), Set.of()), List.of(NEVER_PROLONGED));
        assertThat(found.broken()).containsExactly(NEVER_PROLONGED);
    }

    private static Found search(Design design, List<Property> properties) {
        Found found = new Search<>(new LeaseModel(design, properties)).run();
        System.out.printf(
                "%n%s without %s: %,d states%n%s",
                design.scenarios(), design.missing(), found.states(), Story.of(found));
        return found;
    }
}
