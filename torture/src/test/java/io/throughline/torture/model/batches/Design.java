package io.throughline.torture.model.batches;

import java.util.Set;

/**
 * The bounds of one search, and the mechanisms that it leaves out.
 *
 * @param keys the key of each put, as a letter from {@code a} on, in the order in which the calls begin
 */
record Design(String keys, Set<Fault> faults, Set<Mechanism> missing) {

    boolean has(Mechanism mechanism) {
        return !missing.contains(mechanism);
    }

    int keyOf(int put) {
        return keys.charAt(put) - 'a';
    }

    int keyCount() {
        return (int) keys.chars().distinct().count();
    }
}
