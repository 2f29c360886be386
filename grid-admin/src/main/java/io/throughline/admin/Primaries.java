package io.throughline.admin;

import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.shard.DriverSettings;
import io.throughline.mapstore.shard.ShardPrimary;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Finds a shard's primary as a member does, for other modules that set up their connections differently. */
public final class Primaries {

    private Primaries() {}

    /** @param sources opens connections to one host, whatever its role, and gives up on a host that does not answer */
    public static Connection connect(ShardConfig shard, Function<HostAndPort, DataSource> sources) throws SQLException {
        return new ShardPrimary(shard, sources).evenIfReadOnly().getConnection();
    }

    /** Returns the host to which {@link #connect} leads now. */
    public static HostAndPort find(ShardConfig shard, Function<HostAndPort, DataSource> sources) throws SQLException {
        ShardPrimary primary = new ShardPrimary(shard, sources);
        primary.evenIfReadOnly().getConnection().close();
        return primary.host();
    }

    /** Returns a data source for one host that has the connect timeout and the TLS settings of a member. */
    public static PGSimpleDataSource driver(HostAndPort host, ConnectionsConfig connections) {
        return DriverSettings.of(host, connections);
    }
}
