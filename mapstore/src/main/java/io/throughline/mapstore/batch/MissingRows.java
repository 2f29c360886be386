package io.throughline.mapstore.batch;

import io.throughline.mapstore.internal.Lists;
import io.throughline.mapstore.shard.MissingPartitions;
import io.throughline.mapstore.table.PartitionChecks;
import io.throughline.mapstore.writer.ShardWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Refuses a member's loads and writes of {@link MissingPartitions}, as the shard does for everybody else. Stateless. */
final class MissingRows {

    private MissingRows() {}

    /** Returns the other operations. The shard is asked again before a refusal, so a reopening takes effect at once. */
    static <P extends Pending> List<P> refuse(List<P> batch, ShardWriter authorized, Connection connection)
            throws SQLException {
        MissingPartitions known = authorized.missing();
        if (known.isEmpty() || batch.stream().noneMatch(pending -> isIn(known, pending))) {
            return batch;
        }
        MissingPartitions missing = authorized.readMissing(connection);
        for (P pending : batch) {
            if (isIn(missing, pending)) {
                pending.fail(BatchFailures.refusedByDatabase(pending, missing.refusal(pending.partition())));
            }
        }
        return Lists.filter(batch, pending -> !isIn(missing, pending));
    }

    private static boolean isIn(MissingPartitions missing, Pending pending) {
        return missing.contains(pending.partition())
                && PartitionChecks.applyTo(pending.address().table());
    }
}
