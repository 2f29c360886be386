package io.throughline.admin;

import io.throughline.mapstore.shard.ConnectionSource;
import io.throughline.mapstore.shard.Pooler;
import io.throughline.mapstore.shard.SessionSettings;
import io.throughline.mapstore.shard.ZonelessLogin;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Opens sessions as a member does, for other modules: it refuses a pooler in transaction or statement mode, and sets the session up. */
public final class Poolers {

    private Poolers() {}

    /** @param driver has one host, a user and a password */
    public static DataSource sessionsOnly(PGSimpleDataSource driver) {
        ZonelessLogin.putInto(driver);
        return (ConnectionSource) () -> SessionSettings.connect(driver, driver.getUser(), driver.getPassword());
    }

    public static boolean isRefusal(SQLException failure) {
        return Pooler.NO_SESSION.equals(failure.getSQLState());
    }
}
