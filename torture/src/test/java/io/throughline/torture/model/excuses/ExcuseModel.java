package io.throughline.torture.model.excuses;

import static io.throughline.torture.model.excuses.Design.name;
import static io.throughline.torture.model.excuses.Variable.COPY;
import static io.throughline.torture.model.excuses.Variable.HANDED_OVER;
import static io.throughline.torture.model.excuses.Variable.LIFE;
import static io.throughline.torture.model.excuses.Variable.RETURNED;
import static io.throughline.torture.model.excuses.Variable.ROLE;
import static io.throughline.torture.model.excuses.Variable.ROW;
import static io.throughline.torture.model.excuses.Variable.ROW_LASTS;
import static io.throughline.torture.model.excuses.Variable.USABLE;
import static io.throughline.torture.model.excuses.Variable.WILL_LAST;
import static io.throughline.torture.model.excuses.Variable.WRITTEN;

import io.throughline.torture.model.Model;
import io.throughline.torture.model.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** One key, whose owner may excuse its backups and be replaced by them. */
final class ExcuseModel implements Model<State> {

    private final Design design;
    private final Property property;
    private final PutRules puts;
    private final ClaimRules claims;

    ExcuseModel(Design design, Property property) {
        this.design = design;
        this.property = property;
        this.puts = new PutRules(design);
        this.claims = new ClaimRules(design);
    }

    @Override
    public State begin() {
        State state = State.ZERO.with(LIFE, 0, Design.TTL);
        for (int backup = 0; backup < design.scenario().backups; backup++) {
            state = state.with(COPY, backup, 1);
        }
        return state;
    }

    @Override
    public List<Move<State>> next(State state) {
        return steps(state, false);
    }

    @Override
    public List<Move<State>> told(State state) {
        return steps(state, true);
    }

    private List<Move<State>> steps(State state, boolean told) {
        Steps steps = new Steps(told, new ArrayList<>());
        puts.add(state, steps);
        for (int backup = 0; backup < design.scenario().backups; backup++) {
            boolean excusable = design.backupsUnderstand() || !design.has(Mechanism.EARLIER_RELEASES_ARE_NOT_EXCUSED);
            if (excusable) {
                claims.add(state, backup, Claim.EXCUSED, steps);
            }
            claims.failsOver(state, backup, steps);
            if (state.is(ROLE, backup, Role.BACKUP)) {
                takesOver(state, backup, steps);
                if (design.scenario().backups == 1 && design.backupsUnderstand()) {
                    // It may have been promoted for another partition, and one claim serves for all.
                    claims.add(state, backup, Claim.TRUSTED, steps);
                }
            } else if (state.is(ROLE, backup, Role.PROMOTED)) {
                beginsToServe(state, backup, steps);
            }
        }
        steps.add(later(state), "a tick passes");
        return steps.list();
    }

    /** It forgets the kind of each claim that has ended, so that fewer states differ. */
    private static State later(State state) {
        State later = state.countedDown(LIFE, ROW_LASTS, WILL_LAST, USABLE);
        for (int row = 0; row < State.SLOTS; row++) {
            later = later.is(ROW_LASTS, row) ? later : later.with(ROW, row, 0);
        }
        return later;
    }

    /** A removed member A does not know of that, and goes on. One that takes no further step stands for a killed one. */
    private void takesOver(State state, int backup, Steps steps) {
        int other = 1 - backup;
        boolean fromA = state.is(ROLE, other, Role.BACKUP);
        State vacant = fromA ? state : decided(state, other, Role.LOST).with(COPY, other, 0);
        steps.add(
                vacant.with(ROLE, backup, Role.PROMOTED),
                fromA ? "member A" : name(other),
                "is removed, and",
                name(backup),
                "is promoted");
        if (fromA || state.is(ROLE, other, Role.OWNER)) {
            int given = fromA ? state.get(WRITTEN) + 1 : state.get(COPY, other);
            int copy = design.has(Mechanism.HAND_OVER_REPLACES_THE_COPY) ? given : state.get(COPY, backup);
            steps.add(
                    vacant.with(ROLE, backup, Role.OWNER)
                            .with(COPY, backup, copy)
                            .with(HANDED_OVER, 0, fromA ? 1 : state.get(HANDED_OVER)),
                    fromA ? "member A" : name(other),
                    "hands the partition over to",
                    name(backup));
        }
    }

    private void beginsToServe(State state, int backup, Steps steps) {
        State keeps = decided(state, backup, Role.OWNER);
        if (!design.backupsUnderstand()) {
            steps.add(keeps, name(backup), "serves its copy, as its release always does");
            return;
        }
        claims.add(state, backup, Claim.TRUSTED, steps);
        steps.add(keeps.with(COPY, backup, 0), name(backup), "drops its copy, and serves");
        int row = State.of(backup, 0);
        if (state.is(USABLE, State.of(backup, Claim.TRUSTED))) {
            steps.add(keeps, name(backup), "is trusted, and serves its copy");
        } else if (!design.has(Mechanism.BACKUP_DROPS_WITHOUT_AN_ANSWER)) {
            steps.add(keeps, name(backup), "gets no answer, and serves its copy");
        } else if (!design.has(Mechanism.EXCUSED_BACKUP_DROPS_ITS_COPIES)
                && state.is(ROW_LASTS, row)
                && state.is(ROW, row, Claim.EXCUSED)) {
            steps.add(keeps, name(backup), "finds that it was excused, and serves its copy");
        }
    }

    private static State decided(State state, int backup, Role role) {
        int trust = State.of(backup, Claim.TRUSTED);
        return ClaimRules.ended(state, trust).with(USABLE, trust, 0).with(ROLE, backup, role);
    }

    @Override
    public List<Property> broken(State state) {
        return IntStream.range(0, design.scenario().backups).anyMatch(backup -> breaks(state, backup))
                ? List.of(property)
                : List.of();
    }

    /** A miss loads the row after the fence, which the first model covers. So only a copy can be old. */
    private boolean breaks(State state, int backup) {
        int value = state.get(COPY, backup) - 1;
        boolean holds = value >= 0 && state.is(LIFE, value);
        boolean old = value < state.get(RETURNED);
        boolean serves = state.is(ROLE, backup, Role.OWNER);
        return holds
                && switch (property) {
                    case EVERY_BACKUP_AWAITED -> old;
                    case NO_COPY_KEPT -> serves && !state.is(HANDED_OVER, 0);
                    default -> serves && old;
                };
    }
}
