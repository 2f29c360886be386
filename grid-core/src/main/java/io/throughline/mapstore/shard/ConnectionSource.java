package io.throughline.mapstore.shard;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/** A data source that only opens connections. Its role and its timeouts come from throughline.yaml, and a pool cannot change them. */
public interface ConnectionSource extends DataSource {

    /** Tells whether it is known that there is no other host that could become the primary. */
    default boolean hasOneHost() {
        return false;
    }

    /** Tells whether a primary on a higher timeline has been found since this source opened the connection. */
    default boolean leadsToFormerPrimary(PGConnection connection) {
        return false;
    }

    @Override
    default Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException("the role is the one of throughline.yaml");
    }

    /**
     * Does nothing. HikariCP passes its own connection timeout here ({@code PoolBase.setLoginTimeout}), and a single silent host would
     * use all of it.
     */
    @Override
    default void setLoginTimeout(int seconds) {}

    /** HikariCP reads this only when it closes, as the seconds to wait for a connection that is being opened. */
    @Override
    default int getLoginTimeout() {
        return 2;
    }

    @Override
    default @Nullable PrintWriter getLogWriter() {
        return null;
    }

    @Override
    default void setLogWriter(PrintWriter out) {}

    @Override
    default Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException("this data source logs through SLF4J");
    }

    @Override
    default <T> T unwrap(Class<T> type) throws SQLException {
        if (!isWrapperFor(type)) {
            throw new SQLException("this data source is no " + type.getName());
        }
        return type.cast(this);
    }

    @Override
    default boolean isWrapperFor(Class<?> type) {
        return type.isInstance(this);
    }
}
