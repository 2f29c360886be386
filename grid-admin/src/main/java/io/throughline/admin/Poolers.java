package io.throughline.admin;

import io.throughline.mapstore.shard.ConnectionSource;
import io.throughline.mapstore.shard.Pooler;
import io.throughline.mapstore.shard.ZonelessLogin;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Refuses a pooler in transaction or statement mode as a member does, for other modules that set up their own connections. */
public final class Poolers {

    private Poolers() {}

    /** @param driver has one host, a user and a password */
    public static DataSource sessionsOnly(PGSimpleDataSource driver) {
        ZonelessLogin.putInto(driver);
        return (ConnectionSource) () -> Pooler.connect(driver, driver.getUser(), driver.getPassword());
    }

    public static boolean isRefusal(SQLException failure) {
        return Pooler.NO_SESSION.equals(failure.getSQLState());
    }
}
