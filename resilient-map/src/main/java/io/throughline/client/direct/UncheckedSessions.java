package io.throughline.client.direct;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.postgresql.jdbc.PgConnection;

/** A client's connections to one primary that were opened before {@code shards enable}, which ends their sessions. Thread-safe. */
final class UncheckedSessions {

    /** The driver changes a socket's timeout while it looks at it. Its own lock does not keep these methods out meanwhile. */
    private static final Set<String> USING_THE_TIMEOUT = Set.of("getNetworkTimeout", "setNetworkTimeout", "isValid");

    private final Map<PgConnection, Lock> timeoutLocks = new ConcurrentHashMap<>();

    /** Returns the connection to use in its place. */
    Connection add(Connection connection) throws SQLException {
        Lock lock = new ReentrantLock(); // A monitor would pin a virtual thread during isValid.
        timeoutLocks.keySet().removeIf(earlier -> earlier.getQueryExecutor().isClosed());
        timeoutLocks.put(connection.unwrap(PgConnection.class), lock);
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    if (!USING_THE_TIMEOUT.contains(method.getName())) {
                        return call(connection, method, arguments);
                    }
                    lock.lock();
                    try {
                        return call(connection, method, arguments);
                    } finally {
                        lock.unlock();
                    }
                });
    }

    private static @Nullable Object call(Connection connection, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(connection, arguments);
        } catch (InvocationTargetException failure) {
            throw failure.getTargetException();
        }
    }

    boolean has(Connection connection) throws SQLException {
        return timeoutLocks.containsKey(connection.unwrap(PgConnection.class));
    }

    /** Makes all open connections check, because the shard has shown its routes. */
    void clear() {
        timeoutLocks.clear();
    }

    /** Tells whether the server has ended one of them. This looks at their sockets, and sends nothing. */
    boolean anyHasEnded() {
        for (Map.Entry<PgConnection, Lock> session : timeoutLocks.entrySet()) {
            session.getValue().lock();
            try {
                if (!session.getKey().isClosed()) {
                    session.getKey().getNotifications();
                }
            } catch (SQLException ended) {
                return true;
            } finally {
                session.getValue().unlock();
            }
        }
        return false;
    }
}
