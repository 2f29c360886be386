package io.throughline.cli.local;

import static java.util.stream.Collectors.joining;

import io.throughline.admin.GridUsers;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.member.init.GridRoles;
import java.util.List;
import java.util.Set;

/** Says what {@code destroy} leaves in an existing PostgreSQL, and how to use it again or drop it. Asks no server. */
public final class LeftInPostgres {

    /**
     * A writer locks its table first, and then a partition and the feed's tables. A DROP alone would lock them the other way round. This
     * block also lets go long before PostgreSQL looks for a deadlock, so that it ends no writer's transaction.
     */
    private static final String DROP_TRIGGERS = """
            DO $$ DECLARE watched record; BEGIN
              SET LOCAL lock_timeout = '200ms';
              FOR attempt IN 1..100 LOOP BEGIN
                FOR watched IN SELECT DISTINCT coalesce(pg_partition_root(tgrelid), tgrelid::regclass) AS root, proname
                    FROM pg_trigger JOIN pg_proc ON pg_proc.oid = tgfoid WHERE pronamespace = to_regnamespace('throughline') LOOP
                  IF has_table_privilege(watched.root, 'UPDATE') THEN EXECUTE format('LOCK %s', watched.root); END IF;
                  EXECUTE format('DROP FUNCTION IF EXISTS throughline.%I CASCADE', watched.proname);
                END LOOP;
                RETURN;
              EXCEPTION WHEN lock_not_available THEN IF attempt = 100 THEN RAISE; END IF; PERFORM pg_sleep(0.2);
              END; END LOOP;
            END $$;
            """;

    private LeftInPostgres() {}

    public static String describe(GridDirectory directory) {
        try {
            return describe(new GridConfigReader().read(directory.throughlineYaml()));
        } catch (GridConfigException | StartRefusedException unusable) {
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
                A logical subscriber keeps its copies of the grid's schemas. Drop them there once it has caught up.
                The database itself stays%4$s.""".formatted(
                        grid.database().name(),
                        servers,
                        howToDrop(grid),
                        grid.durability() == Durability.STANDBYS ? ", and so do the settings for replication" : "");
    }

    /**
     * A role that the user has named may own other tables, so only the roles that the set-up has named are dropped with all that they own. The GRANT
     * lets an administrator without superuser act for them. DROP OWNED leaves a database, and REASSIGN OWNED frees the role of it.
     */
    private static String howToDrop(GridConfig grid) {
        List<String> roles =
                ExistingPostgres.roles(grid).stream().map(Credentials::user).toList();
        GridRoles made = new GridRoles(grid.database().credentials().user());
        String triggers = grid.tables().stream().anyMatch(GridMapConfig::hasUserTable) ? DROP_TRIGGERS.indent(4) : "";
        String users =
                grid.security() == null ? "" : GridUsers.removalScript(grid).indent(4);
        if (!made.areMadeFor(grid.database().name())
                || !Set.of(made.member(), made.owner()).containsAll(roles)) {
            return "To drop the data, run this as the schemas' owner:\n" + triggers + "    DROP SCHEMA throughline"
                    + grid.createdTables().stream()
                            .map(map -> ", \"" + map.schema() + '"')
                            .collect(joining()) + " CASCADE;"
                    + (users.isEmpty()
                            ? ""
                            : "\nTo drop the grid's users and groups, then run this as the administrator:\n"
                                    + users.stripTrailing());
        }
        // DROP OWNED refuses to drop a function that a trigger on the user's table still calls.
        return """
                To drop the data and the roles, unless another grid uses these roles, run this in that database as its administrator:
                    GRANT %1$s TO CURRENT_USER;
                %2$s    DROP SCHEMA IF EXISTS throughline CASCADE;
                %3$s    DROP OWNED BY %1$s;
                    REASSIGN OWNED BY %1$s TO CURRENT_USER;
                    DROP ROLE %1$s;""".formatted(made.owner() + ", " + made.member(), triggers, users);
    }
}
