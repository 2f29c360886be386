package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.OperationTimeoutException;
import com.hazelcast.core.ReadOnly;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.ExceptionUtil;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.impl.KeyValueConsumingEntryProcessor;
import com.hazelcast.map.impl.MapEntries;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.ClearOperationFactory;
import com.hazelcast.map.impl.operation.MultipleEntryWithPredicateOperation;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import com.hazelcast.query.impl.QueryableEntry;
import com.hazelcast.spi.exception.RetryableException;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.operationservice.BinaryOperationFactory;
import com.hazelcast.spi.impl.operationservice.OperationFactory;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionException;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.config.WholeMapCalls;
import io.throughline.mapstore.feature.wholemap.StoredRows.Page;
import io.throughline.mapstore.feature.wholemap.StoredRows.Search;
import io.throughline.mapstore.hazelcast.shared.ClearKeys;
import io.throughline.mapstore.hazelcast.shared.EvictAllOperations;
import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.mapstore.internal.KeyOutcomes;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.UnusableKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one call that writes to a whole map. It reads the matching keys page by page, and sends each page's keys to their owners as
 * {@code executeOnKeys} does. An owner applies the predicate again, to the value that the key has by then.
 */
@SuppressWarnings("rawtypes") // Hazelcast's query classes use raw types.
final class StoredWrites {

    /**
     * With 271 partitions on two shards, an operation then has about 60 keys. Its steps and backups cost as much as those do, and its
     * partition's other calls wait for it.
     */
    private static final int KEYS_PER_PAGE = 8_000;

    private final StoredRows rows;
    private final AnswerBudget budget;
    private final NodeEngine engine;
    private final String map;
    private final @Nullable UUID caller;
    private final UnusableKeys unusable;
    private final AtomicBoolean begun = new AtomicBoolean();
    private final AtomicBoolean failed = new AtomicBoolean();

    /** @param caller the client that has made the call, or null for this member */
    StoredWrites(StoredRows rows, AnswerBudget budget, @Nullable UUID caller) {
        this.rows = rows;
        this.budget = budget;
        this.engine = rows.context().getNodeEngine();
        this.map = rows.table().map();
        this.caller = caller;
        this.unusable = new UnusableKeys(rows.table());
    }

    /** Returns the processor's results that are not null. */
    List<Map.Entry<Data, Data>> execute(EntryProcessor processor, Search asked) {
        // Hazelcast fails a ReadOnly processor that changes an entry. The other one serves forEach, and hands its
        // function no entry.
        if (!(processor instanceof ReadOnly || processor instanceof KeyValueConsumingEntryProcessor)) {
            requireConsent();
        }
        Search search = new Search(rows.listed(asked.predicate()), asked.partitions(), asked.wantsValues());
        List<Map.Entry<Data, Data>> results = Collections.synchronizedList(new ArrayList<>());
        try (AnswerBudget.Claim claim = budget.open(map)) {
            onAllShards(processor, search, answers -> {
                for (Map.Entry<Data, Data> answer : answers.entries()) {
                    claim.take(AnswerBudget.bytesOf(answer.getKey(), answer.getValue()));
                    results.add(answer);
                }
            });
        }
        failIfRowsWereLeftOut();
        return results;
    }

    /** Runs a processor without results on the group that a partition {@linkplain StoredRows#groupLedBy stands for}. */
    void executeFor(int partition, EntryProcessor processor) {
        requireConsent();
        Set<Integer> group = rows.groupLedBy(partition);
        if (!group.isEmpty()) {
            begun.set(true); // The client has sent the same call for the other groups.
            explain(() -> onGroup(group, processor, Search.ofAll(false), answers -> {}));
            failIfRowsWereLeftOut();
        }
    }

    /** Returns the number of entries. Hazelcast's own clear comes last. It removes what is only in memory, and empties Near Caches and query caches. */
    long clear() {
        return deleteUnlocked(new ClearOperationFactory(map), EntryEventType.CLEAR_ALL);
    }

    /** On a plain map, this differs from {@link #clear} only in its event. */
    long evictAll() {
        return deleteUnlocked(
                new BinaryOperationFactory(new EvictAllOperations.Entries(map), engine), EntryEventType.EVICT_ALL);
    }

    /** Deletes every row without an event, before Hazelcast destroys a plain map. */
    void deleteAll() {
        onAllShards(new ClearKeys.LockedToo(), Search.ofAll(false), answers -> {});
    }

    private void requireConsent() {
        rows.checkInterceptors(); // The owners' refusals would leave the caller in doubt whether something was changed.
        if (rows.table().config().wholeMapCalls() == WholeMapCalls.UNSTATED) {
            throw new RefusedException(
                    ErrorCode.WHOLE_MAP_REFUSED,
                    "map '" + map
                            + "' takes no call that could delete or change all of its rows, such as clear, removeAll, replaceAll and"
                            + " executeOnEntries, because throughline.yaml lacks whole-map-calls. Nothing was changed. To let such calls"
                            + " work on the rows, add the line 'whole-map-calls: stored', and restart the members one by one.",
                    null);
        }
    }

    private long deleteUnlocked(OperationFactory ending, EntryEventType event) {
        requireConsent();
        AtomicLong cleared = new AtomicLong();
        try {
            onAllShards(new ClearKeys(), Search.ofAll(false), answers -> cleared.addAndGet(answers.size()));
            explain(() -> engine.getOperationService()
                    .invokeOnAllPartitionsAsync(MapService.SERVICE_NAME, ending)
                    .join()
                    .values()
                    .forEach(count -> cleared.addAndGet((Integer) count)));
        } finally {
            if (cleared.get() > 0) {
                int count = (int) Math.min(cleared.get(), Integer.MAX_VALUE);
                rows.context().getMapEventPublisher().publishMapEvent(engine.getThisAddress(), map, event, count);
            }
        }
        failIfRowsWereLeftOut();
        return cleared.get();
    }

    /** This comes last, so that one such row does not keep the call from all rows after it. */
    private void failIfRowsWereLeftOut() {
        unusable.report().ifPresent(leftOut -> {
            throw new UnknownOutcomeException(
                    ErrorCode.CALL_INCOMPLETE,
                    "a call that writes to all of map '" + map + "' has left out " + leftOut
                            + " The call is complete for all other rows.",
                    null);
        });
    }

    private void onAllShards(EntryProcessor processor, Search search, Consumer<MapEntries> answers) {
        explain(() -> rows.onShards(search.partitions(), share -> {
            try {
                onGroup(share.partitions(), processor, search, answers);
                return true;
            } catch (RuntimeException failure) {
                failed.set(true);
                throw failure;
            }
        }));
    }

    private void onGroup(Set<Integer> group, EntryProcessor processor, Search search, Consumer<MapEntries> answers) {
        Key after = null;
        do {
            Page page = rows.page(group, ofRows(search), after, KEYS_PER_PAGE);
            List<CompletableFuture<MapEntries>> sent = new ArrayList<>();
            List<QueryableEntry> usable = page.entries().stream()
                    .filter(entry -> !unusable.leavesOut(entry::getKey))
                    .toList();
            new Page(usable, page.last())
                    .keysByPartition(engine)
                    .forEach((partition, keys) -> sent.add(send(partition, keys, processor, search.predicate())));
            CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new)).join();
            sent.forEach(answer -> answers.accept(answer.join()));
            after = page.last();
        } while (after != null && !failed.get());
    }

    /** The predicate is meant for what {@code interceptGet} makes of a row, which only the owner sees. */
    private Search ofRows(Search search) {
        Predicate typed = rows.typed(search.predicate());
        return new Search(rows.hasInterceptors() ? Predicates.alwaysTrue() : typed, search.partitions(), false);
    }

    private CompletableFuture<MapEntries> send(
            int partition, Set<Data> keys, EntryProcessor processor, Predicate predicate) {
        begun.set(true);
        var operation = new MultipleEntryWithPredicateOperation(map, keys, processor, predicate).setCallerUuid(caller);
        return engine.getOperationService()
                .<MapEntries>invokeOnPartition(MapService.SERVICE_NAME, operation, partition)
                .thenApplyAsync(answer -> answer, Runnable::run);
    }

    /** A failure of the grid says that nothing was stored, which is not true of the whole call. A processor's own passes as it is. */
    private void explain(Runnable writes) {
        try {
            writes.run();
        } catch (RuntimeException wrapped) {
            Throwable failure = wrapped instanceof CompletionException
                    ? ExceptionUtil.peel(wrapped.getCause(), null, null, (cause, message) -> cause)
                    : wrapped;
            if (!begun.get() || !isOfGrid(failure) || rows.table().isReadOnly()) {
                throw ExceptionUtil.rethrow(failure);
            }
            String cause = KeyOutcomes.quote(failure);
            throw new UnknownOutcomeException(
                    ErrorCode.CALL_INCOMPLETE,
                    "a call that writes to all of map '" + map
                            + "' has stopped, and may have changed some of the entries."
                            + " Repeat it if doing so twice is harmless, as with clear and removeAll. The cause: "
                            + cause,
                    failure);
        }
    }

    private static boolean isOfGrid(Throwable failure) {
        return CodedMessage.of(failure).isPresent()
                || failure instanceof RetryableException
                || failure instanceof OperationTimeoutException
                || failure instanceof SplitBrainProtectionException
                || failure instanceof HazelcastInstanceNotActiveException;
    }
}
