package io.throughline.admin.users;

import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.schema.SqlReason;
import io.throughline.mapstore.shard.DriverSettings;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Logs in as a user in the way that members do, at the addresses of throughline.yaml. A PgBouncer there may answer from its own
 * {@code auth_file}, without asking PostgreSQL.
 *
 * @param notes gets what could not be checked
 */
record PasswordTrial(GridConfig config, Credentials user, Consumer<String> faults, Consumer<String> notes) {

    /** A pooler with {@code auth_query} asks its standby, which may not have replayed the change yet. */
    private static final int TRIES_ON_STANDBY = 10;

    private static final Duration BETWEEN_TRIES = Duration.ofMillis(500);

    /** Members ask only primaries, but a standby's pooler becomes that of the primary in a failover. */
    void at(String shard, HostAndPort host, boolean primary) {
        SQLException failure = logIn(host);
        for (int tries = 1; !primary && tries < TRIES_ON_STANDBY && isPoolersRefusal(failure); tries++) {
            LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
            failure = logIn(host);
        }
        if (failure == null) {
            return;
        }
        String refuses = shard + ": " + host + " refuses the password of " + user.user() + ": " + SqlReason.of(failure);
        if (isPoolersRefusal(failure)) {
            faults.accept(
                    refuses
                            + ". That is a pooler with its own list of passwords, so an earlier password is still valid there."
                            + " Put the new one into its auth_file and reload it, or use auth_query (docs/operations/postgresql.md#connection-poolers).");
        } else if (!"28P01".equals(failure.getSQLState())) {
            notes.accept(shard + ": the password could not be tried at " + host + " from this machine: "
                    + SqlReason.of(failure) + ".");
        } else if (primary) {
            faults.accept(
                    refuses + ". Run 'users add' with --reset-password, and check the role's line in pg_hba.conf.");
        }
    }

    /** PostgreSQL has class 28 for a failed login. PgBouncer gives all its errors one state. */
    private static boolean isPoolersRefusal(@Nullable SQLException failure) {
        return failure != null
                && "08P01".equals(failure.getSQLState())
                && String.valueOf(failure.getMessage()).matches("(?is).*(authentication failed|no such user).*");
    }

    private @Nullable SQLException logIn(HostAndPort host) {
        PGSimpleDataSource driver = DriverSettings.of(host, config.connections());
        driver.setDatabaseName(config.database().name());
        driver.setApplicationName("throughline users");
        driver.setSocketTimeout((int) config.connections().connectTimeout().toSeconds());
        driver.setRequireAuth("scram-sha-256,md5,password");
        try {
            driver.getConnection(user.user(), user.password().value()).close();
            return null;
        } catch (SQLException failure) {
            return failure;
        }
    }
}
