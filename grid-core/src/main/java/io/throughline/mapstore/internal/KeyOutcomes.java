package io.throughline.mapstore.internal;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.UnknownOutcomeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects what became of the keys of one call, and makes an error that is true of all of them. Not thread-safe. */
public final class KeyOutcomes {

    private static final int LISTED_KEYS = 100;

    private final List<String> stored = new ArrayList<>();
    private final List<String> notStored = new ArrayList<>();
    private final List<String> unknown = new ArrayList<>();
    private @Nullable Throwable cause;

    /** @param key as the message shows it */
    public void stored(String key) {
        stored.add(key);
    }

    public void notStored(String key) {
        notStored.add(key);
    }

    public void unknown(String key) {
        unknown.add(key);
    }

    public void failed(String key, Throwable failure) {
        (isRefusal(failure) ? notStored : unknown).add(key);
        causedBy(failure);
    }

    public void causedBy(Throwable failure) {
        cause = cause == null ? failure : graver(cause, failure);
    }

    public boolean hasFailed() {
        return cause != null;
    }

    public Throwable cause() {
        return Objects.requireNonNull(cause);
    }

    public boolean nothingIsStored() {
        return stored.isEmpty() && unknown.isEmpty();
    }

    public boolean isMixed() {
        return !stored.isEmpty() && !notStored.isEmpty();
    }

    /** Tells whether the error of one key is true of the whole call. */
    public boolean causeSaysAll() {
        return nothingIsStored() || stored.size() + notStored.size() + unknown.size() == 1;
    }

    /** @param call the subject of the first sentence */
    public UnknownOutcomeException incomplete(String call) {
        return incomplete(
                call + " is incomplete. Stored: " + list(stored) + ". Not stored: " + list(notStored) + ". Unknown: "
                        + list(unknown)
                        + ". What is stored stays stored. Read the unknown keys, and then complete or undo the change.",
                cause());
    }

    /** The cause's code stays if the outcome was unknown already, or if it tells the caller to slow down. */
    public static UnknownOutcomeException incomplete(String story, Throwable cause) {
        ErrorCode code = CodedMessage.of(cause)
                .filter(coded -> !coded.refused() || coded.code().equals(ErrorCode.OVERLOADED.name()))
                .flatMap(coded -> Arrays.stream(ErrorCode.values())
                        .filter(known -> known.name().equals(coded.code()))
                        .findFirst())
                .orElse(ErrorCode.CALL_INCOMPLETE);
        return new UnknownOutcomeException(code, story + " The cause: " + quote(cause), cause);
    }

    /** Returns the error of a part of a call, without the words that would be false of the whole call. */
    public static String quote(Throwable part) {
        return CodedMessage.of(part)
                .map(coded -> coded.code() + ", "
                        + coded.story()
                                .replaceAll(
                                        " (Nothing was (read or )?stored|Hazelcast sends it there by itself)\\.", ""))
                .orElseGet(part::toString);
    }

    public static boolean isRefusal(Throwable failure) {
        return CodedMessage.of(failure).filter(CodedMessage::refused).isPresent();
    }

    /**
     * Prefers an unknown outcome to a refusal, and otherwise the first failure. A write that a trigger has altered comes before all, because
     * a resilient client would otherwise find its id in the row, and report it as written.
     */
    public static Throwable graver(Throwable first, Throwable second) {
        return (isRefusal(first) && !isRefusal(second)) || (isAltered(second) && !isAltered(first)) ? second : first;
    }

    private static boolean isAltered(Throwable failure) {
        return CodedMessage.of(failure)
                .filter(coded -> coded.code().equals(ErrorCode.WRITE_ALTERED.name()))
                .isPresent();
    }

    private static String list(List<String> keys) {
        if (keys.size() > LISTED_KEYS) {
            return list(keys.subList(0, LISTED_KEYS)) + " and " + (keys.size() - LISTED_KEYS) + " more";
        }
        return keys.isEmpty() ? "none" : String.join(", ", keys);
    }
}
