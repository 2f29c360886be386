package io.throughline.client.direct;

import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.row.RowOperation.Verb;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Why a user may not do something, in the words of its error. */
record Denial(String what, String wayOut) {

    static Denial ofLogin(String user, String shard, SQLException failure) {
        Throwable reason = Objects.requireNonNullElse(failure.getCause(), failure);
        return new Denial(
                "user '" + user + "' cannot log in to " + shard + ": " + reason.getMessage(),
                "Check the password, the role's LOGIN and CONNECT, and the shard's pg_hba.conf.");
    }

    static Denial ofRole(String user, String shard) {
        return new Denial(
                "role '" + user + "' is no user of this grid on " + shard,
                "It needs LOGIN, a password that has not expired, and the rights that './grid users add' gives.");
    }

    static Denial ofGrants(String user, String table, Verb verb, List<String> missing) {
        String right = switch (verb) {
            case LOAD -> "'read'";
            case PUT -> "'write'";
            case REMOVE ->
                Collections.disjoint(missing, Right.DELETE.privileges())
                        ? "'write', which a resilient map's remove needs for its tombstone. An IMap's delete works without it"
                        : "'delete'";
        };
        return new Denial("user '" + user + "' lacks the right " + right, needs(user, table, missing));
    }

    /** The statement may also have failed on a sequence, a policy or the table of a trigger. */
    static Denial ofStatement(String user, String table, List<String> privileges, SQLException failure) {
        return new Denial(
                "PostgreSQL denied it to user '" + user + "': " + failure.getMessage(), needs(user, table, privileges));
    }

    private static String needs(String user, String table, List<String> privileges) {
        return "It needs GRANT " + String.join(", ", privileges) + " ON " + table + " TO " + TableShape.quoted(user)
                + " on every shard of the map, and the use of its schema and of what the table calls. See './grid users add --help'.";
    }
}
