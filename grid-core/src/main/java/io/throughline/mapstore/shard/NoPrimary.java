package io.throughline.mapstore.shard;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Turns the failures of all hosts of a shard into the one exception that the caller sees. */
public final class NoPrimary {

    private static final String UNABLE_TO_CONNECT = "08001";

    /** The driver has given up a login, for example because it has no password, or because the server offers no TLS. */
    private static final String CONNECTION_REJECTED = "08004";

    /** The server is starting, recovering or shutting down. */
    private static final String CANNOT_CONNECT_NOW = "57P03";

    /** No entry in pg_hba.conf, and too many connections. Passwords and databases are the same on all hosts of a shard. */
    private static final Set<String> OF_ONE_SERVER = Set.of("28000", "53300");

    /** The answer of a host that is in recovery. */
    static final class StandbyHost extends SQLException {
        private static final long serialVersionUID = 1L;

        StandbyHost() {
            super("is a standby or read-only", UNABLE_TO_CONNECT);
        }
    }

    /** The answer of a host that is not in recovery, and takes no writes. */
    static final class ReadOnlyHost extends SQLException {
        private static final long serialVersionUID = 1L;

        private final transient HostAndPort host;

        ReadOnlyHost(HostAndPort host) {
            super(
                    "is read-only (default_transaction_read_only), and serves reads only while all other hosts answer as standbys",
                    UNABLE_TO_CONNECT);
            this.host = host;
        }
    }

    /** The answer of a host that was replaced as the primary, and does not know it. */
    static final class FormerHost extends SQLException {
        private static final long serialVersionUID = 1L;

        private final transient HostAndPort host;

        FormerHost(HostAndPort host, int timeline, String evidence) {
            super(describe(timeline, evidence), UNABLE_TO_CONNECT);
            this.host = host;
        }

        static String describe(int timeline, String evidence) {
            return "is a former primary: it is on timeline " + timeline + ", and " + evidence;
        }
    }

    private NoPrimary() {}

    /** Returns what a failed search has said about this host, if it was a former primary. */
    public static Optional<String> asFormerPrimary(SQLException summary, HostAndPort host) {
        return Stream.of(summary.getSuppressed())
                .filter(answer -> answer instanceof FormerHost former && host.equals(former.host))
                .map(answer -> String.valueOf(answer.getMessage()))
                .findFirst();
    }

    /**
     * Returns the read-only host of a failed search, if all other hosts have answered as standbys. A host that gave any other answer, or
     * none, may have taken over.
     */
    static Optional<HostAndPort> onlyPrimary(SQLException summary) {
        List<Throwable> others = Stream.of(summary.getSuppressed())
                .filter(answer -> !(answer instanceof StandbyHost))
                .toList();
        return others.size() == 1 && others.get(0) instanceof ReadOnlyHost only
                ? Optional.of(only.host)
                : Optional.empty();
    }

    /** Tells whether a failed search met a running server, with which the driver could not agree on a login. */
    public static boolean isRejectedLogin(SQLException summary) {
        return Stream.of(summary.getSuppressed()).anyMatch(NoPrimary::isRejection);
    }

    private static boolean isRejection(Throwable answer) {
        return answer instanceof SQLException failure && CONNECTION_REJECTED.equals(failure.getSQLState());
    }

    /** The failure of a host that lets the role in and is not the primary. */
    static SQLException otherRole(String what) {
        return new SQLException(what, UNABLE_TO_CONNECT);
    }

    /**
     * A server that refuses the login may well be the primary, so its refusal says more than "no primary" does. But a refusal that
     * depends on one server's settings is not the shard's answer while another host is down, because that host may be the primary.
     */
    static SQLException of(ShardConfig shard, Map<HostAndPort, SQLException> failures) {
        boolean anyDown = failures.values().stream().anyMatch(NoPrimary::isDown);
        for (HostAndPort host : shard.hosts()) {
            SQLException failure = Objects.requireNonNull(failures.get(host));
            if (isUnreachable(failure)) {
                continue;
            }
            if (!OF_ONE_SERVER.contains(String.valueOf(failure.getSQLState())) || failures.size() == 1) {
                return failure;
            }
            if (!anyDown) {
                return new SQLException(host + " answers: " + failure.getMessage(), failure.getSQLState());
            }
        }
        return summary(shard, failures);
    }

    private static boolean isDown(SQLException failure) {
        return isUnreachable(failure) && !isOtherRole(failure);
    }

    private static boolean isOtherRole(SQLException failure) {
        return UNABLE_TO_CONNECT.equals(failure.getSQLState()) && failure.getCause() == null;
    }

    /** Whether the failure is of the kind that a failover ends: no server, a server that is starting, or a standby. */
    static boolean isUnreachable(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        return state.startsWith("08") || state.equals(CANNOT_CONNECT_NOW);
    }

    private static SQLException summary(ShardConfig shard, Map<HostAndPort, SQLException> failures) {
        String answers = shard.hosts().stream()
                .map(host -> host + " " + answer(Objects.requireNonNull(failures.get(host))))
                .collect(joining("; "));
        // A host tells its role only after the login, so one that has rejected the login may be the primary.
        boolean rejected = failures.values().stream().anyMatch(NoPrimary::isRejection);
        String problem = rejected ? " did not accept the login: " : " has no primary: ";
        SQLException summary = new SQLException(shard.name() + problem + answers, UNABLE_TO_CONNECT);
        failures.values().forEach(summary::addSuppressed);
        return summary;
    }

    private static String answer(SQLException failure) {
        Throwable cause = failure.getCause();
        if (cause instanceof SocketTimeoutException) {
            return "does not answer";
        }
        if (cause instanceof UnknownHostException) {
            return "is an unknown host";
        }
        if (!UNABLE_TO_CONNECT.equals(failure.getSQLState())) {
            return "answers: " + failure.getMessage();
        }
        return cause == null ? String.valueOf(failure.getMessage()) : "can't be reached: " + cause.getMessage();
    }
}
