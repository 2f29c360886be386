package io.throughline.torture.workload;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Request;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One step of a workload on one key or one group of keys: a call or two. Stateless. */
enum Turn {

    /** Gets, puts, removes, and replaces what was just read. */
    REGISTER((hands, key, random, fresh) -> {
        int dice = random.nextInt(100);
        if (dice < 40) {
            hands.perform(key, new Action.Get(null));
        } else if (dice < 70) {
            hands.perform(key, new Action.Put(fresh.get()));
        } else if (dice < 78) {
            hands.perform(key, new Action.Remove());
        } else {
            read(hands, key).ifPresent(seen -> replace(hands, key, seen.text(), fresh.get()));
        }
    }),

    /** Gets, puts and removes. Only these removes and the fallbacks bypass the members, so most gets must be current. */
    UNCONDITIONAL((hands, key, random, fresh) -> {
        int dice = random.nextInt(100);
        if (dice < 50) {
            hands.perform(key, new Action.Get(null));
        } else if (dice < 94) {
            hands.perform(key, new Action.Put(fresh.get()));
        } else {
            hands.perform(key, new Action.Remove());
        }
    }),

    /** Appends to a list in the value, by compare-and-set. */
    LIST((hands, key, random, fresh) -> read(hands, key)
            .ifPresent(seen -> replace(
                    hands, key, seen.text(), seen.text() == null ? fresh.get() : seen.text() + "," + fresh.get()))),

    /** Counts with an entry processor, also in short bursts that share a commit, and looks now and then. */
    COUNTER((hands, key, random, fresh) -> {
        int dice = random.nextInt(100);
        if (dice < 15) {
            hands.pipeline(Collections.nCopies(
                    2 + random.nextInt(5), new Request(Call.PIPELINED, Map.of(key, new Action.Increment(0)))));
        } else {
            hands.perform(key, dice < 70 ? new Action.Increment(0) : new Action.Get(null));
        }
    }),

    INCREMENT((hands, key, random, fresh) -> hands.perform(key, new Action.Increment(0))),

    /** Adds one by compare-and-set, as a client without entry processors does. */
    COUNT_BY_REPLACE((hands, key, random, fresh) -> read(hands, key)
            .ifPresent(seen -> replace(
                    hands,
                    key,
                    seen.text(),
                    Long.toString(seen.text() == null ? 1 : Long.parseLong(seen.text()) + 1)))),

    /** Whoever comes first has it for good. */
    CLAIM((hands, key, random, fresh) -> {
        if (random.nextInt(100) < 30) {
            hands.perform(key, new Action.Get(null));
        } else {
            replace(hands, key, null, fresh.get());
        }
    }),

    /** A value once and for all, then reads. */
    ONCE((hands, key, random, fresh) -> {
        hands.perform(key, new Action.Put(fresh.get()));
        hands.perform(key, new Action.Get(null));
    }),

    /** A put that the table's constraint refuses, and a get that must not see it. */
    INVALID((hands, key, random, fresh) -> {
        hands.perform(key, new Action.Put(Action.Put.INVALID + fresh.get()));
        hands.perform(key, new Action.Get(null));
    }),

    READ((hands, key, random, fresh) -> hands.perform(key, new Action.Get(null))),
    WRITE((hands, key, random, fresh) ->
            hands.perform(key, random.nextInt(100) < 80 ? new Action.Put(fresh.get()) : new Action.Remove())),
    BULK(CallMix.BULK),
    SUM(CallMix.SUM),
    LOCKED(CallMix.LOCKED),
    ROUTED(CallMix.ROUTED),

    XA(CallMix.XA),
    REJECTED(CallMix.REJECTED),
    MASKED(CallMix.MASKED),
    PLAIN(CallMix.PLAIN),
    HOT_REGISTER((hands, group, random, fresh) -> HotKeys.register(hands, group, random, fresh)),
    HOT_COUNTER((hands, group, random, fresh) -> HotKeys.counter(hands, group, random)),
    HOT_READ((hands, group, random, fresh) -> HotKeys.read(hands, group)),
    /** The resilient map's calls on several keys of one partition, beside its calls on one of them. */
    RESILIENT_BULK((hands, group, random, fresh) -> {
        List<String> keys = KeyGroups.keys(group, 3);
        int dice = random.nextInt(100);
        if (dice < 25) {
            hands.perform(Request.ofEach(Call.GET_ALL, keys, () -> new Action.Get(null)));
        } else if (dice < 40) {
            hands.perform(Request.ofEach(Call.PUT_ALL_DIRECT, keys, () -> new Action.Put(fresh.get())));
        } else if (dice < 60) {
            hands.perform(Request.ofEach(Call.PUT_ALL, keys, () -> new Action.Put(fresh.get())));
        } else {
            REGISTER.take(hands, oneOf(group, random), random, fresh);
        }
    }),

    RESILIENT_SUM((hands, group, random, fresh) -> COUNT_BY_REPLACE.take(hands, oneOf(group, random), random, fresh)),

    /** Leaves {@code putAll} out, which ignores the locks of the stock clients. */
    RESILIENT_LOCKED((hands, group, random, fresh) -> REGISTER.take(hands, oneOf(group, random), random, fresh)),

    /** Leaves {@code replace} out, which would compare the stored form. */
    RESILIENT_MASKED((hands, group, random, fresh) -> UNCONDITIONAL.take(hands, oneOf(group, random), random, fresh)),
    PUT_DIRECT((hands, key, random, fresh) ->
            hands.perform(new Request(Call.PUT_ALL_DIRECT, Map.of(key, new Action.Put(fresh.get()))))),

    /** Deletes a key of a plain map by {@code evict}. */
    EVICT((hands, key, random, fresh) -> hands.perform(new Request(Call.EVICT, Map.of(key, new Action.Remove())))),
    DESTROYED(CallMix.DESTROYED),
    /** Gets, removes, and writes with or without a time to live. */
    TIMED((hands, key, random, fresh) -> hands.perform(TimedKeys.singleCall(key, random, fresh))),

    /** The same, and now and then a read of the whole map. */
    TIMED_OR_WHOLE_MAP((hands, key, random, fresh) -> hands.perform(
            random.nextInt(100) < 5 ? TimedKeys.wholeMapCall(key, random) : TimedKeys.singleCall(key, random, fresh)));

    private interface Calls {
        void make(Hands hands, String key, Random random, Supplier<String> fresh);
    }

    @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
    private final Calls calls;

    Turn(Calls calls) {
        this.calls = calls;
    }

    Turn(CallMix mix) {
        this((hands, group, random, fresh) -> hands.perform(mix.draw(group, random, fresh)));
    }

    /** @param fresh gives a value that no other write has, so that a read tells which write it saw */
    void take(Hands hands, String key, Random random, Supplier<String> fresh) {
        calls.make(hands, key, random, fresh);
    }

    /** Returns what a resilient client does on the same keys. It has no entry processors, locks, transactions or whole-map calls. */
    Turn ofResilientMap() {
        return switch (this) {
            case COUNTER, INCREMENT -> COUNT_BY_REPLACE;
            case BULK, PLAIN, REJECTED -> RESILIENT_BULK;
            case SUM -> RESILIENT_SUM;
            case LOCKED, XA -> RESILIENT_LOCKED;
            case MASKED -> RESILIENT_MASKED;
            case HOT_REGISTER, HOT_COUNTER -> HOT_READ;
            case TIMED_OR_WHOLE_MAP -> TIMED;
            default -> this;
        };
    }

    /** Every group has at least two keys. */
    private static String oneOf(String group, Random random) {
        return KeyGroups.keys(group, 2).get(random.nextInt(2));
    }

    /** @param text null where the key is absent */
    private record Seen(@Nullable String text) {}

    private static Optional<Seen> read(Hands hands, String key) {
        Operation read = hands.perform(key, new Action.Get(null));
        return read.outcome() == AnswerKind.OK && read.action() instanceof Action.Get got
                ? Optional.of(new Seen(got.seen()))
                : Optional.empty();
    }

    private static void replace(Hands hands, String key, @Nullable String expected, String value) {
        hands.perform(key, new Action.ReplaceIfSame(expected, value, false));
    }
}
