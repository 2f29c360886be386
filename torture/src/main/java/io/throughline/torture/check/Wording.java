package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Operation;
import org.jspecify.annotations.Nullable;

/** How an operation is named to a person. Stateless. */
public final class Wording {

    private static final int SHOWN = 32;

    private Wording() {}

    /** What was asked for and what came of it, such as {@code get → "a"}. */
    public static String of(Operation operation) {
        String call = operation.call().text();
        return (call.isEmpty() ? "" : call + ": ") + asked(operation.action()) + answer(operation);
    }

    /** In quotation marks and shortened in the middle where it is long; a value that isn't there is {@code nothing}. */
    public static String value(@Nullable String value) {
        if (value == null) {
            return "nothing";
        }
        boolean fits = value.length() <= SHOWN;
        // Values that were appended to differ at their end.
        return '"' + (fits ? value : value.substring(0, 8) + "…" + value.substring(value.length() - SHOWN + 9)) + '"';
    }

    /** With its number and its client, for a sentence. */
    static String named(Operation operation) {
        return "operation " + operation.id() + " (client " + operation.client() + ", " + of(operation) + ")";
    }

    /** As {@link #named}, at the beginning of a sentence. */
    static String sentence(Operation operation) {
        return "O" + named(operation).substring(1);
    }

    private static String asked(Action action) {
        if (action instanceof Action.Put put) {
            return "put " + value(put.value()) + ttl(put.ttlMillis());
        }
        if (action instanceof Action.Remove) {
            return "remove";
        }
        if (action instanceof Action.ReplaceIfSame replace) {
            return "replace " + value(replace.expected()) + " by " + value(replace.value()) + ttl(replace.ttlMillis());
        }
        if (action instanceof Action.Swap swap) {
            return "swap in " + value(swap.value());
        }
        if (action instanceof Action.Count) {
            return "count";
        }
        if (action instanceof Action.TryLock) {
            return "tryLock";
        }
        if (action instanceof Action.Unlock) {
            return "unlock";
        }
        if (action instanceof Action.Keep) {
            return "no change";
        }
        if (action instanceof Action.Unreported unreported) {
            return asked(unreported.asked()) + " if in memory";
        }
        return action instanceof Action.Increment ? "increment" : "get";
    }

    private static String ttl(long millis) {
        return millis == Action.PERMANENT ? "" : " for " + millis + " ms";
    }

    private static String answer(Operation operation) {
        if (operation.outcome() != AnswerKind.OK) {
            return operation.outcome() == AnswerKind.REFUSED ? ", refused" : ", unknown";
        }
        if (operation.action() instanceof Action.Get get) {
            return " → " + value(get.seen());
        }
        if (operation.action() instanceof Action.Swap swap) {
            return " → " + value(swap.seen());
        }
        if (operation.action() instanceof Action.ReplaceIfSame replace) {
            return replace.replaced() ? " → done" : " → it was another";
        }
        if (operation.action() instanceof Action.TryLock tried) {
            return operation.tookLock() ? " → fence " + tried.fence() : " → not free";
        }
        if (operation.action() instanceof Action.Count count) {
            return " → " + count.entries();
        }
        return operation.action() instanceof Action.Increment increment ? " → " + increment.result() : "";
    }
}
