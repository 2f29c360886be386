package io.throughline.admin.setup;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.schema.ShardSessions;
import io.throughline.mapstore.schema.SqlReason;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.Succession;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * The administrator's connections to those servers of one shard that answer. Exactly one of them is a primary, and former primaries are
 * left out. Not thread-safe. */
public final class AdministratorSessions implements AutoCloseable {

    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(60);

    /** The database is missing, pg_hba.conf has no line for it, or the role may not connect to it. */
    private static final Set<String> ANOTHER_DATABASE_MAY_WORK = Set.of("3D000", "28000", "42501");

    private static final String HAS_DATABASE = "SELECT EXISTS (SELECT FROM pg_database WHERE datname = ?)";

    private final GridConfig config;
    private final ShardConfig shard;
    private final Administrator administrator;
    private final ShardSessions sessions = new ShardSessions();
    private final List<HostAndPort> primaries = new ArrayList<>();
    private final List<HostAndPort> standbys = new ArrayList<>();

    private AdministratorSessions(GridConfig config, ShardConfig shard, Administrator administrator) {
        this.config = config;
        this.shard = shard;
        this.administrator = administrator;
    }

    /** @throws StartRefusedException unless exactly one primary lets the administrator in */
    public static AdministratorSessions open(GridConfig config, ShardConfig shard, Administrator administrator) {
        AdministratorSessions opened = new AdministratorSessions(config, shard, administrator);
        try {
            opened.connectAll();
            return opened;
        } catch (RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    private void connectAll() {
        List<String> failures = new ArrayList<>();
        List<String> refusedPasswords = new ArrayList<>();
        Succession succession = new Succession(shard);
        for (HostAndPort host : shard.hosts()) {
            try {
                sessions.add(where(host), logIn(host));
            } catch (SQLException e) {
                RefusedPassword.explain(shard.name() + " at " + host, administrator, e)
                        .ifPresent(refusedPasswords::add);
                failures.add(host + ": " + SqlReason.of(e));
                continue;
            }
            boolean standby = on(host, "asking for its role", connection -> {
                refuseUnfit(host, connection);
                succession.read(host, connection);
                return Queries.holds(connection, "SELECT pg_is_in_recovery()");
            });
            (standby ? standbys : primaries).add(host);
        }
        for (HostAndPort host : List.copyOf(primaries)) {
            succession.asFormerPrimary(host).ifPresent(verdict -> {
                primaries.remove(host);
                failures.add(host + " " + verdict);
            });
        }
        standbys.forEach(standby -> failures.add(standby + " is a standby"));
        if (primaries.isEmpty() && !refusedPasswords.isEmpty()) {
            throw new StartRefusedException(refusedPasswords.get(0));
        }
        if (primaries.isEmpty()) {
            throw new StartRefusedException(
                    shard.name() + ": no primary lets in " + user() + ": " + String.join("; ", failures));
        }
        if (primaries.size() > 1) {
            // A standby can't be made before the preparation has created the role that it follows with.
            throw new StartRefusedException(shard.name() + ": " + UnfitServers.severalPrimaries(primaries)
                    + "Stop all but the one to keep, and run this again");
        }
    }

    private void refuseUnfit(HostAndPort host, Connection connection) throws SQLException {
        int version = connection.getMetaData().getDatabaseMajorVersion();
        if (version < UnfitServers.OLDEST_VERSION) {
            throw new StartRefusedException(where(host) + ": " + UnfitServers.tooOld(version));
        }
        String role = Queries.one(connection, "SELECT session_user");
        if (!role.equals(user())) {
            throw new StartRefusedException(where(host) + ": the login " + user() + " leads to the role " + role
                    + ", so a pooler that renames logins is in between, as Supabase's does. The grid's roles must log in"
                    + " under their own names. Use the address of the server itself, which Supabase calls the direct"
                    + " connection");
        }
    }

    /** Opens one more connection, which the caller closes. */
    Connection logIn(HostAndPort host) throws SQLException {
        List<String> databases = Stream.of(
                        administrator.database(), "postgres", config.database().name())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        List<SQLException> failures = new ArrayList<>();
        for (String database : databases) {
            try {
                return logIn(host, database);
            } catch (SQLException e) {
                if (!ANOTHER_DATABASE_MAY_WORK.contains(String.valueOf(e.getSQLState()))) {
                    throw e;
                }
                failures.add(e);
            }
        }
        throw failures.get(0);
    }

    /** Opens one more connection, which the caller closes. */
    public Connection logIn(HostAndPort host, String database) throws SQLException {
        // PgBouncer hides the SQLState of a failed login, and can refuse further ones for server_login_retry.
        if (primaries.contains(host)
                && !on(
                        host,
                        "looking for the database",
                        connection -> Queries.holds(connection, HAS_DATABASE, database))) {
            throw new SQLException("database \"" + database + "\" does not exist", "3D000");
        }
        return source(host, database).getConnection();
    }

    public DataSource source(HostAndPort host, String database) {
        ConnectionsConfig patient = config.connections().withSocketTimeout(SOCKET_TIMEOUT);
        return new ShardConnections(database, administrator.credentials(), patient, "throughline init").host(host);
    }

    ShardConfig shard() {
        return shard;
    }

    public String user() {
        return administrator.credentials().user();
    }

    public HostAndPort primary() {
        return primaries.get(0);
    }

    /** The standbys first, then the primary. */
    List<HostAndPort> servers() {
        return Stream.concat(standbys.stream(), primaries.stream()).toList();
    }

    String where(HostAndPort host) {
        return shard.name() + ", " + host;
    }

    /** @param what completes "… failed" */
    public <T> T on(HostAndPort host, String what, ShardSessions.Work<T> work) {
        return sessions.on(where(host), what, work);
    }

    @Override
    public void close() {
        sessions.close();
    }
}
