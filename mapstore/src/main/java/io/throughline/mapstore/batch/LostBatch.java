package io.throughline.mapstore.batch;

import io.throughline.mapstore.internal.Lists;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.statement.CommittedBatches;
import io.throughline.mapstore.statement.LostReply;
import io.throughline.mapstore.statement.WriteStatement;
import io.throughline.mapstore.statement.WriterStamp;
import io.throughline.mapstore.writer.MigrationRetries;
import io.throughline.mapstore.writer.ShardWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * A batch whose answer was lost, and the way to find out what has become of it.
 *
 * <p><b>Invariant.</b> A write is sent again only if its last try has not applied and never will. A second copy would undo what a resilient
 * client or SQL has written since the first.
 *
 * <p><b>Why it holds.</b> The member first raises its epoch, which waits for the batch or stops it. From then on, the shard's
 * {@link CommittedBatches} have the batch's number or never get it. A durable commit on the same connection then proves that no failover
 * can change that answer. Until then, the writes stay {@linkplain Pending#mayBeStored in doubt}, and are neither sent nor passed on to
 * another shard.
 *
 * @param all its writes, which may come back to their lane in several groups
 */
record LostBatch(
        List<PendingWrite> all, WriteStatement statement, WriterStamp stamp, long number, SQLException failure) {

    boolean isSettled() {
        return all.stream().noneMatch(write -> write.wanted() && equals(write.lostIn()));
    }

    /**
     * Ends each of these writes of the batch, or frees it for another try.
     *
     * @throws SQLException if the shard cannot tell yet
     */
    void settle(
            Connection connection,
            List<PendingWrite> writes,
            ShardWriter writer,
            CommitGuard guard,
            MigrationRetries migrationRetries)
            throws SQLException {
        writer.authorize(connection);
        CommittedBatches.Entry entry = CommittedBatches.find(connection, stamp, number);
        if (!entry.isFinal() || writer.batchNumbers().isForgotten(number)) {
            writes.forEach(write -> write.fail(BatchFailures.answerLost(write, failure)));
            return;
        }
        String doubt = new ConfirmingCommit(guard.durability())
                .commit(connection, stamp.member())
                .orElse(null);
        if (doubt != null && guard.enforced()) {
            writes.forEach(write -> write.fail(BatchFailures.notConfirmed(write, doubt)));
            return;
        }
        if (entry.leftAlone().isEmpty()) {
            writes.forEach(PendingWrite::provedNotStored);
            return;
        }
        LostReply reply = LostReply.of(
                connection, guard, statement, entry.leftAlone().get(), Lists.map(writes, PendingWrite::row));
        for (PendingWrite write : writes) {
            if (reply.absent().contains(write.address())) {
                write.foundNoEntry();
            }
            if (reply.leftAlone().contains(write.address())) {
                write.provedNotStored();
            } else if (reply.unclear().contains(write.address())) {
                write.fail(BatchFailures.answerLost(write, failure));
            } else {
                migrationRetries.stored(write.partition());
                write.storedAs(reply.userRows().documentOf(write.address()));
                write.succeed();
            }
        }
    }
}
