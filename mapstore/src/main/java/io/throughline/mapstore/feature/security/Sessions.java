package io.throughline.mapstore.feature.security;

import com.hazelcast.internal.nio.Connection;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.reader.LiveSecurity;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clients that have logged in to this member. A listener, a waiting call or an open transaction is checked only when it begins, so a
 * user who loses any right loses the connections too. The client connects again, and gets what it may still have. Thread-safe.
 */
final class Sessions {

    /** One connection of a client. */
    static final class Session {
        private final Connection connection;
        private final InetAddress address;
        private final UUID client;
        private final boolean encrypted;
        private volatile @Nullable User user;

        Session(Connection connection, InetAddress address, UUID client, boolean encrypted, @Nullable User user) {
            this.connection = connection;
            this.address = address;
            this.client = client;
            this.encrypted = encrypted;
            this.user = user;
        }

        /** Returns null for an anonymous client, which may do anything until the mode is {@code require}. */
        @Nullable
        User user() {
            return user;
        }

        boolean isOf(@Nullable String name, UUID id) {
            User known = user;
            return known != null && known.name().equals(name) && client.equals(id);
        }

        private String who() {
            User known = user;
            return known == null ? "an anonymous client" : "user '" + known.name() + "'";
        }

        private boolean isProtected(SecurityConfig settings) {
            return user != null && (encrypted || settings.excusesFromTls(address));
        }

        @Override
        public String toString() {
            return who() + " at " + address.getHostAddress() + (encrypted ? "" : " without TLS");
        }
    }

    private static final Logger log = LoggerFactory.getLogger(Security.class);

    private final Map<Connection, Session> byConnection = new ConcurrentHashMap<>();
    private final LiveSecurity settings;
    private final Function<String, @Nullable User> users;

    Sessions(LiveSecurity settings, Function<String, @Nullable User> users) {
        this.settings = settings;
        this.users = users;
    }

    @Nullable
    Session of(Connection connection) {
        return byConnection.get(connection);
    }

    /** Returns false if another user's client has the same UUID. Hazelcast knows the owner of a lock by that alone. */
    synchronized boolean add(Session session) {
        if (byConnection.values().stream()
                .anyMatch(other -> other.client.equals(session.client)
                        && other.connection.isAlive()
                        && !other.who().equals(session.who()))) {
            return false;
        }
        byConnection.put(session.connection, session);
        review(session);
        return true;
    }

    /** Must be called when the users or the settings have changed, and now and then to forget closed connections. */
    synchronized void review() {
        byConnection.values().forEach(this::review);
    }

    private void review(Session session) {
        User before = session.user;
        if (!session.connection.isAlive()) {
            byConnection.remove(session.connection);
        } else if (settings.current().isRequired() && !session.isProtected(settings.current())) {
            end(session, "the grid now requires a login and TLS");
        } else if (before != null) {
            User now = users.apply(before.name());
            if (now == null) {
                end(session, "the role may no longer log in");
            } else if (now.equals(before) || now.covers(before)) {
                session.user = now;
            } else {
                end(session, "the user has lost a right");
            }
        }
    }

    private void end(Session session, String reason) {
        log.info("The connection of {} is closed, because {}.", session, reason);
        session.connection.close(reason, null);
        byConnection.remove(session.connection);
    }

    /** Describes the connections that {@code mode: require} would close. */
    List<String> unprotected() {
        return byConnection.values().stream()
                .filter(session -> session.connection.isAlive() && !session.isProtected(settings.current()))
                .map(Session::toString)
                .sorted()
                .toList();
    }
}
