package io.throughline.torture.model.lease;

/** Collects the steps that are possible in a state. */
@FunctionalInterface
interface Steps {

    void add(String sentence, Facts next);
}
