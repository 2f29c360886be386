package io.throughline.torture.model.excuses;

import static io.throughline.torture.model.excuses.Design.name;
import static io.throughline.torture.model.excuses.Variable.ASKING;
import static io.throughline.torture.model.excuses.Variable.GRANTED_BY;
import static io.throughline.torture.model.excuses.Variable.ROW;
import static io.throughline.torture.model.excuses.Variable.ROW_LASTS;
import static io.throughline.torture.model.excuses.Variable.UNCONFIRMED;
import static io.throughline.torture.model.excuses.Variable.USABLE;
import static io.throughline.torture.model.excuses.Variable.WILL_LAST;

/** How the owner claims an excuse for a backup, and how a promoted backup claims trust. Each question and each answer may be late. */
record ClaimRules(Design design) {

    /** For how many ticks a member acts on a claim. */
    private static final int USE = 1;

    void add(State state, int backup, Claim claim, Steps steps) {
        int index = State.of(backup, claim);
        if (!state.is(ASKING, index)) {
            steps.add(
                    state.with(ASKING, index, 1).with(WILL_LAST, index, USE),
                    claim == Claim.EXCUSED ? "member A" : name(backup),
                    "asks for",
                    claim.words,
                    "for",
                    name(backup));
            return;
        }
        for (int shard = 0; shard < design.scenario().shards; shard++) {
            grants(state, backup, claim, shard, steps);
        }
        steps.add(ended(state, index), "the request for", claim.words, "fails");
        int granted = Integer.bitCount(state.get(GRANTED_BY, index));
        if (granted >= (design.has(Mechanism.EVERY_SHARD_GRANTS_A_CLAIM) ? design.scenario().shards : 1)) {
            Mechanism early = claim == Claim.EXCUSED
                    ? Mechanism.EXCUSE_COUNTS_FROM_ITS_SENDING
                    : Mechanism.TRUST_COUNTS_FROM_ITS_SENDING;
            int usable = design.has(early) ? state.get(WILL_LAST, index) : USE;
            steps.add(
                    ended(state, index).with(USABLE, index, usable),
                    "the answer arrives:",
                    name(backup),
                    "has",
                    claim.words);
        }
    }

    static State ended(State state, int index) {
        return state.with(ASKING, index, 0).with(GRANTED_BY, index, 0).with(WILL_LAST, index, 0);
    }

    private void grants(State state, int backup, Claim claim, int shard, Steps steps) {
        int index = State.of(backup, claim);
        int row = State.of(backup, shard);
        boolean opposed = state.is(ROW_LASTS, row) && !state.is(ROW, row, claim);
        if (opposed && (claim == Claim.TRUSTED || design.has(Mechanism.TRUST_BARS_AN_EXCUSE))) {
            return;
        }
        Mechanism outlasts =
                claim == Claim.EXCUSED ? Mechanism.EXCUSE_OUTLASTS_THE_COPIES : Mechanism.TRUST_OUTLASTS_THE_COPIES;
        steps.add(
                state.with(ROW, row, claim)
                        .with(ROW_LASTS, row, design.has(outlasts) ? USE + Design.TTL : USE)
                        .with(UNCONFIRMED, row, design.has(Mechanism.CLAIMS_ARE_DURABLE) ? 0 : 1)
                        .with(GRANTED_BY, index, state.get(GRANTED_BY, index) | 1 << shard),
                "shard",
                shard + 1,
                "records",
                claim.words,
                "for",
                name(backup));
    }

    void failsOver(State state, int backup, Steps steps) {
        for (int shard = 0; shard < design.scenario().shards; shard++) {
            int row = State.of(backup, shard);
            if (state.is(UNCONFIRMED, row)) {
                steps.add(
                        state.with(ROW_LASTS, row, 0).with(UNCONFIRMED, row, 0),
                        "shard",
                        shard + 1,
                        "fails over, and loses its record");
            }
        }
    }
}
