package io.throughline.mapstore.statement;

import io.throughline.mapstore.attempt.AttemptOutcome;
import io.throughline.mapstore.attempt.TimelyDeadlines;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import java.util.Map;
import java.util.Set;

/**
 * What a batch brings back, also where it wrote nothing.
 *
 * @param writer the writer's row, locked while the batch ran
 * @param applied whether the rows are written and committed, at least on the primary
 * @param obstacle why the rows would not be durable
 * @param durable whether the commit is as durable as promised. It is not if its wait for the standbys was cancelled, which PostgreSQL
 *     reports as a success with a warning
 * @param notApplied the attempts of the batch that their rows did not take
 * @param timely the deadlines that each row accepted, if its attempt overwrites others
 * @param changed the conditional writes whose rows were not as expected
 * @param absent the deletes that {@linkplain RowWrite#looksForEntry looked for an entry}, and found none
 * @param altered the writes that a trigger or a rule has skipped or changed
 * @param expired the column of the last value of each expired entry that the batch has removed or overwritten
 * @param userRows the rows that are in users' tables
 */
public record BatchReply(
        WriterRow writer,
        boolean applied,
        Obstacle obstacle,
        boolean durable,
        Map<RowAddress, AttemptOutcome> notApplied,
        Map<RowAddress, TimelyDeadlines> timely,
        Set<RowAddress> changed,
        Set<RowAddress> absent,
        Set<RowAddress> altered,
        Map<RowAddress, Object> expired,
        UserRows userRows) {

    public AttemptOutcome outcomeOf(RowWrite row) {
        return notApplied.getOrDefault(row.address(), AttemptOutcome.APPLIED);
    }
}
