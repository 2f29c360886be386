package io.throughline.cli.local;

import io.throughline.admin.Poolers;
import io.throughline.admin.Primaries;
import io.throughline.cli.folder.FolderLock;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.folder.MemberProcesses;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.LocalShardsConfig;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Secrets;
import io.throughline.localpostgres.Shard;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A command's access to the PostgreSQL servers of a grid that {@code up} made. A running {@code up} starts and deletes them on request.
 * If the grid is stopped, this process runs the servers, without members, until it closes this. Any thread may close it.
 */
public final class OwnServers implements AutoCloseable {

    private static final int ANSWER_SECONDS = 30;

    /** A map's schema has the table entries beside the history of its migrations. */
    private static final String NOT_OURS = """
            SELECT format('table %I.%I.%I', current_database(), schemaname, tablename) FROM pg_tables
            WHERE schemaname !~ '^pg_' AND schemaname NOT IN ('information_schema', 'throughline')
                AND NOT (tablename IN ('entries', 'flyway_schema_history')
                    AND to_regclass(format('%I.flyway_schema_history', schemaname)) IS NOT NULL)
            UNION ALL
            SELECT format('materialized view %I.%I.%I', current_database(), schemaname, matviewname) FROM pg_matviews
            UNION ALL
            SELECT format('large object %s in %I', min(oid), current_database()) FROM pg_largeobject_metadata HAVING count(*) > 0
            UNION ALL
            SELECT format('database %I', datname) FROM pg_database
            WHERE NOT datistemplate AND datname NOT IN ('postgres', current_database())
                AND current_database() <> 'postgres'""";

    private static final String ENTRIES =
            "SELECT format('%I.entries', schemaname) FROM pg_tables WHERE tablename = 'entries' AND schemaname !~ '^pg_'";

    private record Started(FolderLock lock, LocalShards shards) {}

    private final GridDirectory directory;
    private final @Nullable Started started;
    private @Nullable RestartRequest supervisor;
    private boolean closed;

    private OwnServers(GridDirectory directory, @Nullable Started started) {
        this.directory = directory;
        this.started = started;
    }

    public static OwnServers open(GridDirectory directory, Consumer<String> notices) {
        GridState state = directory.existingState();
        // The members of an up that was killed still need their servers after this command.
        if (state.phase() != GridState.Phase.STOPPED
                && (FolderLock.holder(directory).isPresent()
                        || !MemberProcesses.of(directory).isEmpty())) {
            return new OwnServers(directory, null);
        }
        FolderLock lock = FolderLock.take(directory);
        notices.accept("The grid is stopped, so its PostgreSQL servers are started for this command alone.");
        OwnServers servers;
        try {
            servers = new OwnServers(
                    directory,
                    new Started(
                            lock,
                            LocalShards.start(LocalShardsConfig.in(directory.postgres())
                                    .withShards(LocalShards.namesIn(directory.postgres())
                                            .size())
                                    .withStopAtExit(false))));
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
        try {
            // A server may have moved to another port.
            new GridFiles(directory).write(servers.shards(), state.memberAddresses());
            return servers;
        } catch (RuntimeException e) {
            servers.close();
            throw e;
        }
    }

    private List<Shard> shards() {
        return LocalShards.describe(directory.postgres()).shards();
    }

    public Secrets secrets() {
        return new Secrets(directory.postgres().resolve("secrets"));
    }

    /** The last servers stay even if their shard has left, because the folder keeps the grid's passwords with them. */
    public boolean hasSeveralShards() {
        return LocalShards.namesIn(directory.postgres()).size() > 1;
    }

    public boolean has(String shard) {
        return LocalShards.namesIn(directory.postgres()).contains(shard);
    }

    /** Makes sure that servers can be started and deleted, and keeps other commands from doing so until this is closed. */
    public void reserve() {
        if (started == null) {
            supervisor();
        }
    }

    private synchronized RestartRequest supervisor() {
        if (supervisor == null) {
            supervisor = RestartRequest.open(directory);
        }
        return supervisor;
    }

    /** Starts a new shard's servers, unless they run. */
    public ShardConfig start(String name) throws InterruptedException {
        if (started == null) {
            supervisor().changeServers("start " + name);
        } else {
            started.shards().add(name);
        }
        return GridParts.configOf(shard(name));
    }

    /** Names the user's own tables and databases, and any rows of maps, which would be lost with a shard's servers. */
    public List<String> obstaclesToDelete(String name, GridConfig config) {
        return Stream.of(config.database().name(), "postgres")
                .flatMap(database -> obstaclesIn(database, name, config).stream())
                .toList();
    }

    private List<String> obstaclesIn(String database, String name, GridConfig config) {
        PGSimpleDataSource source = Primaries.driver(primaryOf(name), config.connections());
        source.setDatabaseName(database);
        source.setUser("postgres");
        source.setPassword(Secrets.read(secrets().postgres()));
        source.setSocketTimeout(ANSWER_SECONDS);
        List<String> found = new ArrayList<>();
        try (Connection primary = Poolers.sessionsOnly(source).getConnection()) {
            for (String thing : column(primary, NOT_OURS)) {
                found.add(name + " has your " + thing
                        + ", which would be deleted with its servers. Copy it elsewhere, and drop it.");
            }
            // Nothing else checks a shard that the routes do not name, as after a restore of the other shards.
            for (String table : column(primary, ENTRIES)) {
                if (!column(primary, "SELECT 1 FROM " + table + " LIMIT 1").isEmpty()) {
                    found.add(name + " has rows in " + database + "." + table
                            + ", which would be deleted with its servers. Save them, and delete them.");
                }
            }
            return found;
        } catch (SQLException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    name + " cannot be searched for tables of yours, so nothing was changed: " + e.getMessage(),
                    e);
        }
    }

    private static List<String> column(Connection connection, String query) throws SQLException {
        return Queries.plain(connection, query).list(row -> row.getString(1));
    }

    private HostAndPort primaryOf(String name) {
        Node primary = shard(name).primary();
        return new HostAndPort(primary.host(), primary.port());
    }

    private Shard shard(String name) {
        return shards().stream()
                .filter(shard -> shard.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Stops a shard's servers, and deletes their data. */
    public void delete(String name) throws InterruptedException {
        if (started == null) {
            supervisor().changeServers("delete " + name);
        } else {
            started.shards().remove(name);
        }
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (supervisor != null) {
            supervisor.close();
        }
        if (started != null) {
            try {
                started.shards().close();
                GridState state = directory.existingState();
                new GridState(state.phase(), state.upPid(), state.members(), GridParts.nodes(shards()))
                        .stopped()
                        .write(directory.stateFile());
            } finally {
                started.lock().close();
            }
        }
    }
}
