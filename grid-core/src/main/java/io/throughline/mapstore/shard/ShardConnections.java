package io.throughline.mapstore.shard;

import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Makes the data source of a shard's primary, whichever of its hosts that is. Stateless.
 *
 * @param applicationName what {@code pg_stat_activity} shows
 */
public record ShardConnections(
        String database, Credentials credentials, ConnectionsConfig connections, String applicationName) {

    private static final Duration STANDBY_PATIENCE = Duration.ofSeconds(1);

    /** Each connection that it opens is to the host that is primary then. Opens none itself. */
    public ShardPrimary primaryOf(ShardConfig shard) {
        return new ShardPrimary(shard, this::host);
    }

    /** To this one host, be it primary or standby. Opens no connection itself. */
    public DataSource host(HostAndPort host) {
        return source(host, "any", loginPatience(), connections.socketTimeout());
    }

    /** To this host while it is a standby; else it opens none. Whoever reads there has the primary to go to, and doesn't wait for long. */
    public DataSource standbyAt(HostAndPort host) {
        return source(host, "secondary", STANDBY_PATIENCE, STANDBY_PATIENCE);
    }

    private DataSource source(HostAndPort host, String serverType, Duration loginPatience, Duration socketTimeout) {
        PGSimpleDataSource driver = DriverSettings.of(host, connections);
        driver.setTargetServerType(serverType);
        driver.setDatabaseName(database);
        driver.setApplicationName(applicationName);
        driver.setSocketTimeout((int) loginPatience.toSeconds());
        driver.setTcpKeepAlive(true);
        driver.setSocketFactory(LingeringSocketFactory.class.getName());
        return new ShardDataSource(driver, credentials, socketTimeout);
    }

    /**
     * The kernel of a frozen server still accepts connections, so only the socket timeout ends a login there. A migration's socket
     * timeout is made for slow statements, and is far too long for that. A server that sleeps while idle wakes up during the login, so
     * the login gets at least the connect timeout.
     */
    private Duration loginPatience() {
        Duration wanted = Collections.max(List.of(connections.socketTimeout(), connections.connectTimeout()));
        Duration longest = connections.connectTimeout().multipliedBy(3);
        return wanted.compareTo(longest) < 0 ? wanted : longest;
    }
}
