package io.throughline.mapstore.bundle;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of {@code java.sql.DriverManager} for the relocated driver, whose calls the build redirects here (pom.xml). The JVM's
 * manager gives each URL to the first driver that accepts it. So the application could get our driver's connections, and we could get its
 * driver's, and neither side could cast them. The application's login timeout would apply to us too.
 *
 * <p>These are the methods that pgjdbc 42.7's {@code Driver} and {@code BaseDataSource} call. HikariCP and Flyway are given data sources.
 */
public final class PrivateDriverManager {

    private PrivateDriverManager() {}

    public static void registerDriver(Driver driver) {}

    public static void deregisterDriver(Driver driver) {}

    /** Zero means no limit, as in a JVM that has set none. */
    public static int getLoginTimeout() {
        return 0;
    }

    public static Connection getConnection(String url, @Nullable String user, @Nullable String password)
            throws SQLException {
        Properties login = new Properties();
        if (user != null) {
            login.setProperty("user", user);
        }
        if (password != null) {
            login.setProperty("password", password);
        }
        Connection connection = new org.postgresql.Driver().connect(url, login);
        if (connection == null) {
            throw new SQLException("The driver does not accept the server's address", "08001");
        }
        return connection;
    }
}
