package io.throughline.admin.setup;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.migration.FeedTriggers;
import io.throughline.mapstore.schema.ShardSessions;
import io.throughline.mapstore.schema.SqlReason;
import io.throughline.mapstore.schema.UserTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Gives the grid's roles their rights on the users' tables of one shard. Nothing else about those tables is changed. */
final class UserTableGrants {

    private final GridConfig config;
    private final AdministratorSessions servers;
    private final Set<String> statements = new LinkedHashSet<>();

    /** @throws StartRefusedException if a table does not fit its map */
    UserTableGrants(GridConfig config, AdministratorSessions servers) {
        this.config = config;
        this.servers = servers;
        List<GridMapConfig> maps = UserTables.of(servers.shard().name(), config.maps());
        if (maps.isEmpty()) {
            return;
        }
        UserTables.Found found = inDatabase(connection -> UserTables.on(connection, config, maps));
        if (!found.faults().isEmpty()) {
            throw new StartRefusedException(
                    "Nothing was changed on " + servers.shard().name() + ":\n  " + String.join("\n  ", found.faults()));
        }
        found.grants().values().stream().flatMap(List::stream).forEach(statements::add);
        MigrationConfig migration = config.migration();
        String owner = migration == null
                ? MigrationConfig.OWNER
                : migration.credentials().user();
        for (GridMapConfig map : found.maps().values()) {
            statements.addAll(inDatabase(connection -> UserTables.missingForQueries(connection, config, map)));
            if (map.isWatched()) {
                statements.addAll(inDatabase(connection -> FeedTriggers.missingGrants(connection, map, owner)));
            }
        }
    }

    List<String> plan() {
        return statements.stream().map(statement -> "Run " + statement + ".").toList();
    }

    /** Returns the statements that the administrator may not run. A member names them again when it refuses to start. */
    List<String> run() {
        return statements.isEmpty()
                ? List.of()
                : inDatabase(connection -> {
                    List<String> left = new ArrayList<>();
                    for (String statement : statements) {
                        try {
                            Queries.execute(connection, statement);
                        } catch (SQLException e) {
                            if (!"42501".equals(e.getSQLState())) {
                                throw e;
                            }
                            left.add(servers.where(servers.primary()) + ": the role " + servers.user()
                                    + " may not run: " + statement);
                        }
                    }
                    return left;
                });
    }

    private <T> T inDatabase(ShardSessions.Work<T> work) {
        try (Connection connection =
                servers.logIn(servers.primary(), config.database().name())) {
            return work.on(connection);
        } catch (SQLException e) {
            throw new StartRefusedException(
                    servers.where(servers.primary()) + ": your tables in the database "
                            + config.database().name() + " cannot be reached: " + SqlReason.of(e)
                            + ". Name their database in the URL",
                    e);
        }
    }
}
