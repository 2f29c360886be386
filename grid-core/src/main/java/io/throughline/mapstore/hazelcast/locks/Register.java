package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.internal.CodedMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One object's state, which each call changes exactly once.
 *
 * <p>A caller has one batch under way for each object. It applies the waiting calls to the entry that it has last seen, and stores the
 * outcome with {@code replace(key, old, new)}, which the row decides.
 * Each try leaves its own number in the entry. After a failure the caller reads the entry
 * again. If one of the batch's numbers is there, that try has taken effect, and its results stand. Otherwise the calls are applied anew.
 * A try that arrives late cannot take effect after a newer one, because an entry never has the same text twice.
 *
 * <p>Only a {@code replace} that returns true lets calls return, even if they change nothing. A read can come from a fenced member, or
 * show a commit that no standby has yet.
 *
 * <p>Thread-safe. A caller must not have two registers for one key, because each would overwrite the other's number.
 */
final class Register {

    /** A slow caller would lose every race against a busy one, so it locks the key after this many. Safety does not depend on that. */
    private static final int RACES_WITHOUT_LOCK = 3;

    private static final int LOCK_SECONDS = 1;

    private final Caller caller;
    private final String key;
    private final String initial;
    private final Function<String, ?> parser;
    private List<Call<?>> waiting = new ArrayList<>();
    private boolean busy;
    private volatile @Nullable Thread worker;

    /** A guess at the entry, which saves a read. */
    private volatile @Nullable String lastSeen;

    /** @param parser throws an {@code IllegalArgumentException} for a state that this kind of object cannot have */
    Register(Caller caller, String key, String initialState, Function<String, ?> parser) {
        this.caller = caller;
        this.key = key;
        this.initial = ObjectEntry.initial(initialState).text();
        this.parser = parser;
    }

    String key() {
        return key;
    }

    /** Returns a recent state, which may be out of date or not durable. */
    String peek(BooleanSupplier isAbandoned) {
        String text = caller.ask(key, this::read, isAbandoned);
        lastSeen = text;
        return parse(text).state();
    }

    /** Waits for a change, and runs its batch itself if no other is under way. The function can run several times. */
    <R> R change(Function<String, Change<R>> function) {
        Caller.refusePartitionThread();
        if (Thread.currentThread().equals(worker)) {
            throw new IllegalStateException("A function on '" + key + "' cannot call that same object.");
        }
        Call<R> call = new Call<>(function, new CompletableFuture<>());
        if (enqueue(call)) {
            new Batch(takeWaiting()).run();
            if (staysBusy()) {
                caller.workers().execute(this::runBatches);
            }
        }
        return join(call.answer());
    }

    /** Throws what the work has thrown. */
    static <T> T join(CompletableFuture<T> work) {
        try {
            return work.join();
        } catch (CompletionException wrapped) {
            throw wrapped.getCause() instanceof RuntimeException cause ? cause : wrapped;
        }
    }

    /** The stage completes on the common pool, so that its callbacks may wait for this object. */
    <R> CompletionStage<R> changeAsync(Function<String, Change<R>> function) {
        Call<R> call = new Call<>(function, new CompletableFuture<>());
        if (enqueue(call)) {
            caller.workers().execute(this::runBatches);
        }
        return call.answer().whenCompleteAsync((result, failure) -> {});
    }

    private void runBatches() {
        do {
            new Batch(takeWaiting()).run();
        } while (staysBusy());
    }

    /** Returns true if the call needs a new worker. */
    private synchronized boolean enqueue(Call<?> call) {
        waiting.add(call);
        boolean idle = !busy;
        busy = true;
        return idle;
    }

    private synchronized List<Call<?>> takeWaiting() {
        List<Call<?>> calls = waiting;
        waiting = new ArrayList<>();
        worker = Thread.currentThread();
        return calls;
    }

    private synchronized boolean staysBusy() {
        worker = null;
        busy = !waiting.isEmpty();
        return busy;
    }

    /** This also creates the entry. Unlike a get, it is never answered by an application's default Near Cache. */
    private String read(IMap<String, String> map) {
        return Objects.requireNonNullElse(map.putIfAbsent(key, initial), initial);
    }

    private ObjectEntry parse(String text) {
        try {
            ObjectEntry entry = ObjectEntry.parse(text);
            var unused = parser.apply(entry.state());
            return entry;
        } catch (IllegalArgumentException e) {
            lastSeen = null;
            throw new HazelcastException(
                    "[REFUSED ROW_DAMAGED] The entry '" + key + "' of the map " + LocksMap.NAME
                            + " cannot be read. If a later"
                            + " release has written it, upgrade this program. Otherwise restore the entry.",
                    e);
        }
    }

    private record Call<R>(Function<String, Change<R>> function, CompletableFuture<R> answer) {

        /** Returns the next state, and adds the step that would answer this call. A function that throws changes nothing. */
        String applyTo(String state, List<Runnable> answers) {
            try {
                Change<R> change = function.apply(state);
                answers.add(() -> answer.complete(change.result()));
                return change.state();
            } catch (Throwable failure) {
                answers.add(() -> answer.completeExceptionally(failure));
                return state;
            }
        }
    }

    /** The calls that share a write. Only its worker uses it. */
    private final class Batch {
        private static final long NONE = Long.MAX_VALUE;

        private final List<Call<?>> calls;
        private final Map<Long, List<Runnable>> answersByTry = new HashMap<>();
        private @Nullable String guess = caller.resendsWrites() ? null : lastSeen;

        /** The lowest version that this batch may have written. */
        private long doubtful = NONE;

        private int lostRaces;

        Batch(List<Call<?>> calls) {
            this.calls = calls;
        }

        void run() {
            try {
                caller.retry(key, this::tryInTurn, () -> false).forEach(Runnable::run);
            } catch (Throwable failure) {
                lastSeen = null;
                fail(doubtful == NONE ? failure : unknown(failure));
            }
        }

        private Optional<List<Runnable>> tryInTurn(IMap<String, String> map) {
            if (lostRaces < RACES_WITHOUT_LOCK) {
                return tryOnce(map);
            }
            map.lock(key, LOCK_SECONDS, TimeUnit.SECONDS);
            try {
                return tryOnce(map);
            } finally {
                try {
                    map.unlock(key);
                } catch (RuntimeException expiredOrUnreachable) {
                    // The key's lock ends by itself.
                }
            }
        }

        private Optional<List<Runnable>> tryOnce(IMap<String, String> map) {
            String text = guess == null ? read(map) : guess;
            guess = null;
            ObjectEntry entry = parse(text);
            String state = entry.state();
            ObjectEntry.Write own = entry.lastWriteOf(caller.id());
            List<Runnable> answers = answersByTry.get(own.number());
            if (answers != null) {
                doubtful = Math.min(doubtful, own.version());
            } else if (entry.mayHaveForgotten(doubtful)) {
                return Optional.of(List.of(() -> fail(unknown(null))));
            } else {
                answers = new ArrayList<>();
                for (Call<?> call : calls) {
                    state = call.applyTo(state, answers);
                }
            }
            long number = caller.nextNumber();
            answersByTry.put(number, answers);
            return replace(map, text, entry.next(state, caller.id(), number)) ? Optional.of(answers) : Optional.empty();
        }

        private boolean replace(IMap<String, String> map, String old, ObjectEntry next) {
            String text = next.text();
            boolean mayBeStored = true;
            try {
                boolean stored = map.replace(key, old, text);
                lastSeen = stored ? text : null;
                lostRaces += stored ? 0 : 1;
                mayBeStored = stored;
                return stored;
            } catch (RuntimeException failure) {
                mayBeStored =
                        CodedMessage.of(failure).filter(CodedMessage::refused).isEmpty();
                throw failure;
            } finally {
                if (mayBeStored || caller.resendsWrites()) {
                    doubtful = Math.min(doubtful, next.version());
                }
            }
        }

        private Throwable unknown(@Nullable Throwable cause) {
            return new IndeterminateOperationStateException(
                    "[UNKNOWN WRITE_TIMEOUT] A call on '" + key
                            + "' was sent, and the grid could not tell whether it has taken"
                            + " effect. Read the object before you repeat the call.",
                    cause);
        }

        private void fail(Throwable failure) {
            calls.forEach(call -> call.answer().completeExceptionally(failure));
        }
    }
}
