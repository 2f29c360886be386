package io.throughline.mapstore.shard;

import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.HostAndPort;
import java.nio.file.Path;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.ssl.DefaultJavaSSLFactory;

/** Tells pgjdbc how throughline.yaml says to reach a server, so that members, clients and commands all check the same. Stateless. */
public final class DriverSettings {

    private DriverSettings() {}

    /** Returns a data source that has the host, the connect timeout and the TLS settings. */
    public static PGSimpleDataSource of(HostAndPort host, ConnectionsConfig connections) {
        PGSimpleDataSource driver = new PGSimpleDataSource();
        driver.setServerNames(new String[] {host.hostInUrl()});
        driver.setPortNumbers(new int[] {host.port()});
        driver.setConnectTimeout((int) connections.connectTimeout().toSeconds());
        driver.setSslResponseTimeout((int) connections.connectTimeout().toMillis());
        driver.setSslMode(connections.tls().sslmode());
        driver.setChannelBinding(connections.channelBinding().key());
        Path rootCertificate = connections.rootCertificate();
        if (rootCertificate != null) {
            driver.setSslRootCert(rootCertificate.toString());
        } else if (connections.trustsSystemRoots()) {
            trustSystemRoots(driver);
        }
        return driver;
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
