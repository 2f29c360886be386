package io.throughline.torture.clients;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.Request;
import java.io.Serializable;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The stock map, of a client or of a member. */
public final class MapCalls implements GridCalls {

    private static final long LONGEST_PAUSE_NANOS = 100_000_000;

    private final HazelcastInstance hazelcast;
    private final IMap<String, String> map;
    private final LockingCalls locking;

    /** How long the last {@code executeOnKeys} took, as a guess for the next. */
    private volatile long lastOnKeysNanos = LONGEST_PAUSE_NANOS;

    public MapCalls(HazelcastInstance hazelcast, String name) {
        this.hazelcast = hazelcast;
        this.map = hazelcast.getMap(name);
        this.locking = new LockingCalls(hazelcast, map);
    }

    @Override
    public Done call(Request request) {
        try {
            return new Done(done(request), false);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the call was interrupted", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private Map<String, Action> done(Request request) throws InterruptedException, ExecutionException {
        String key = request.key();
        Action action = request.action();
        return switch (request.call()) {
            case SINGLE -> Map.of(key, single(key, action));
            case GET_ALL -> getAll(request);
            case PUT_ALL -> putAll(request);
            case REMOVE_ALL -> removeAll(request);
            case EXECUTE_ON_KEY -> Map.of(key, map.executeOnKey(key, new ActionProcessor(request.actions())));
            case EXECUTE_ON_KEYS -> executeOnKeys(request);
            case EXECUTE_ON_ENTRIES -> executeOnEntries(request);
            case COMPUTE -> Map.of(key, compute(key, action));
            case MERGE -> Map.of(key, counted(map.merge(key, "1", new Sum())));
            case LOCK -> Map.of(key, locking.lock(key, (Action.Swap) action));
            case TRY_LOCK -> Map.of(key, locking.tryLock(key, (Action.Swap) action));
            case TRANSACTION, ONE_PHASE_TRANSACTION, ROLLBACK -> locking.transaction(request);
            case SET_TTL -> {
                map.setTtl(key, 1, TimeUnit.SECONDS);
                yield request.actions();
            }
            case EVICT -> {
                map.evict(key);
                yield request.actions();
            }
            case READ_BACKUP -> readBackup(request);
        };
    }

    private Action single(String key, Action asked) {
        if (asked instanceof Action.Get) {
            return new Action.Get(map.get(key));
        } else if (asked instanceof Action.Put put) {
            map.set(key, put.value());
            return put;
        } else if (asked instanceof Action.Swap swap) {
            return new Action.Swap(map.put(key, swap.value()), swap.value());
        } else if (asked instanceof Action.Remove) {
            map.delete(key);
            return asked;
        } else if (asked instanceof Action.ReplaceIfSame replace) {
            return new Action.ReplaceIfSame(replace.expected(), replace.value(), replaced(key, replace));
        } else {
            return new Action.Increment(map.executeOnKey(key, new Increment()));
        }
    }

    private boolean replaced(String key, Action.ReplaceIfSame replace) {
        String expected = replace.expected();
        return expected == null
                ? map.putIfAbsent(key, replace.value()) == null
                : map.replace(key, expected, replace.value());
    }

    private Map<String, Action> getAll(Request request) {
        Map<String, String> found = map.getAll(request.actions().keySet());
        return forEachKey(request, (key, asked) -> new Action.Get(found.get(key)));
    }

    private Map<String, Action> putAll(Request request) {
        map.putAll(forEachKey(request, (key, asked) -> ((Action.Put) asked).value()));
        return request.actions();
    }

    private Map<String, Action> removeAll(Request request) {
        map.removeAll(keysOf(request));
        return forEachKey(request, (key, asked) -> new Action.Unreported(asked));
    }

    /**
     * Gets of the same keys are sent at a random moment while the call is under way. A get removes an entry that has expired, so that
     * happens between the call's steps far more often than by the sweep alone. Their answers are not recorded.
     */
    private Map<String, Action> executeOnKeys(Request request) throws InterruptedException, ExecutionException {
        long begun = System.nanoTime();
        CompletableFuture<Map<String, Action>> call = map.submitToKeys(
                        request.actions().keySet(), new ActionProcessor(request.actions()))
                .toCompletableFuture();
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(lastOnKeysNanos));
        request.actions().keySet().forEach(map::getAsync);
        Map<String, Action> results = call.get();
        lastOnKeysNanos = Math.min(System.nanoTime() - begun, LONGEST_PAUSE_NANOS);
        return forEachKey(
                request, (key, asked) -> Objects.requireNonNull(results.get(key), "no result for key " + key));
    }

    private Map<String, Action> executeOnEntries(Request request) {
        Map<String, Action> results = map.executeOnEntries(new ActionProcessor(request.actions()), keysOf(request));
        return forEachKey(request, (key, asked) -> results.getOrDefault(key, new Action.Unreported(asked)));
    }

    private static Predicate<String, String> keysOf(Request request) {
        return Predicates.in("__key", request.actions().keySet().toArray(String[]::new));
    }

    private Action compute(String key, Action asked) {
        if (asked instanceof Action.Swap swap) {
            // Hazelcast calls a lambda here, again after each compare-and-set that fails. The last call has the value
            // that is replaced.
            AtomicReference<@Nullable String> found = new AtomicReference<>();
            map.compute(key, (same, value) -> {
                found.set(value);
                return swap.value();
            });
            return new Action.Swap(found.get(), swap.value());
        }
        return counted(map.compute(key, new AddOne()));
    }

    private static Action counted(@Nullable String number) {
        return new Action.Increment(Long.parseLong(Objects.requireNonNull(number, "the call returned no number")));
    }

    private Map<String, Action> readBackup(Request request) throws InterruptedException, ExecutionException {
        Map<String, String> held =
                BackupReader.read(hazelcast, map.getName(), request.actions().keySet());
        // A backup may lack any entry, so its absence says nothing.
        return forEachKey(
                request, (key, asked) -> held.containsKey(key) ? new Action.Get(held.get(key)) : new Action.Keep());
    }

    private static <T> Map<String, T> forEachKey(Request request, BiFunction<String, Action, T> function) {
        Map<String, T> results = new HashMap<>();
        request.actions().forEach((key, asked) -> results.put(key, function.apply(key, asked)));
        return results;
    }

    @Override
    public boolean mayGoDirectly() {
        return false;
    }

    /** A member sends a named, serializable function to the key's owner as an entry processor. A client runs it itself. */
    private record AddOne() implements BiFunction<String, @Nullable String, String>, Serializable {

        @Override
        public String apply(String key, @Nullable String number) {
            return Long.toString(Increment.after(number));
        }
    }

    private record Sum() implements BiFunction<String, String, String>, Serializable {

        @Override
        public String apply(String number, String added) {
            return Long.toString(Long.parseLong(number) + Long.parseLong(added));
        }
    }
}
