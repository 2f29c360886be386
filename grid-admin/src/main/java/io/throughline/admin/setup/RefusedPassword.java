package io.throughline.admin.setup;

import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.schema.SqlReason;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells a missing or wrong password from the other reasons for which an administrator reaches no primary. */
public final class RefusedPassword {

    private RefusedPassword() {}

    /** Returns sentences without the last full stop, or nothing if the password is not at fault. */
    public static Optional<String> explain(String where, Administrator administrator, SQLException failure) {
        // A search for the primary carries each host's answer as a suppressed exception.
        if (Stream.concat(Stream.of(failure), Stream.of(failure.getSuppressed()))
                .noneMatch(RefusedPassword::isRefusal)) {
            return Optional.empty();
        }
        String password = "The password of " + administrator.credentials().user();
        String option = administrator.passwordOption();
        if (administrator.credentials().password().value().isEmpty()) {
            return Optional.of(password + " is missing, and " + where + " asks for it"
                    + (option == null ? "" : ". Give it with " + option));
        }
        return Optional.of(
                password + " was refused. " + (option == null ? "" : "Give the right one with " + option + ". ") + where
                        + " answers: " + SqlReason.of(failure));
    }

    private static boolean isRefusal(Throwable answer) {
        String message = String.valueOf(answer.getMessage());
        return answer instanceof SQLException failure
                && switch (String.valueOf(failure.getSQLState())) {
                    case "28P01" -> true;
                    // The driver gives up by itself without a password. It has the same state for a server without TLS.
                    case "08004" -> message.contains("no password") || message.contains("password is an empty string");
                    // PgBouncer gives all its errors one state.
                    case "08P01" -> message.contains("authentication failed");
                    default -> false;
                };
    }
}
