package io.throughline.mapstore.shard;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;
import javax.sql.DataSource;
import org.postgresql.PGConnection;

/**
 * Opens connections to whichever host of a shard is its primary, and remembers that host for the next time. Thread-safe.
 *
 * <p>pgjdbc accepts a list of hosts, but it must not be given one. It tries them in turn under a single {@code connectTimeout}
 * ({@code ConnectionFactoryImpl.remainingConnectTimeout}), so after one silent host each of the others gets one millisecond. That is
 * enough on loopback and too little on a real network.
 */
public final class ShardPrimary implements ConnectionSource {

    private final ShardConfig shard;
    private final Function<HostAndPort, DataSource> sources;
    private final NewestPrimary newest;

    /** @param sources opens connections to one host, whatever its role, and gives up on a host that does not answer */
    public ShardPrimary(ShardConfig shard, Function<HostAndPort, DataSource> sources) {
        this.shard = shard;
        this.sources = sources;
        this.newest = new NewestPrimary(shard.hosts().get(0), new HostSurvey(shard, sources));
    }

    /** Returns the host that was found to be the primary last, or the first host before any search. */
    public HostAndPort host() {
        return newest.host();
    }

    /**
     * @throws SQLException if no host is primary: the refusal of a server, such as a wrong password, or else SQLState 08001 with what
     *     each host answered
     */
    @Override
    public Connection getConnection() throws SQLException {
        return new PrimarySearch(shard, sources, newest).run();
    }

    @Override
    public boolean leadsToFormerPrimary(PGConnection connection) {
        return newest.isReplaced(connection);
    }

    /**
     * Returns a source that also accepts a read-only primary, unless another host may have taken over. That can happen later too, so
     * whoever keeps its connections needs a {@link ShardPool}.
     */
    public ConnectionSource evenIfReadOnly() {
        return new ConnectionSource() {
            @Override
            public Connection getConnection() throws SQLException {
                try {
                    return ShardPrimary.this.getConnection();
                } catch (SQLException failure) {
                    return connectToOnlyPrimary(NoPrimary.onlyPrimary(failure).orElseThrow(() -> failure));
                }
            }

            @Override
            public boolean leadsToFormerPrimary(PGConnection connection) {
                return newest.isReplaced(connection);
            }

            @Override
            public boolean hasOneHost() {
                return shard.hosts().size() == 1;
            }
        };
    }

    private Connection connectToOnlyPrimary(HostAndPort host) throws SQLException {
        Connection connection = sources.apply(host).getConnection();
        try {
            newest.admitOnlyPrimary(host, connection);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw new SQLException(host + ": " + e.getMessage(), e.getSQLState(), e);
        }
    }
}
