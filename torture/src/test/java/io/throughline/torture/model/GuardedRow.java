package io.throughline.torture.model;

import io.throughline.mapstore.attempt.AttemptOutcome;
import java.util.List;
import java.util.Set;

/**
 * A row under {@link RowRules}, for the models in other packages. It remembers only one operation, so that a single write makes it forget.
 *
 * @param attempts the id of that operation, and when the row took it
 */
public record GuardedRow(boolean exists, long notBefore, List<Long> attempts) {

    public static final GuardedRow NONE = new GuardedRow(false, 0, List.of());
    public static final long MAX_CLOCK_SKEW = 60_000;

    private static final RowRules RULES = new RowRules(1, MAX_CLOCK_SKEW, Set.of());

    /** @param applied whether the row has taken this very copy */
    public record Result(GuardedRow row, boolean applied) {}

    public Result attempt(long id, long deadline, long now) {
        RowRules.Attempted attempted = RULES.attempt(row(), id, deadline, now);
        return new Result(of(attempted.row()), attempted.outcome() == AttemptOutcome.APPLIED);
    }

    public Result put(long id, long deadline, boolean seal, long forgottenFrom, long now) {
        RowRules.Written written = RULES.direct(row(), false, id, deadline, seal, forgottenFrom, now);
        return new Result(of(written.row()), written.applied());
    }

    /** Returns what a real row, which remembers four operations, would show. */
    public List<Long> asIfFour() {
        return RULES.asIfFour(attempts);
    }

    private Row row() {
        return new Row(exists, exists, notBefore, attempts);
    }

    private static GuardedRow of(Row row) {
        return new GuardedRow(row.exists(), row.notBefore(), row.attempts());
    }
}
