package io.throughline.cli.client;

import com.hazelcast.client.HazelcastClientNotActiveException;
import com.hazelcast.client.HazelcastClientOfflineException;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Sentence;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.mapstore.shard.MissingPartitions;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What became of an operation that did not succeed.
 *
 * @param code of the grid's own errors, such as {@code VALUE_TOO_LARGE}; empty for an error of Hazelcast's
 */
public record Failure(WriteStatus outcome, String code, String message) {

    private static final Pattern SQL_STATE = Pattern.compile("PostgreSQL refused it with SQLState (\\w{5}): ");

    /**
     * Data exceptions, constraint violations, a trigger's RAISE EXCEPTION, and a new key for a table that takes its keys from a
     * sequence (PostgreSQL's manual, appendix A).
     */
    private static final Pattern FAULT_OF_ROW = Pattern.compile("2[23]...|P000[12]");

    private static final String FOREIGN_KEY_VIOLATION = "23503";
    private static final String UNIQUE_VIOLATION = "23505";
    private static final String EXCLUSION_VIOLATION = "23P01";

    /** What is known of the write. */
    public enum WriteStatus {
        REFUSED,
        UNKNOWN
    }

    /** Whatever Hazelcast throws by itself may come after the store, so it counts as unknown. */
    public static Failure of(Throwable thrown) {
        return CodedMessage.of(thrown).map(Failure::of).orElseGet(() -> ofHazelcast(thrown));
    }

    private static Failure of(CodedMessage coded) {
        String firstLine = coded.toString().lines().findFirst().orElseThrow();
        return new Failure(coded.refused() ? WriteStatus.REFUSED : WriteStatus.UNKNOWN, coded.code(), firstLine);
    }

    private static Failure ofHazelcast(Throwable thrown) {
        boolean neverSent = thrown instanceof HazelcastClientOfflineException
                || thrown instanceof HazelcastClientNotActiveException;
        return new Failure(
                neverSent ? WriteStatus.REFUSED : WriteStatus.UNKNOWN,
                "",
                thrown.getClass().getSimpleName() + ": " + thrown.getMessage());
    }

    /**
     * The same key and value would be refused again. That holds for a violation whose outcome is unknown too, since only an
     * earlier try is in doubt there.
     */
    public boolean entryIsAtFault() {
        return code.startsWith("KEY_")
                || code.startsWith("VALUE_")
                || code.equals(ErrorCode.SCHEMA_MISSING.name())
                || FAULT_OF_ROW.matcher(sqlState()).matches();
    }

    /** Whether the entry violates a constraint that a write of another row could satisfy. */
    public boolean dependsOnOtherRows() {
        return Set.of(FOREIGN_KEY_VIOLATION, UNIQUE_VIOLATION, EXCLUSION_VIOLATION)
                .contains(sqlState());
    }

    public boolean isOfMissingPartition() {
        return sqlState().equals(MissingPartitions.REFUSED);
    }

    public boolean violatesForeignKey() {
        return sqlState().equals(FOREIGN_KEY_VIOLATION);
    }

    /** Is empty unless PostgreSQL refused the write. Only the message reaches a client, so the state is read from it. */
    private String sqlState() {
        Matcher state = SQL_STATE.matcher(message);
        return code.equals(ErrorCode.DATABASE_REFUSED.name()) && state.find() ? state.group(1) : "";
    }

    /** The user lacks a right, so neither another try nor another entry would succeed. */
    public boolean isDenial() {
        return code.equals(ErrorCode.ACCESS_DENIED.name());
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
