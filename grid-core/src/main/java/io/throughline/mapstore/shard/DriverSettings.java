package io.throughline.mapstore.shard;

import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Tls;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.ssl.DefaultJavaSSLFactory;
import org.postgresql.util.PSQLState;

/** Tells pgjdbc how throughline.yaml says to reach a server, so that members, clients and commands all check the same. Stateless. */
public final class DriverSettings {

    private DriverSettings() {}

    /** Returns a data source that has the host, the connect timeout and the TLS settings. */
    public static PGSimpleDataSource of(HostAndPort host, ConnectionsConfig connections) {
        Tls tls = connections.tls().towards(host);
        boolean verifiesUnasked = connections.tls() == Tls.UNSTATED && tls.verifies();
        PGSimpleDataSource driver = verifiesUnasked ? new VerifyingByDefault() : new PGSimpleDataSource();
        driver.setServerNames(new String[] {host.hostInUrl()});
        driver.setPortNumbers(new int[] {host.port()});
        driver.setConnectTimeout((int) connections.connectTimeout().toSeconds());
        driver.setSslResponseTimeout((int) connections.connectTimeout().toMillis());
        driver.setSslMode(tls.sslmode());
        driver.setChannelBinding(connections.channelBinding().key());
        Path rootCertificate = connections.rootCertificate();
        if (connections.tls() == Tls.UNSTATED && !verifiesUnasked) {
            return driver;
        }
        if (rootCertificate != null) {
            driver.setSslRootCert(rootCertificate.toString());
        } else if (connections.trustsSystemRoots()) {
            trustSystemRoots(driver);
        }
        return driver;
    }

    /** Says why TLS is demanded, because nobody has asked for it. */
    private static final class VerifyingByDefault extends PGSimpleDataSource {

        @Override
        public Connection getConnection(@Nullable String user, @Nullable String password) throws SQLException {
            try {
                return super.getConnection(user, password);
            } catch (SQLException failure) {
                // pgjdbc has no SQLState for these, and pg_hba.conf's refusals have one of their own (MakeSSL.convert,
                // 42.7.15).
                boolean aboutTls = PSQLState.CONNECTION_REJECTED.getState().equals(failure.getSQLState())
                        || (PSQLState.CONNECTION_FAILURE.getState().equals(failure.getSQLState())
                                && (failure.getCause() == null || failure.getCause() instanceof SSLException));
                if (!aboutTls) {
                    throw failure;
                }
                throw new SQLException(
                        failure.getMessage()
                                + " (A secure grid verifies a PostgreSQL server beyond loopback. Name its authority in"
                                + " connections.root-certificate, or ask for less in connections.tls. In a URL, write sslmode=verify-full&sslrootcert=FILE, or a weaker sslmode)",
                        failure.getSQLState(),
                        failure);
            }
        }
    }

    /** pgjdbc would take "system" for a file's name. It checks the host's name with either factory ({@code MakeSSL.convert}). */
    private static void trustSystemRoots(PGSimpleDataSource driver) {
        String bundle = System.getenv("SSL_CERT_FILE"); // libpq and Python follow this variable of OpenSSL's too.
        if (bundle == null || bundle.isEmpty()) {
            driver.setSslfactory(DefaultJavaSSLFactory.class.getName());
        } else {
            driver.setSslRootCert(bundle);
        }
    }
}
