package io.throughline.localpostgres.replication;

import io.throughline.localpostgres.Secrets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;

/** Superuser connections to single nodes. */
final class Login {

    private static final long SHORTEST_LOGIN_SECONDS = 5;

    /** A failover must work whatever a role or a database prefers. A standby refuses every query of a serializable transaction. */
    private static final String OPTIONS = "-c default_transaction_isolation=read\\ committed -c statement_timeout=0"
            + " -c lock_timeout=0 -c transaction_timeout=0 -c idle_session_timeout=0";

    private final String password;

    Login(Secrets secrets) {
        this.password = Secrets.read(secrets.postgres());
    }

    /** @param patience how long an answer may take, to the login too; zero is for ever, but not for the login */
    Connection connect(int port, String database, Duration patience) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", "postgres");
        properties.setProperty("password", password);
        properties.setProperty("connectTimeout", "2");
        properties.setProperty("loginTimeout", Long.toString(Math.max(SHORTEST_LOGIN_SECONDS, patience.toSeconds())));
        properties.setProperty("socketTimeout", Long.toString(patience.toSeconds()));
        properties.setProperty("ApplicationName", "local-postgres");
        properties.setProperty("options", OPTIONS);
        properties.setProperty("sslmode", "disable");
        properties.setProperty("gssEncMode", "disable");
        return DriverManager.getConnection("jdbc:postgresql://" + Site.HOST + ":" + port + "/" + database, properties);
    }
}
