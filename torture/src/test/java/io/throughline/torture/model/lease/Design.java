package io.throughline.torture.model.lease;

import java.util.Set;

/** The scenarios that one search allows, and the mechanisms that it leaves out. */
record Design(Set<Scenario> scenarios, Set<Mechanism> missing) {

    boolean allows(Scenario scenario) {
        return scenarios.contains(scenario);
    }

    boolean has(Mechanism mechanism) {
        return !missing.contains(mechanism);
    }

    boolean lacks(Mechanism mechanism) {
        return missing.contains(mechanism);
    }
}
