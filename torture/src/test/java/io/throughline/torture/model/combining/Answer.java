package io.throughline.torture.model.combining;

/** How one delivery of a call has ended, and the value that it has shown to its caller. */
record Answer(Call call, Outcome outcome, String shown) {

    enum Outcome {
        DONE,
        REFUSED,
        UNKNOWN,
        REPEATED
    }

    boolean mayTakeEffect() {
        return call.writes() && outcome == Outcome.UNKNOWN;
    }

    @Override
    public String toString() {
        return call + " is " + outcome + (outcome == Outcome.DONE && call.reads() ? " with '" + shown + "'" : "");
    }
}
