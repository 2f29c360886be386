package io.throughline.torture.model.excuses;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.model.Property;
import io.throughline.torture.model.Search;
import io.throughline.torture.model.Search.Found;
import io.throughline.torture.model.Story;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Searches every interleaving of excuses and promotions (docs/internals/proofs.md). The traces are in this test's output. */
@Tag("slow")
class ExcuseModelTest {

    @ParameterizedTest
    @EnumSource
    void with_all_mechanisms_no_read_is_old(Scenario scenario) {
        Found found = search(new Design(scenario, Set.of()), Property.READ_YOUR_WRITES);

        assertThat(found.broken()).as(() -> Story.of(found)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void without_a_mechanism_a_read_is_old(Mechanism missing) {
        Found found = search(new Design(missing.scenario, Set.of(missing)), Property.READ_YOUR_WRITES);

        assertThat(found.broken()).containsExactly(Property.READ_YOUR_WRITES);
    }

    /** A model in which no claim is ever granted would keep the promise too. */
    @ParameterizedTest
    @EnumSource(names = {"EVERY_BACKUP_AWAITED", "NO_COPY_KEPT"})
    void both_claims_have_an_effect(Property withoutClaims) {
        Found found = search(new Design(Scenario.ONE_BACKUP, Set.of()), withoutClaims);

        assertThat(found.broken()).containsExactly(withoutClaims);
    }

    private static Found search(Design design, Property property) {
        Found found = new Search<>(new ExcuseModel(design, property)).run();
        System.out.printf(
                "%n%s without %s: %,d states%n%s",
                design.scenario(), design.missing(), found.states(), Story.of(found));
        return found;
    }
}
