package io.throughline.mapstore.store;

import io.throughline.mapstore.batch.BeginAgainException;
import io.throughline.mapstore.internal.KeyOutcomes;
import io.throughline.mapstore.row.RowOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes of one call, sent without waiting for each, so that they share commits. After the first that fails none is sent any more.
 * On a lane's own thread, the writes that would have to wait are put aside until {@link #resume}. For one thread at a time.
 *
 * @param <W> a write that is under way
 */
final class WritesTogether<W> {

    /** Each partition of a member may have as many under way, and what others put waits behind all of them. */
    private static final int AT_A_TIME = 32;

    /** Nor must the commits that they take keep others waiting for long. */
    static final long BYTES_AT_A_TIME = 1 << 20;

    private final Consumer<W> send;
    private final BiConsumer<W, Object> await;
    private final Consumer<Object> evict;
    private final ToLongFunction<W> weigh;
    private final int atATime;
    private final Map<Object, W> underWay = new LinkedHashMap<>();
    private long bytes;
    private final List<Object> written = new ArrayList<>();
    private final List<Object> unsent = new ArrayList<>();
    private final Map<Object, RuntimeException> failures = new LinkedHashMap<>();
    private final Map<Object, W> putAside = new LinkedHashMap<>();
    private @Nullable BeginAgainException leavesLane;

    /**
     * @param await evicts by itself what may be written or not
     * @param weigh in bytes
     * @param shareCommits false to wait for each write before the next one is sent
     */
    WritesTogether(
            Consumer<W> send,
            BiConsumer<W, Object> await,
            Consumer<Object> evict,
            ToLongFunction<W> weigh,
            boolean shareCommits) {
        this.send = send;
        this.await = await;
        this.evict = evict;
        this.weigh = weigh;
        this.atATime = shareCommits ? AT_A_TIME : 1;
    }

    /** @param write called once at most: an attempt can be taken from its value once */
    void add(Object key, Supplier<W> write) {
        if (underWay.size() == atATime || bytes >= BYTES_AT_A_TIME) {
            awaitAll();
        }
        if (!failures.isEmpty()) {
            unsent.add(key);
            return;
        }
        try {
            send(key, write.get());
        } catch (RuntimeException refused) {
            failures.put(key, refused);
        }
    }

    private void send(Object key, W write) {
        try {
            send.accept(write);
            underWay.put(key, write);
            bytes += weigh.applyAsLong(write);
        } catch (BeginAgainException noRoom) {
            putAside(key, write, noRoom);
        }
    }

    private void putAside(Object key, W write, BeginAgainException reason) {
        putAside.put(key, write);
        leavesLane = reason;
    }

    /**
     * Sends what was put aside, on a thread that may wait. It does so even after a failure, because such a write may have lost an
     * answer, and must not be reported as not stored.
     */
    void resume(UnaryOperator<W> successor) {
        Map<Object, W> left = new LinkedHashMap<>(putAside);
        putAside.clear();
        leavesLane = null;
        left.forEach((key, write) -> {
            try {
                send(key, successor.apply(write));
            } catch (RuntimeException notSent) {
                evict.accept(key);
                failures.put(key, notSent);
            }
        });
    }

    /**
     * Returns when all are written.
     *
     * @param print prints a key for an error
     * @throws BeginAgainException if some were put aside. None is under way then, and the others keep their outcomes.
     * @throws RuntimeException if one is not, with a message that is true of all of them
     */
    void end(Function<Object, String> print) {
        awaitAll();
        if (leavesLane != null) {
            throw leavesLane;
        }
        if (!failures.isEmpty()) {
            written.forEach(evict);
            throw error(print.andThen(RowOperation::shown));
        }
    }

    /** Waits for all writes, and counts those of some keys as not stored although they have not failed. */
    void leftAlone(Set<Object> keys) {
        awaitAll();
        written.removeAll(keys);
        unsent.addAll(keys);
    }

    private void awaitAll() {
        underWay.forEach((key, write) -> {
            try {
                await.accept(write, key);
                written.add(key);
            } catch (BeginAgainException needsSideLane) {
                putAside(key, write, needsSideLane);
            } catch (RuntimeException notWritten) {
                failures.put(key, notWritten);
            }
        });
        underWay.clear();
        bytes = 0;
    }

    private RuntimeException error(Function<Object, String> show) {
        KeyOutcomes outcomes = new KeyOutcomes();
        written.forEach(key -> outcomes.stored(show.apply(key)));
        failures.forEach((key, failure) -> outcomes.failed(show.apply(key), failure));
        unsent.forEach(key -> outcomes.notStored(show.apply(key)));
        // After a retryable error, the partition's new owner gets all of the writes again. So none may be stored.
        return outcomes.causeSaysAll()
                ? (RuntimeException) outcomes.cause()
                : ClientErrors.of(outcomes.incomplete("the call's part in one partition"));
    }
}
