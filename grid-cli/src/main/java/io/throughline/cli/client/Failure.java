package io.throughline.cli.client;

import com.hazelcast.client.HazelcastClientNotActiveException;
import com.hazelcast.client.HazelcastClientOfflineException;
import io.throughline.cli.CommandFailed;
import io.throughline.cli.ExitCode;
import io.throughline.cli.terminal.Sentence;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.internal.CodedMessage;

/**
 * What became of an operation that did not succeed.
 *
 * @param code of the grid's own errors, such as {@code VALUE_TOO_LARGE}; empty for an error of Hazelcast's
 */
public record Failure(Outcome outcome, String code, String message) {

    /** What is known of the write. */
    public enum Outcome {
        REFUSED,
        UNKNOWN
    }

    /** Whatever Hazelcast throws by itself may come after the store, so it counts as unknown. */
    public static Failure of(Throwable thrown) {
        return CodedMessage.of(thrown).map(Failure::of).orElseGet(() -> ofHazelcast(thrown));
    }

    private static Failure of(CodedMessage coded) {
        String firstLine = coded.toString().lines().findFirst().orElseThrow();
        return new Failure(coded.refused() ? Outcome.REFUSED : Outcome.UNKNOWN, coded.code(), firstLine);
    }

    private static Failure ofHazelcast(Throwable thrown) {
        boolean neverSent = thrown instanceof HazelcastClientOfflineException
                || thrown instanceof HazelcastClientNotActiveException;
        return new Failure(
                neverSent ? Outcome.REFUSED : Outcome.UNKNOWN,
                "",
                thrown.getClass().getSimpleName() + ": " + thrown.getMessage());
    }

    /** The same key and value would be refused again. */
    public boolean entryIsAtFault() {
        return code.startsWith("KEY_") || code.startsWith("VALUE_");
    }

    /** The grid asks its clients to slow down. */
    public boolean isOverload() {
        return code.equals(ErrorCode.OVERLOADED.name());
    }

    /** @param write names it, for errors of Hazelcast's own, which don't */
    public CommandFailed toWriteFailed(String write, Throwable cause) {
        return switch (outcome) {
            case REFUSED -> new CommandFailed(ExitCode.REFUSED, explained(write, "Nothing was sent."), cause);
            case UNKNOWN ->
                new CommandFailed(
                        ExitCode.UNKNOWN,
                        explained(write, "It may take effect now or later: do it again, or read the key."),
                        cause);
        };
    }

    /** A read stores nothing, whatever became of it. */
    public CommandFailed toReadFailed(String read, Throwable cause) {
        return new CommandFailed(
                ExitCode.REFUSED, explained(read, "Try again; './grid status' shows which members are ready."), cause);
    }

    private String explained(String operation, String wayOut) {
        return code.isEmpty() ? "No answer to " + operation + ": " + Sentence.of(message) + " " + wayOut : message;
    }
}
