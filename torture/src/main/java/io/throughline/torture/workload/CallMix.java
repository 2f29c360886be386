package io.throughline.torture.workload;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;

/**
 * Which calls are made on a {@linkplain KeyGroups group of keys}, and how often. Immutable.
 *
 * <p>Hazelcast's {@code putAll}, {@code removeAll}, {@code executeOnKeys} and {@code executeOnEntries} ignore locks. So they write no
 * key on which another call reads and writes under a lock.
 */
final class CallMix {

    /** Calls with many keys, and transactions that write without reading. */
    static final CallMix BULK = new CallMix(
            6,
            one(16, Call.SINGLE, Verb.GET, Verb.PUT, Verb.SWAP, Verb.REMOVE),
            many(8, Call.GET_ALL, Verb.GET),
            many(10, Call.PUT_ALL, Verb.PUT),
            many(2, Call.REMOVE_ALL, Verb.REMOVE),
            one(6, Call.EXECUTE_ON_KEY, Verb.GET, Verb.CREATE, Verb.SWAP, Verb.REMOVE),
            many(36, Call.EXECUTE_ON_KEYS, Verb.GET, Verb.GET, Verb.CREATE, Verb.CREATE, Verb.SWAP, Verb.REMOVE),
            many(3, Call.EXECUTE_ON_ENTRIES, Verb.GET, Verb.SWAP),
            many(4, Call.TRANSACTION, Verb.PUT, Verb.PUT, Verb.REMOVE),
            many(3, Call.ONE_PHASE_TRANSACTION, Verb.PUT, Verb.PUT, Verb.REMOVE),
            one(5, Call.SET_TTL, Verb.KEEP),
            one(7, Call.EVICT, Verb.KEEP));

    /** Every way to add one without a lock. */
    static final CallMix SUM = new CallMix(
            4,
            one(10, Call.SINGLE, Verb.GET),
            many(8, Call.GET_ALL, Verb.GET),
            one(24, Call.EXECUTE_ON_KEY, Verb.INCREMENT),
            many(20, Call.EXECUTE_ON_KEYS, Verb.GET, Verb.INCREMENT),
            many(2, Call.EXECUTE_ON_ENTRIES, Verb.INCREMENT),
            one(10, Call.COMPUTE, Verb.INCREMENT),
            one(10, Call.MERGE, Verb.INCREMENT),
            one(5, Call.SET_TTL, Verb.KEEP),
            one(11, Call.EVICT, Verb.KEEP));

    /** Locks and transactions, beside the writes that have to wait for them. */
    static final CallMix LOCKED = new CallMix(
            2,
            one(30, Call.SINGLE, Verb.GET, Verb.PUT, Verb.SWAP, Verb.SWAP, Verb.REMOVE),
            many(3, Call.GET_ALL, Verb.GET),
            one(10, Call.EXECUTE_ON_KEY, Verb.SWAP),
            one(6, Call.COMPUTE, Verb.SWAP),
            one(10, Call.LOCK, Verb.SWAP),
            one(7, Call.TRY_LOCK, Verb.SWAP),
            many(15, Call.TRANSACTION, Verb.SWAP),
            many(10, Call.ONE_PHASE_TRANSACTION, Verb.SWAP),
            many(3, Call.ROLLBACK, Verb.SWAP),
            one(3, Call.SET_TTL, Verb.KEEP),
            one(3, Call.EVICT, Verb.KEEP));

    /** For a client that sends keys to other partitions than their own. */
    static final CallMix ROUTED = new CallMix(
            2,
            one(70, Call.SINGLE, Verb.GET, Verb.PUT, Verb.PUT, Verb.CREATE, Verb.REMOVE),
            many(10, Call.PUT_ALL, Verb.PUT),
            one(10, Call.EXECUTE_ON_KEY, Verb.SWAP),
            many(10, Call.EXECUTE_ON_KEYS, Verb.SWAP));

    /** XA transactions, beside the writes that have to wait for them. */
    static final CallMix XA = new CallMix(
            3,
            one(30, Call.SINGLE, Verb.GET, Verb.GET, Verb.SWAP),
            many(40, Call.XA_TRANSACTION, Verb.SWAP, Verb.SWAP, Verb.PUT, Verb.REMOVE),
            many(20, Call.ONE_PHASE_XA_TRANSACTION, Verb.SWAP, Verb.SWAP, Verb.PUT, Verb.REMOVE),
            one(10, Call.EVICT, Verb.KEEP));

    /** Calls with many keys, of which the table's constraint rejects some. */
    static final CallMix REJECTED = new CallMix(
            3,
            many(30, Call.GET_ALL, Verb.GET),
            many(10, Call.PUT_ALL, Verb.PUT, Verb.PUT, Verb.INVALID),
            many(10, Call.EXECUTE_ON_KEYS, Verb.PUT, Verb.REMOVE, Verb.INVALID),
            many(10, Call.TRANSACTION, Verb.PUT, Verb.PUT, Verb.REMOVE, Verb.INVALID),
            many(10, Call.ONE_PHASE_TRANSACTION, Verb.PUT, Verb.PUT, Verb.INVALID),
            many(10, Call.XA_TRANSACTION, Verb.PUT, Verb.PUT, Verb.REMOVE, Verb.INVALID),
            many(10, Call.ONE_PHASE_XA_TRANSACTION, Verb.PUT, Verb.PUT, Verb.INVALID),
            one(10, Call.EVICT, Verb.KEEP));

    /** For a map with an interceptor. Hazelcast's {@code put} and {@code replace} work with the stored form, so they are left out. */
    static final CallMix MASKED = new CallMix(
            4,
            one(25, Call.SINGLE, Verb.GET, Verb.PUT, Verb.CREATE, Verb.REMOVE),
            many(15, Call.GET_ALL, Verb.GET),
            many(15, Call.PUT_ALL, Verb.PUT),
            one(10, Call.EXECUTE_ON_KEY, Verb.GET, Verb.SWAP),
            many(20, Call.EXECUTE_ON_KEYS, Verb.GET, Verb.GET, Verb.SWAP, Verb.REMOVE),
            many(5, Call.TRANSACTION, Verb.PUT, Verb.PUT, Verb.REMOVE),
            one(10, Call.EVICT, Verb.KEEP));

    /** For a plain map, where {@code evict} removes the entry. */
    static final CallMix PLAIN = new CallMix(
            4,
            one(35, Call.SINGLE, Verb.GET, Verb.PUT, Verb.SWAP, Verb.CREATE, Verb.REMOVE),
            many(15, Call.GET_ALL, Verb.GET),
            many(10, Call.PUT_ALL, Verb.PUT),
            many(20, Call.EXECUTE_ON_KEYS, Verb.GET, Verb.CREATE, Verb.SWAP, Verb.REMOVE),
            many(5, Call.TRANSACTION, Verb.PUT, Verb.PUT, Verb.REMOVE),
            one(5, Call.SET_TTL, Verb.KEEP),
            one(15, Call.EVICT, Verb.REMOVE));

    /** Increments of few keys, so that a {@code destroy} meets some that wait for each other. */
    static final CallMix DESTROYED = new CallMix(
            2,
            one(15, Call.SINGLE, Verb.GET),
            one(50, Call.EXECUTE_ON_KEY, Verb.INCREMENT),
            many(27, Call.EXECUTE_ON_KEYS, Verb.INCREMENT),
            one(8, Call.DESTROY, Verb.KEEP));

    private enum Verb {
        GET,
        PUT,
        INVALID,
        REMOVE,
        CREATE,
        SWAP,
        INCREMENT,
        KEEP;

        Action action(Supplier<String> fresh) {
            return switch (this) {
                case GET -> new Action.Get(null);
                case PUT -> new Action.Put(fresh.get());
                case INVALID -> new Action.Put(Action.Put.INVALID + fresh.get());
                case REMOVE -> new Action.Remove();
                case CREATE -> new Action.ReplaceIfSame(null, fresh.get(), false);
                case SWAP -> new Action.Swap(null, fresh.get());
                case INCREMENT -> new Action.Increment(0);
                case KEEP -> new Action.Keep();
            };
        }
    }

    /** @param verbs one of them is drawn for each key */
    private record Choice(int weight, Call call, boolean manyKeys, List<Verb> verbs) {}

    private final int groupSize;

    /** Each choice as often as its weight says. */
    private final List<Choice> lots = new ArrayList<>();

    private CallMix(int groupSize, Choice... choices) {
        this.groupSize = groupSize;
        for (Choice choice : choices) {
            lots.addAll(Collections.nCopies(choice.weight(), choice));
        }
    }

    private static Choice one(int weight, Call call, Verb... verbs) {
        return new Choice(weight, call, false, List.of(verbs));
    }

    private static Choice many(int weight, Call call, Verb... verbs) {
        return new Choice(weight, call, true, List.of(verbs));
    }

    /** @param fresh gives a value that no other write has */
    Request draw(String group, Random random, Supplier<String> fresh) {
        Choice choice = any(lots, random);
        List<String> keys = KeyGroups.keys(group, groupSize);
        Collections.shuffle(keys, random);
        List<String> chosen = new ArrayList<>(keys.subList(0, choice.manyKeys() ? 1 + random.nextInt(groupSize) : 1));
        if (choice.manyKeys() && random.nextInt(4) == 0) {
            chosen.addAll(KeyGroups.keys(KeyGroups.neighbour(group), 1));
        }
        Map<String, Action> actions = new HashMap<>();
        chosen.forEach(key -> actions.put(key, any(choice.verbs(), random).action(fresh)));
        return new Request(choice.call(), actions);
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }
}
