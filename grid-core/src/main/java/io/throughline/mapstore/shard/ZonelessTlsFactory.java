package io.throughline.mapstore.shard;

import java.io.IOException;
import java.net.Socket;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Properties;
import javax.net.ssl.SSLSocket;
import org.postgresql.PGProperty;
import org.postgresql.core.SocketFactoryFactory;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.ssl.LibPQFactory;
import org.postgresql.ssl.WrappedFactory;

/**
 * Puts a {@link ZonelessLogin} in front of the encryption. The factory that the driver would have used still makes the socket, and so
 * checks the certificates. The driver creates one of these for each connection.
 */
public final class ZonelessTlsFactory extends WrappedFactory {

    private final Properties settings;

    public ZonelessTlsFactory(Properties driver) {
        this.settings = new Properties(driver);
        PGProperty.SSL_FACTORY.set(settings, PGProperty.SOCKET_FACTORY_ARG.getOrDefault(driver));
    }

    /** A data source passes on only the properties that it knows, so an unused one carries the name of the earlier factory. */
    static void putInto(PGSimpleDataSource driver) {
        String earlier = Objects.requireNonNullElse(driver.getSslfactory(), LibPQFactory.class.getName());
        if (!earlier.equals(ZonelessTlsFactory.class.getName())) {
            driver.setSocketFactoryArg(earlier);
            driver.setSslfactory(ZonelessTlsFactory.class.getName());
        }
    }

    /** The driver would hide the message of a constructor's failure, such as a missing root certificate. */
    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        try {
            factory = SocketFactoryFactory.getSslSocketFactory(settings);
        } catch (SQLException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
        return new ZonelessTlsSocket((SSLSocket) super.createSocket(plain, host, port, autoClose));
    }
}
