package io.throughline.mapstore.statement;

import io.throughline.mapstore.attempt.AttemptOutcome;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.writer.WriterRow;
import java.util.Map;

/**
 * What a batch brings back, also where it wrote nothing.
 *
 * @param writer the writer's row, locked while the batch ran
 * @param applied whether the rows are written and committed, at least on the primary
 * @param replicated whether it was in force after the commit. Seen from inside the batch it is not enough: whoever
 *     empties {@code synchronous_standby_names} releases the commits that wait, as successes
 * @param warned whether the commit's wait for the standbys was cancelled, which PostgreSQL reports as a success with a
 *     warning
 * @param notApplied the attempts of the batch that their rows did not take
 */
public record BatchReply(
        WriterRow writer,
        boolean applied,
        boolean replicated,
        boolean warned,
        Map<RowOperation, AttemptOutcome> notApplied) {

    public boolean onQuorum() {
        return replicated && !warned;
    }

    public AttemptOutcome outcomeOf(RowWrite row) {
        return notApplied.getOrDefault(row.operation(), AttemptOutcome.APPLIED);
    }
}
