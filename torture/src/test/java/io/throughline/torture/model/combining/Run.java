package io.throughline.torture.model.combining;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The calls that share a commit and have yet to take their turns. */
record Run(List<Decision> waiting, Phase phase) {

    static final Run NONE = new Run(List.of(), Phase.SINGLY);

    enum Phase {
        DECIDED,
        /** The member has decided on a remembered answer, although the table has a trigger by now. */
        DECIDED_DESPITE_TRIGGER,
        WRITTEN,
        WRITTEN_LONG_AGO,
        UNKNOWN,
        REFUSED,
        SINGLY
    }

    /** @param source the call that has written the input, or null if that came from memory */
    record Decision(Call call, String input, @Nullable Call source) {}

    boolean isOver() {
        return waiting.isEmpty();
    }

    boolean awaitsCommit() {
        return phase == Phase.DECIDED || phase == Phase.DECIDED_DESPITE_TRIGGER;
    }

    boolean isWritten() {
        return phase == Phase.WRITTEN || phase == Phase.WRITTEN_LONG_AGO;
    }

    Run in(Phase next) {
        return new Run(waiting, next);
    }

    Run afterTurn() {
        return waiting.size() == 1 ? NONE : new Run(waiting.subList(1, waiting.size()), phase);
    }
}
