package io.throughline.spring.transaction;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Finds a transaction that PostgreSQL will roll back because the application has swallowed an error. Its commit then succeeds, so Spring
 * cannot tell. Thread-safe.
 */
final class AbortedConnections {

    private static final String PACKAGE = "org.springframework.jdbc.datasource.";

    private final @Nullable Method handleOf = Callbacks.isPresent(PACKAGE + "ConnectionHolder")
            ? Callbacks.method(PACKAGE + "ConnectionHolder", "getConnectionHandle")
            : null;

    /** @param resources what Spring has bound to the transaction. The managers for JDBC, JPA and JTA all bind their connections. */
    boolean anyIn(Collection<?> resources) {
        Method ofHolder = handleOf;
        return ofHolder != null
                && resources.stream()
                        .filter(ofHolder.getDeclaringClass()::isInstance)
                        .map(holder -> ReflectionUtils.invokeMethod(ofHolder, holder))
                        .anyMatch(handle -> handle != null && isAborted(handle));
    }

    private static boolean isAborted(Object handle) {
        try {
            Connection connection = (Connection)
                    Callbacks.call(Callbacks.method(PACKAGE + "ConnectionHandle", "getConnection"), handle);
            if (connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute("SELECT 1");
                }
            }
            return false;
        } catch (SQLException | RuntimeException _) {
            // Whatever the failure, storing no result is safe.
            return true;
        }
    }
}
