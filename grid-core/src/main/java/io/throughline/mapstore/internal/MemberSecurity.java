package io.throughline.mapstore.internal;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.SecurityConfig;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The logins and rights of a secure member, for its health port and its commands. It is kept in the member's user context. Thread-safe. */
public interface MemberSecurity {

    String KEY = MemberSecurity.class.getName();

    /** Clients know a secure member by this attribute. Other releases read it, so it must not change. */
    String ATTRIBUTE = "throughline.security";

    /** Names the log's marker of failed logins and denials. They have limits of their own, so a member's log must not summarize them. */
    String LOG_MARKER = "SECURITY";

    /** Returns nothing if the grid is not secure. */
    static Optional<MemberSecurity> of(HazelcastInstance member) {
        return Optional.ofNullable((MemberSecurity) member.getUserContext().get(KEY));
    }

    /** The outcome of a login. */
    enum Login {
        ACCEPTED(""),
        REFUSED("the name or the password is wrong, or the role is no user of this grid. The member's log says which"),
        THROTTLED("too many logins have failed or are waiting. Try again in a few seconds"),
        UNCHECKED("no shard could check the password. Try again when a primary takes connections");

        private final String reason;

        Login(String reason) {
            this.reason = reason;
        }

        /** Returns what the caller may be told. */
        public String reason() {
            return reason;
        }
    }

    /**
     * What stands between this member and {@code mode: require}.
     *
     * @param unprotectedClients describes each connection of a client that this mode would close
     * @param plainMembers the number of connections to other members without TLS
     * @param certificatesEnd when the first of the certificates in use expires
     */
    record Status(
            SecurityConfig.Mode mode, List<String> unprotectedClients, int plainMembers, Instant certificatesEnd) {}

    /** Returns the settings that are in force. */
    SecurityConfig settings();

    Status status();

    /** Checks, counts and logs a login. This call does not block, and its result does not fail. */
    CompletableFuture<Login> logIn(String user, String password, InetAddress from);

    /**
     * Checks a right of a user who has logged in, and counts and logs a denial.
     *
     * @param map null for a right that concerns no map
     * @throws io.throughline.mapstore.RefusedException if the user lacks the right
     */
    void require(String user, Right right, @Nullable String map);
}
