package io.throughline.torture.model.excuses;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The values of all variables. Immutable. */
@SuppressWarnings("EnumOrdinal") // The numbers never leave the search.
final class State {

    static final int SLOTS = 4;

    static final State ZERO = new State(new byte[Variable.values().length * SLOTS]);

    private final byte[] values;

    private State(byte[] values) {
        this.values = values;
    }

    /** Returns the index for a variable that each backup has twice: for each put, shard or kind of claim. */
    static int of(int backup, int which) {
        return 2 * backup + which;
    }

    static int of(int backup, Claim claim) {
        return of(backup, claim.ordinal());
    }

    int get(Variable variable) {
        return get(variable, 0);
    }

    int get(Variable variable, int index) {
        return values[variable.ordinal() * SLOTS + index];
    }

    boolean is(Variable variable, int index) {
        return get(variable, index) != 0;
    }

    boolean is(Variable variable, int index, Enum<?> value) {
        return get(variable, index) == value.ordinal();
    }

    State with(Variable variable, int index, Enum<?> value) {
        return with(variable, index, value.ordinal());
    }

    State with(Variable variable, int index, int value) {
        byte[] next = values.clone();
        next[variable.ordinal() * SLOTS + index] = (byte) value;
        return new State(next);
    }

    State without(Variable variable) {
        byte[] next = values.clone();
        Arrays.fill(next, variable.ordinal() * SLOTS, (variable.ordinal() + 1) * SLOTS, (byte) 0);
        return new State(next);
    }

    State countedDown(Variable... timers) {
        byte[] next = values.clone();
        for (Variable timer : timers) {
            for (int place = timer.ordinal() * SLOTS; place < (timer.ordinal() + 1) * SLOTS; place++) {
                next[place] = (byte) Math.max(0, next[place] - 1);
            }
        }
        return new State(next);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof State that && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }
}
