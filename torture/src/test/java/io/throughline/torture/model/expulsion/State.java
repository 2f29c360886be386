package io.throughline.torture.model.expulsion;

import java.util.Arrays;

/** A small number for each {@link Variable} and judge. Immutable. */
final class State {

    static final int JUDGES = 3;
    static final State ZERO = new State(new byte[Variable.values().length * JUDGES]);

    private final byte[] values;

    private State(byte[] values) {
        this.values = values;
    }

    int get(Variable variable, int judge) {
        return values[index(variable, judge)];
    }

    boolean is(Variable variable, int judge) {
        return get(variable, judge) != 0;
    }

    int count(Variable variable) {
        return get(variable, 0) + get(variable, 1) + get(variable, 2);
    }

    State with(Variable variable, int judge, int value) {
        if (get(variable, judge) == value) {
            return this;
        }
        byte[] changed = values.clone();
        changed[index(variable, judge)] = (byte) value;
        return new State(changed);
    }

    State without(Variable variable) {
        return with(variable, 0, 0).with(variable, 1, 0).with(variable, 2, 0);
    }

    @SuppressWarnings("EnumOrdinal") // A state never leaves the JVM.
    private static int index(Variable variable, int judge) {
        return variable.ordinal() * JUDGES + judge;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof State state && Arrays.equals(values, state.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }
}
