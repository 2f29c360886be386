package io.throughline.mapstore.hazelcast.correction.transaction;

import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.internal.nearcache.impl.RemoteCallHook;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.FutureUtil;
import com.hazelcast.map.impl.tx.MapTransactionLogRecord;
import com.hazelcast.map.impl.tx.TxnUnlockOperation;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.SerializableList;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.transaction.TransactionException;
import com.hazelcast.transaction.impl.TransactionLog;
import com.hazelcast.transaction.impl.TransactionLogRecord;
import com.hazelcast.transaction.impl.xa.SerializableXID;
import com.hazelcast.transaction.impl.xa.XAService;
import com.hazelcast.transaction.impl.xa.XATransaction;
import com.hazelcast.transaction.impl.xa.XATransactionDTO;
import com.hazelcast.transaction.impl.xa.operations.ClearRemoteTransactionOperation;
import com.hazelcast.transaction.impl.xa.operations.PutRemoteTransactionOperation;
import io.throughline.mapstore.hazelcast.shared.ReadXaBranch;
import io.throughline.mapstore.internal.KeyOutcomes;
import io.throughline.mapstore.internal.XaErrors.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the XA branches that use the grid's maps, and remembers those that have failed.
 *
 * <p>A branch has one part for each time that it was started or joined. Hazelcast keeps copies of the prepared parts in the branch's
 * partition, where recovery finds them. A failed commit has released its locks, so repeating it could overwrite later writes. Recovery must
 * get the same error instead, until the transaction manager forgets the branch. A commit that has begun and left no outcome is not
 * repeated either, and counts as unknown.
 *
 * <p>So a commit adds <i>notes</i> to the copies: one before it sends a part, and one with its error. A note has the form of a part, so that
 * Hazelcast backs it up, moves it and drops it with the branch. Its text is the key of a record that only unlocks.
 *
 * <p>Thread-safe. All methods block.
 */
final class XaBranches {

    private static final Logger log = LoggerFactory.getLogger(XaBranches.class);

    /** These take the place of a part's owner in the two kinds of note. */
    private static final UUID BEGUN = new UUID(0, 1);

    private static final UUID FAILED = new UUID(0, 2);

    private final NodeEngineImpl engine;
    private final Commits commits;

    XaBranches(NodeEngineImpl engine, Commits commits) {
        this.engine = engine;
        this.commits = commits;
    }

    /** Commits a part for the connection that wrote it. That connection commits the parts in turn, and stops at the first failure. */
    void commit(XATransaction transaction) {
        XATransactionDTO part = new XATransactionDTO(transaction);
        note(part, BEGUN, "");
        Map<TransactionLogRecord, Throwable> failures = commits.send(part.getRecords());
        if (failures.isEmpty()) {
            return;
        }
        KeyOutcomes outcomes = commits.outcomes(part.getRecords(), failures);
        if (!outcomes.hasFailed()) {
            return;
        }
        Branch branch = read(part.getXid());
        boolean earlier = true;
        for (XATransactionDTO other : branch.parts()) {
            if (other.getTxnId().equals(part.getTxnId())) {
                earlier = false;
            } else if (earlier) {
                keysOf(other).forEach(outcomes::stored);
            } else {
                keysOf(other).forEach(outcomes::notStored);
                unlock(other);
            }
        }
        throw remember(part, outcomes);
    }

    /**
     * Commits or rolls back a branch for another connection than the one that wrote it.
     *
     * @return false if that is left to Hazelcast
     */
    boolean finish(SerializableXID xid, boolean commit) {
        Branch branch = read(xid);
        if (commit && branch.copies().isEmpty()) {
            throw new TransactionException("The grid has no prepared XA branch " + xid
                    + ". It was finished earlier, or was lost with its members. Read its keys."
                    + Outcome.XAER_NOTA.sentence());
        }
        XATransactionDTO ours = branch.copies().stream()
                .filter(part -> mapOf(part).isPresent())
                .findFirst()
                .orElse(null);
        if (ours == null) {
            return false;
        }
        Optional<RuntimeException> failure = branch.notes(FAILED).findFirst().map(note -> error(textOf(note)));
        if (commit) {
            if (failure.isPresent()) {
                throw failure.get();
            }
            commitCopies(branch, ours);
        } else if (failure.isEmpty()) {
            branch.parts().forEach(this::unlock);
            if (branch.hasBegun()) {
                failure = Optional.of(
                        error(describe(unsent(branch, "the branch was rolled back after its commit had begun."))));
            }
        }
        invoke(xid, new ClearRemoteTransactionOperation(engine.toData(xid)));
        if (failure.isPresent() && failure.get() instanceof IndeterminateOperationStateException) {
            throw failure.get();
        }
        return true;
    }

    private void commitCopies(Branch branch, XATransactionDTO ours) {
        if (branch.hasBegun()) {
            branch.parts().forEach(this::unlock);
            throw remember(
                    ours, unsent(branch, "an earlier commit of the branch has begun, and may have stored its keys."));
        }
        if (ours.getStartTime() + ours.getTimeoutMilis() < System.currentTimeMillis()) {
            throw remember(ours, unsent(branch, "the branch has timed out and lost its locks. Raise its timeout."));
        }
        note(ours, BEGUN, "");
        List<TransactionLogRecord> records = new ArrayList<>();
        Map<TransactionLogRecord, Throwable> failures = new HashMap<>();
        for (XATransactionDTO part : branch.parts()) {
            records.addAll(part.getRecords());
            failures.putAll(commits.send(part.getRecords()));
        }
        KeyOutcomes outcomes = commits.outcomes(records, failures);
        if (outcomes.hasFailed()) {
            throw remember(ours, outcomes);
        }
    }

    private KeyOutcomes unsent(Branch branch, String reason) {
        KeyOutcomes outcomes = new KeyOutcomes();
        branch.parts().stream()
                .flatMap(this::keysOf)
                .forEach(branch.hasBegun() ? outcomes::unknown : outcomes::notStored);
        outcomes.causedBy(new TransactionException(reason));
        return outcomes;
    }

    private RuntimeException remember(XATransactionDTO part, KeyOutcomes outcomes) {
        String message = describe(outcomes);
        log.warn("The commit of an XA branch has failed. {}", message);
        RuntimeException error = error(message);
        try {
            note(part, FAILED, message);
        } catch (RuntimeException notNoted) {
            error.addSuppressed(notNoted);
        }
        return error;
    }

    private static String describe(KeyOutcomes outcomes) {
        if (outcomes.nothingIsStored()) {
            return outcomes.cause().getMessage() + Outcome.XA_HEURRB.sentence();
        }
        return outcomes.incomplete("the commit").getMessage()
                + (outcomes.isMixed() ? Outcome.XA_HEURMIX : Outcome.XA_HEURHAZ).sentence();
    }

    private static RuntimeException error(String message) {
        return message.endsWith(Outcome.XA_HEURRB.sentence())
                ? new TransactionException(message)
                : new IndeterminateOperationStateException(message);
    }

    /** A lock that cannot be released ends with the branch's timeout. */
    private void unlock(XATransactionDTO part) {
        FutureUtil.waitUntilAllResponded(new TransactionLog(part.getRecords()).rollback(engine));
    }

    private Stream<String> keysOf(XATransactionDTO part) {
        return part.getRecords().stream().flatMap(record -> commits.writtenBy(record).stream());
    }

    private Optional<String> mapOf(XATransactionDTO part) {
        return part.getRecords().stream()
                .flatMap(record -> commits.storedMapOf(record).stream())
                .findFirst();
    }

    private void note(XATransactionDTO part, UUID kind, String text) {
        mapOf(part).ifPresent(map -> {
            Data key = engine.toData(text);
            TransactionLogRecord record = new MapTransactionLogRecord(
                    map,
                    key,
                    engine.getPartitionService().getPartitionId(key),
                    new TxnUnlockOperation(map, key, 0),
                    kind,
                    part.getTxnId(),
                    RemoteCallHook.EMPTY_HOOK);
            invoke(
                    part.getXid(),
                    new PutRemoteTransactionOperation(
                            List.of(record),
                            part.getTxnId(),
                            part.getXid(),
                            kind,
                            part.getTimeoutMilis(),
                            part.getStartTime()));
        });
    }

    private String textOf(XATransactionDTO note) {
        return engine.toObject(
                ((TxnUnlockOperation) note.getRecords().iterator().next().newCommitOperation()).getKey());
    }

    private Branch read(SerializableXID xid) {
        SerializableList copies = (SerializableList) invoke(xid, new ReadXaBranch(xid));
        return new Branch(copies.getCollection().stream()
                .map(engine::<XATransactionDTO>toObject)
                .toList());
    }

    private Object invoke(SerializableXID xid, Operation operation) {
        int partition = engine.getPartitionService().getPartitionId(xid);
        return engine.getOperationService()
                .invokeOnPartition(XAService.SERVICE_NAME, operation, partition)
                .joinInternal();
    }

    /** @param copies the parts in the order in which they were prepared, and the notes */
    private record Branch(List<XATransactionDTO> copies) {

        /** Hazelcast adds a second copy of a part when it synchronizes a replica. */
        List<XATransactionDTO> parts() {
            Map<UUID, XATransactionDTO> parts = new LinkedHashMap<>();
            copies.stream()
                    .filter(copy -> !BEGUN.equals(copy.getOwnerUuid()) && !FAILED.equals(copy.getOwnerUuid()))
                    .forEach(part -> parts.putIfAbsent(part.getTxnId(), part));
            return List.copyOf(parts.values());
        }

        Stream<XATransactionDTO> notes(UUID kind) {
            return copies.stream().filter(copy -> kind.equals(copy.getOwnerUuid()));
        }

        boolean hasBegun() {
            return notes(BEGUN).findAny().isPresent();
        }
    }
}
