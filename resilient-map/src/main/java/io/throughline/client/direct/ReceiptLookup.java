package io.throughline.client.direct;

import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.statement.Receipts;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the {@link Receipts} about attempts that their rows may have forgotten. The rows must be sealed, on the given shard. */
record ReceiptLookup(DirectShard shard, List<PendingWrite> writes) {

    private static final Logger log = LoggerFactory.getLogger(ReceiptLookup.class);

    /** Returns the ids of the attempts that were accepted, or nothing if a shard cannot tell. */
    Optional<Set<Long>> taken(ShardConnection connection) {
        Set<Long> taken = new HashSet<>();
        // Receipts stay behind when a row moves.
        List<DirectShard> former = writes.stream()
                .map(PendingWrite::firstShard)
                .filter(first -> !first.equals(shard))
                .distinct()
                .toList();
        try {
            boolean complete = addTaken(shard, connection, taken);
            for (DirectShard other : former) {
                try (ShardConnection toOther = other.connect()) {
                    complete &= addTaken(other, toOther, taken);
                }
            }
            return complete ? Optional.of(taken) : Optional.empty();
        } catch (SQLException failure) {
            log.debug("The receipts for a write on {} could not be read", shard.name(), failure);
            return Optional.empty();
        }
    }

    private boolean addTaken(DirectShard asked, ShardConnection connection, Set<Long> taken) throws SQLException {
        long firstSent = writes.stream()
                .mapToLong(write -> write.copies().firstSent())
                .min()
                .orElseThrow();
        try {
            Optional<Set<Long>> found = Receipts.taken(
                    connection.jdbc(),
                    writes.stream().map(write -> write.write().id()).toList(),
                    Verdict.forgottenFrom(firstSent + asked.clock().aheadOf(shard.clock())));
            found.ifPresent(taken::addAll);
            return found.isPresent();
        } catch (SQLException failure) {
            connection.endFailedRead(failure);
            throw failure;
        }
    }
}
