package io.throughline.torture.model.combining;

import java.util.Set;

/** The bounds of one search, and the mechanisms that it leaves out. */
record Design(boolean combines, int calls, Set<Fault> faults, Set<Mechanism> missing) {

    boolean allows(Fault fault) {
        return faults.contains(fault);
    }

    boolean has(Mechanism mechanism) {
        return !missing.contains(mechanism);
    }
}
