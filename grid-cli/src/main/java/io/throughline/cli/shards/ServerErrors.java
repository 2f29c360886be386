package io.throughline.cli.shards;

import io.throughline.admin.Poolers;
import io.throughline.admin.ShardRecords;
import io.throughline.cli.terminal.Sentence;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.shard.MissingPartitions;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;

/** What the errors of a PostgreSQL server mean for a command, by their SQLState (PostgreSQL's manual, appendix A). Stateless. */
public final class ServerErrors {

    /** The role lacks the right, or the service does not implement the function, as Aurora doesn't for those about the WAL. */
    private static final Set<String> NOT_AVAILABLE = Set.of("42501", "42883", "0A000", "55000");

    private ServerErrors() {}

    /** Whether the server is up and turned the command away. A lost connection (08) or a start or stop (57P) is no refusal. */
    static boolean isRefusal(SQLException failure) {
        String state = state(failure);
        return !state.isEmpty() && !state.startsWith("08") && !state.startsWith("57P");
    }

    /** Whether trying again is useless until somebody changes a password, pg_hba.conf, a right, throughline.yaml or a pooler, or reopens partitions. */
    public static boolean isLasting(SQLException failure) {
        return state(failure).startsWith("28")
                || Set.of("3D000", "42501", ShardRecords.WRONG_FILE, MissingPartitions.REFUSED)
                        .contains(state(failure))
                || Poolers.isRefusal(failure);
    }

    /** Whether a function or view can't be used on this server. */
    static boolean isNotAvailable(SQLException failure) {
        return NOT_AVAILABLE.contains(state(failure));
    }

    /** Returns the server's message in one line, followed by the way out if one is known. */
    public static String explain(SQLException failure) {
        String message =
                String.valueOf(failure.getMessage()).lines().findFirst().orElse("no answer");
        String advice = switch (state(failure)) {
            case "53300" -> "Its connections are used up: raise max_connections or the role's limit, or close some";
            case "28P01" -> "Check the password that 'database' in throughline.yaml points to, or --password-file";
            case "28000" -> "Check that pg_hba.conf admits this role from this machine";
            case "3D000" -> "Check database.name in throughline.yaml; 'grid-member init --apply' creates the database";
            case RoutesTable.NOT_SERVED ->
                "'./grid doctor' shows whether a move is unfinished or the shard was restored";
            default -> "";
        };
        return advice.isEmpty() ? message : Sentence.of(message) + " " + advice;
    }

    private static String state(SQLException failure) {
        return Objects.requireNonNullElse(failure.getSQLState(), "");
    }
}
