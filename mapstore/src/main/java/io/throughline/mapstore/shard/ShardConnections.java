package io.throughline.mapstore.shard;

import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.nio.file.Path;
import java.time.Duration;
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
        return source(host, "any", connections.socketTimeout());
    }

    /** To this host while it is a standby; else it opens none. Whoever reads there has the primary to go to, and doesn't wait for long. */
    public DataSource standbyAt(HostAndPort host) {
        return source(host, "secondary", STANDBY_PATIENCE);
    }

    private DataSource source(HostAndPort host, String serverType, Duration socketTimeout) {
        PGSimpleDataSource driver = new PGSimpleDataSource();
        driver.setServerNames(new String[] {host.hostInUrl()});
        driver.setPortNumbers(new int[] {host.port()});
        driver.setTargetServerType(serverType);
        driver.setDatabaseName(database);
        driver.setApplicationName(applicationName);
        driver.setConnectTimeout((int) connections.connectTimeout().toSeconds());
        driver.setSslResponseTimeout((int) connections.connectTimeout().toMillis());
        driver.setSocketTimeout((int) loginPatience(socketTimeout).toSeconds());
        driver.setTcpKeepAlive(true);
        driver.setSocketFactory(LingeringSocketFactory.class.getName());
        driver.setSslMode(connections.tls().sslmode());
        Path rootCertificate = connections.rootCertificate();
        if (rootCertificate != null) {
            driver.setSslRootCert(rootCertificate.toString());
        }
        return new ShardDataSource(driver, credentials, socketTimeout);
    }

    /**
     * The kernel of a frozen server still accepts connections, so only the socket timeout ends a login there. A migration's socket
     * timeout is made for slow statements, and is far too long for that.
     */
    private Duration loginPatience(Duration socketTimeout) {
        Duration longest = connections.connectTimeout().multipliedBy(3);
        return socketTimeout.compareTo(longest) < 0 ? socketTimeout : longest;
    }
}
