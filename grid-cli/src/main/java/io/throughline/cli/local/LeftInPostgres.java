package io.throughline.cli.local;

import static java.util.stream.Collectors.joining;

import io.throughline.cli.folder.GridDirectory;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridConfigReader;
import io.throughline.mapstore.config.GridMapConfig;
import java.util.List;
import java.util.Set;

/** Says what {@code destroy} leaves in an existing PostgreSQL, and how to use it again or drop it. Asks no server. */
public final class LeftInPostgres {

    private LeftInPostgres() {}

    public static String describe(GridDirectory directory) {
        try {
            return describe(new GridConfigReader().read(directory.throughlineYaml()));
        } catch (GridConfigException unusable) {
            return "PostgreSQL was not touched: the grid's roles, schemas and data are still there.";
        }
    }

    /** DROP DATABASE is never suggested, because the database may hold the user's own tables. */
    private static String describe(GridConfig grid) {
        String servers =
                grid.shards().stream().map(shard -> shard.hosts().toString()).collect(joining(" and "));
        return """
                PostgreSQL was not touched. The database %1$s on %2$s still has the grid's schemas and data.
                To serve that data again, run './grid up --postgres URL --reset-passwords', and declare your own maps again.
                %3$s
                The database itself stays%4$s.""".formatted(
                        grid.database().name(),
                        servers,
                        howToDrop(grid),
                        grid.durability() == Durability.STANDBYS ? ", and so do the settings for replication" : "");
    }

    /**
     * A role that the user has named may own other tables, so only the grid's default roles are dropped with all that they own. The GRANT
     * lets an administrator without superuser act for them. DROP OWNED leaves a database, and REASSIGN OWNED frees the role of it.
     */
    private static String howToDrop(GridConfig grid) {
        List<String> roles =
                ExistingPostgres.roles(grid).stream().map(Credentials::user).toList();
        if (!Set.of("throughline", "throughline_owner").containsAll(roles)) {
            return "To drop the data, run this as the schemas' owner:\n    DROP SCHEMA throughline"
                    + grid.createdTables().stream()
                            .map(map -> ", \"" + map.schema() + '"')
                            .collect(joining()) + " CASCADE;";
        }
        // DROP OWNED refuses to drop a function that a trigger on the user's table still calls.
        String triggers = grid.tables().stream().anyMatch(GridMapConfig::isWatched)
                ? "DROP SCHEMA throughline CASCADE;\n    "
                : "";
        return """
                To drop the data and the roles, unless another grid uses these roles, run this in that database:
                    GRANT %1$s TO CURRENT_USER;
                    %2$sDROP OWNED BY %1$s;
                    REASSIGN OWNED BY %1$s TO CURRENT_USER;
                    DROP ROLE %1$s;""".formatted(String.join(", ", roles), triggers);
    }
}
