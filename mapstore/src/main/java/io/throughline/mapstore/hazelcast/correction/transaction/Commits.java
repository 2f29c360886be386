package io.throughline.mapstore.hazelcast.correction.transaction;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.internal.nearcache.impl.RemoteCallHook;
import com.hazelcast.internal.services.TransactionalService;
import com.hazelcast.internal.util.ExceptionUtil;
import com.hazelcast.internal.util.FutureUtil;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.KeyBasedMapOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.tx.MapTransactionLogRecord;
import com.hazelcast.map.impl.tx.MapTxnOperation;
import com.hazelcast.map.impl.tx.TxnUnlockOperation;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.NamedOperation;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.transaction.TransactionException;
import com.hazelcast.transaction.TransactionalObject;
import com.hazelcast.transaction.impl.Transaction;
import com.hazelcast.transaction.impl.TransactionLog;
import com.hazelcast.transaction.impl.TransactionLogRecord;
import com.hazelcast.transaction.impl.xa.XATransaction;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.correction.record.TransactionRows;
import io.throughline.mapstore.hazelcast.hook.CallHooks;
import io.throughline.mapstore.hazelcast.hook.Hooks;
import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.mapstore.internal.KeyOutcomes;
import io.throughline.mapstore.internal.XaErrors;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.RowOperation;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Makes a failed commit report what became of each key.
 *
 * <p>A commit sends one operation for each key. Hazelcast 5.7.0 throws the first error that it meets as that of the whole commit, and in XA
 * it only logs the errors. So a transaction gets a log of ours as soon as it uses one of the grid's maps. Thread-safe.
 */
public final class Commits {

    private final NodeEngineImpl engine;
    private final GridConfig config;

    private Commits(NodeEngineImpl engine, GridConfig config) {
        this.engine = engine;
        this.config = config;
    }

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    public static void putInto(Hooks hooks, NodeEngineImpl engine, GridConfig config)
            throws ReflectiveOperationException {
        CallHooks.link();
        Commits commits = new Commits(engine, config);
        XaBranches branches = new XaBranches(engine, commits);
        UnwrappedBranches unwrapped = new UnwrappedBranches();
        XaCalls.putInto(hooks, engine, branches, unwrapped);
        hooks.maps().wrapTransactions(earlier -> new TransactionalService() {
            @Override
            @SuppressWarnings("TypeParameterUnusedInFormals") // as Hazelcast declares it
            public <T extends TransactionalObject> T createTransactionalObject(String map, Transaction transaction) {
                if (config.storedMaps().test(map)) {
                    Consumer<Collection<TransactionLogRecord>> commit = transaction instanceof XATransaction part
                            ? records -> branches.commit(part)
                            : commits::commit;
                    Consumer<Collection<TransactionLogRecord>> prepare =
                            transaction instanceof XATransaction ? commits::prepareBranch : records -> {};
                    Function<TransactionLogRecord, Optional<String>> forbiddenMap =
                            unwrapped.include(transaction) ? commits::storedMapOf : _ -> Optional.empty();
                    CallHooks.wrapLog(
                            transaction,
                            log -> log instanceof Log
                                    ? log
                                    : new Log(
                                            transaction,
                                            log,
                                            prepare,
                                            commit,
                                            commits.replicated(transaction),
                                            forbiddenMap));
                }
                return earlier.createTransactionalObject(map, transaction);
            }

            @Override
            public void rollbackTransaction(UUID transaction) {
                earlier.rollbackTransaction(transaction);
            }
        });
    }

    /**
     * Chooses the records that other members get at the prepare. Hazelcast commits them again when the transaction's caller leaves, unless
     * their first commit has purged them ({@code TransactionManagerServiceImpl.finalizeTransactionsOf}). That finishes the commit of an
     * embedded member that has died. A client's copies outlive only a commit whose member has died, and its failure may be minutes old by
     * the time that the client disconnects.
     */
    private Predicate<TransactionLogRecord> replicated(Transaction transaction) {
        return transaction.isOriginatedFromClient() && !(transaction instanceof XATransaction)
                ? record -> storedMapOf(record).isEmpty()
                : record -> true;
    }

    /** Rolls a transaction back if it would write although a row that it has read has changed. */
    private void checkRows(Collection<TransactionLogRecord> records) {
        try {
            if (!records.stream().allMatch(record -> record.newCommitOperation() instanceof TxnUnlockOperation)) {
                TransactionRows.check(
                        records,
                        engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext());
            }
        } catch (HazelcastException refusal) {
            FutureUtil.waitUntilAllResponded(new TransactionLog(records).rollback(engine));
            throw refusal;
        }
    }

    /** A branch votes against its commit, so that the transaction's other resources roll back too. */
    private void prepareBranch(Collection<TransactionLogRecord> records) {
        try {
            checkRows(records);
        } catch (HazelcastException refusal) {
            throw new TransactionException(refusal.getMessage() + XaErrors.Outcome.XA_RBROLLBACK.sentence());
        }
    }

    private void commit(Collection<TransactionLogRecord> records) {
        checkRows(records);
        Map<TransactionLogRecord, Throwable> failures = send(records);
        if (failures.isEmpty()) {
            return;
        }
        KeyOutcomes outcomes = outcomes(records, failures);
        if (!outcomes.hasFailed()) {
            // Only keys that were read have failed, by losing their locks.
            outcomes.causedBy(failures.values().iterator().next());
        }
        Throwable cause = outcomes.cause();
        if (outcomes.causeSaysAll()) {
            throw ExceptionUtil.rethrow(cause);
        }
        String message = outcomes.incomplete("the commit").getMessage();
        throw cause instanceof TransactionException
                ? new TransactionException(message, cause)
                : new IndeterminateOperationStateException(message);
    }

    /** Commits the records side by side, waits for all of them, and returns those that have failed. */
    Map<TransactionLogRecord, Throwable> send(Collection<TransactionLogRecord> records) {
        Map<TransactionLogRecord, Future<Object>> sent = new LinkedHashMap<>();
        records.forEach(record -> sent.put(
                record, new TransactionLog(List.of(record)).commit(engine).get(0)));
        Map<TransactionLogRecord, Throwable> failures = new LinkedHashMap<>();
        sent.forEach((record, answer) -> {
            try {
                FutureUtil.getValue(answer);
            } catch (RuntimeException failure) {
                failures.put(record, failure);
            }
        });
        // A commit that a migration or a lost owner has cut short may have left its lock at the next owner.
        List<TransactionLogRecord> cutShort = failures.entrySet().stream()
                .filter(failure -> CodedMessage.of(failure.getValue())
                        .filter(coded -> coded.code().equals(ErrorCode.PARTITION_MOVED.name()))
                        .isPresent())
                .map(Map.Entry::getKey)
                .toList();
        FutureUtil.waitUntilAllResponded(new TransactionLog(cutShort).rollback(engine));
        return failures;
    }

    KeyOutcomes outcomes(Collection<TransactionLogRecord> records, Map<TransactionLogRecord, Throwable> failures) {
        KeyOutcomes outcomes = new KeyOutcomes();
        for (TransactionLogRecord record : records) {
            Throwable failure = failures.get(record);
            writtenBy(record).ifPresent(failure == null ? outcomes::stored : key -> outcomes.failed(key, failure));
        }
        return outcomes;
    }

    /** Returns the name of the record's map, if that is one of the grid's. */
    Optional<String> storedMapOf(TransactionLogRecord record) {
        return record.newCommitOperation() instanceof MapOperation operation
                ? Optional.of(operation.getName()).filter(config.storedMaps())
                : Optional.empty();
    }

    /** Names what a record writes, for a message. A key that was only locked has no name. */
    Optional<String> writtenBy(TransactionLogRecord record) {
        Operation operation = record.newCommitOperation();
        if (operation instanceof TxnUnlockOperation) {
            return Optional.empty();
        }
        if (operation instanceof KeyBasedMapOperation write) {
            return Optional.of(RowOperation.shown(print(write)) + " in map '" + write.getName() + "'");
        }
        return Optional.of(
                operation instanceof NamedOperation named
                        ? "a change of '" + named.getName() + "'"
                        : "a change in " + operation.getServiceName());
    }

    private String print(KeyBasedMapOperation write) {
        Optional<KeyType> type = config.map(write.getName()).map(map -> KeyType.of(map.keyFormat()));
        if (type.isPresent() && type.get().isSerialized()) {
            return type.get().print(Serialization.fromHazelcast(write.getKey()));
        }
        try {
            return String.valueOf(engine.<Object>toObject(write.getKey()));
        } catch (RuntimeException | LinkageError unreadable) {
            return "(unreadable)";
        }
    }

    /** Its commit throws or has ended when it returns, so it leaves Hazelcast no answers to judge. */
    private static final class Log extends TransactionLog {

        private final Transaction transaction;
        private final Consumer<Collection<TransactionLogRecord>> prepare;
        private final Consumer<Collection<TransactionLogRecord>> commit;
        private final Predicate<TransactionLogRecord> replicated;
        private final Function<TransactionLogRecord, Optional<String>> forbiddenMap;

        /** @param forbiddenMap names a record's map if the transaction may not write to it */
        Log(
                Transaction transaction,
                TransactionLog hazelcasts,
                Consumer<Collection<TransactionLogRecord>> prepare,
                Consumer<Collection<TransactionLogRecord>> commit,
                Predicate<TransactionLogRecord> replicated,
                Function<TransactionLogRecord, Optional<String>> forbiddenMap) {
            // Hazelcast's constructor calls add.
            this.transaction = transaction;
            this.prepare = prepare;
            this.commit = commit;
            this.replicated = replicated;
            this.forbiddenMap = forbiddenMap;
            super(hazelcasts.getRecords());
        }

        /** A refused write has locked its key already, so a record that only unlocks takes its place. */
        @Override
        public void add(TransactionLogRecord record) {
            String map = forbiddenMap.apply(record).orElse(null);
            if (map == null
                    || !(record.newCommitOperation() instanceof KeyBasedMapOperation write)
                    || write instanceof TxnUnlockOperation) {
                super.add(record);
                return;
            }
            super.add(new MapTransactionLogRecord(
                    map,
                    write.getKey(),
                    write.getPartitionId(),
                    new TxnUnlockOperation(map, write.getKey(), ((MapTxnOperation) write).getVersion()),
                    transaction.getOwnerUuid(),
                    transaction.getTxnId(),
                    RemoteCallHook.EMPTY_HOOK));
            throw UnwrappedBranches.refusal(map);
        }

        /** Hazelcast asks for these only to copy them to other members. */
        @Override
        public Collection<TransactionLogRecord> getRecords() {
            return super.getRecords().stream().filter(replicated).toList();
        }

        @Override
        public List<Future<Object>> prepare(NodeEngine engine) {
            prepare.accept(super.getRecords());
            return super.prepare(engine);
        }

        @Override
        public List<Future<Object>> commit(NodeEngine engine) {
            commit.accept(super.getRecords());
            return List.of();
        }
    }
}
