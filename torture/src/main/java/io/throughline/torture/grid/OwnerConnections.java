package io.throughline.torture.grid;

import io.throughline.cli.folder.GridDirectory;
import io.throughline.localpostgres.Secrets;
import io.throughline.mapstore.config.ShardConfig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.stream.Collectors;

/** Connects to the shards as the owner of the tables, with nothing but the JDBC driver. Thread-safe. */
public record OwnerConnections(GridDirectory directory) {

    /** Connects to whichever host is the primary now. No wait is endless, because a fault may have stalled the host. */
    public Connection primary(ShardConfig shard) throws SQLException {
        String hosts = shard.hosts().stream().map(Object::toString).collect(Collectors.joining(","));
        return connect(hosts, "?targetServerType=primary&hostRecheckSeconds=1&connectTimeout=2&socketTimeout=5");
    }

    Connection connect(String hosts, String parameters) throws SQLException {
        String password = Secrets.read(new Secrets(directory.postgres().resolve("secrets")).owner());
        return DriverManager.getConnection(
                "jdbc:postgresql://" + hosts + "/throughline" + parameters, "throughline_owner", password);
    }
}
