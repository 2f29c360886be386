package io.throughline.torture.model.excuses;

import static io.throughline.torture.model.excuses.Design.name;
import static io.throughline.torture.model.excuses.Variable.ANSWERED;
import static io.throughline.torture.model.excuses.Variable.COPY;
import static io.throughline.torture.model.excuses.Variable.COUNTED;
import static io.throughline.torture.model.excuses.Variable.HANDED_OVER;
import static io.throughline.torture.model.excuses.Variable.LIFE;
import static io.throughline.torture.model.excuses.Variable.RETURNED;
import static io.throughline.torture.model.excuses.Variable.ROLE;
import static io.throughline.torture.model.excuses.Variable.SENT;
import static io.throughline.torture.model.excuses.Variable.USABLE;
import static io.throughline.torture.model.excuses.Variable.WRITTEN;

/** The puts of the first owner, member A, one after the other. A backup may arrive at any time, or never. */
record PutRules(Design design) {

    void add(State state, Steps steps) {
        int last = state.get(WRITTEN);
        if (isWaiting(state)) {
            returns(state, steps);
        } else if (last < design.scenario().puts && !state.is(HANDED_OVER, 0)) {
            State sent = state.with(WRITTEN, 0, last + 1).with(LIFE, last + 1, Design.TTL);
            for (int backup = 0; backup < design.scenario().backups; backup++) {
                sent = sent.with(SENT, State.of(backup, last), 1);
            }
            steps.add(sent, "member A stores put", last + 1, "and sends its backups");
        }
        for (int backup = 0; backup < design.scenario().backups; backup++) {
            for (int put = 1; put <= last; put++) {
                arrives(state, backup, put, steps);
            }
            excuses(state, backup, steps);
        }
    }

    private static boolean isWaiting(State state) {
        return state.get(WRITTEN) > state.get(RETURNED);
    }

    private void returns(State state, Steps steps) {
        int put = state.get(WRITTEN);
        State returned = state.with(RETURNED, 0, put).without(COUNTED).without(ANSWERED);
        if (state.get(COUNTED) >= design.scenario().backups) {
            steps.add(returned, "put", put, "returns");
        } else if (!state.is(LIFE, put)) {
            steps.add(returned, "put", put, "returns after the backup timeout");
        }
    }

    private void arrives(State state, int backup, int put, Steps steps) {
        int message = State.of(backup, put - 1);
        boolean takes = state.is(ROLE, backup, Role.BACKUP) || !design.has(Mechanism.OWNER_TAKES_NO_BACKUPS);
        if (!state.is(SENT, message) || !takes) {
            return;
        }
        State taken = state.with(SENT, message, 0).with(COPY, backup, Math.max(state.get(COPY, backup), put + 1));
        boolean counts = isWaiting(state)
                && put == state.get(WRITTEN)
                && !(state.is(ANSWERED, backup) && design.has(Mechanism.EACH_BACKUP_COUNTS_ONCE));
        steps.add(counts ? counted(taken, backup) : taken, name(backup), "takes put", put, "and acknowledges it");
    }

    /** The model does not ask whether the backup is slow, so the owner may excuse any backup at any time. */
    private void excuses(State state, int backup, Steps steps) {
        boolean allowed =
                state.is(USABLE, State.of(backup, Claim.EXCUSED)) || !design.has(Mechanism.EXCUSE_IS_RECORDED_FIRST);
        if (isWaiting(state) && !state.is(ANSWERED, backup) && allowed) {
            steps.add(counted(state, backup), "member A acknowledges in the place of", name(backup));
        }
    }

    private static State counted(State state, int backup) {
        return state.with(ANSWERED, backup, 1).with(COUNTED, 0, state.get(COUNTED) + 1);
    }
}
