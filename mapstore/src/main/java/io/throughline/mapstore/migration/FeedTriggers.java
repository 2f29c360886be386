package io.throughline.mapstore.migration;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.schema.GroupGrants;
import io.throughline.mapstore.schema.SqlFiles;
import io.throughline.mapstore.schema.SqlReason;
import io.throughline.mapstore.schema.TableName;
import io.throughline.mapstore.schema.UserTableCatalog;
import io.throughline.mapstore.schema.UserTables;
import io.throughline.mapstore.table.ChangeNotes;
import io.throughline.mapstore.table.SqlTerms;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and removes the change feed of one shard. Its scripts leave no trace in Flyway's history, so a map can be switched either way. */
public final class FeedTriggers {

    private static final String BODY_QUOTE = "$throughline$";

    /** The table's writers queue up behind a CREATE TRIGGER that waits for its lock. */
    private static final Duration LOCK_WAIT = Duration.ofSeconds(2);

    /** Members try again and again, so they give way much sooner than a migration. */
    private static final Duration REPEATED_LOCK_WAIT = Duration.ofMillis(50);

    /** The triggers that feed/triggers.sql would create on the table itself. This needs no right and takes no lock. */
    private static final String MISSING = """
            WITH given (watched, function) AS (VALUES (?::oid, ?))
            SELECT name FROM given, unnest(CASE
                WHEN EXISTS (SELECT FROM pg_class WHERE oid = watched AND relkind = 'p')
                    OR EXISTS (SELECT FROM pg_inherits WHERE inhrelid = watched)
                    OR EXISTS (SELECT FROM pg_subscription_rel WHERE srrelid = watched)
                THEN ARRAY['throughline_row', 'throughline_truncate']
                ELSE ARRAY['throughline_update', 'throughline_delete', 'throughline_truncate'] END) AS name
            WHERE NOT EXISTS (SELECT FROM pg_trigger JOIN pg_proc ON pg_proc.oid = tgfoid
                WHERE tgrelid = watched AND tgname = name AND format('%s.%s', pronamespace::regnamespace, proname) = function)""";

    /** The role may not exist yet. */
    private static final String MISSING_GRANTS = """
            WITH RECURSIVE given (name, role, watched) AS (VALUES (?, to_regrole(quote_ident(?))::oid, ?::oid)),
            tree (relation) AS (SELECT watched FROM given UNION SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = relation)
            SELECT format('GRANT USAGE ON SCHEMA %s TO %I', relnamespace::regnamespace, name) FROM given, pg_class
            WHERE oid = watched AND has_schema_privilege(role, relnamespace, 'USAGE') IS NOT TRUE
            UNION ALL
            SELECT format('GRANT TRIGGER ON %s TO %I', relation::regclass, name) FROM given, tree
            WHERE has_table_privilege(role, relation, 'TRIGGER') IS NOT TRUE""";

    private static final Logger log = LoggerFactory.getLogger(FeedTriggers.class);

    private final GridConfig config;
    private final String shard;
    private final @Nullable Consumer<String> dryRun;

    /** @param dryRun takes the SQL instead of the shard, if it is given */
    FeedTriggers(GridConfig config, String shard, @Nullable Consumer<String> dryRun) {
        this.config = config;
        this.shard = shard;
        this.dryRun = dryRun;
    }

    /** Returns why some maps could not get their triggers. */
    List<String> create(Connection owner) throws SQLException {
        List<GridMapConfig> watched = config.tables().stream()
                .filter(map -> map.isWatched() && map.isOn(shard))
                .toList();
        if (watched.isEmpty()) {
            return List.of();
        }
        String role = TableShape.quoted(config.database().credentials().user());
        run(owner, SqlFiles.script("feed/changes.sql", Map.of("member_role", role)));
        UserTables.Found found = UserTables.on(owner, config, UserTables.of(shard, watched));
        List<String> reasons = new ArrayList<>(found.faults());
        for (GridMapConfig map : watched) {
            if (!map.hasUserTable()) {
                run(owner, triggersOf(map, LOCK_WAIT));
            } else if (!found.unfit().containsKey(map.name())) {
                reasons.addAll(create(owner, found.maps().getOrDefault(map.name(), map), LOCK_WAIT));
            }
        }
        return reasons;
    }

    /** Creates the triggers that a migration has had to leave out, or returns why it cannot. */
    List<String> createLate(Connection owner, GridMapConfig map) throws SQLException {
        List<String> obstacles = create(owner, map, REPEATED_LOCK_WAIT);
        Optional<String> grants = GroupGrants.forMigration(owner, config);
        if (grants.isPresent()) {
            run(owner, grants.get());
        }
        return obstacles;
    }

    private List<String> create(Connection owner, GridMapConfig map, Duration lockWait) throws SQLException {
        List<String> obstacles = obstacles(owner, map, owner.getMetaData().getUserName());
        try {
            if (obstacles.isEmpty() || dryRun != null) {
                run(owner, triggersOf(map, lockWait));
            }
        } catch (SQLException failure) {
            if (owner.isClosed()) {
                throw failure;
            }
            if (!missing(owner, map).isEmpty()) {
                return List.of(map.setting() + ": the triggers of outside-writes: seen-at-once could not be created on "
                        + map.table() + ": " + SqlReason.of(failure)
                        + ("55P03".equals(failure.getSQLState())
                                ? ". End the long transaction that writes to the table"
                                : ". Correct that, or remove outside-writes"));
            }
            log.warn("{}: the triggers on {} stay as they are: {}", shard, map.table(), SqlReason.of(failure));
        }
        return obstacles;
    }

    /** Returns why a role could not create the triggers that a map lacks. */
    static List<String> obstacles(Connection connection, GridMapConfig map, String role) throws SQLException {
        if (!map.hasUserTable()) {
            return List.of();
        }
        if ((map.table() + ChangeNotes.keyColumn(map)).contains(BODY_QUOTE)) {
            return List.of(map.setting() + ": outside-writes: seen-at-once does not support a name that contains "
                    + BODY_QUOTE);
        }
        List<String> grants = missingGrants(connection, map, role);
        return grants.isEmpty()
                ? List.of()
                : List.of(map.setting()
                        + ": outside-writes: seen-at-once needs triggers on your table. Run as its owner: "
                        + String.join("; ", grants) + ";");
    }

    /**
     * Returns the statements that let a role create the triggers on a user's table, which must have been looked up. A table that has them
     * needs none, because PostgreSQL copies the row trigger to each new partition.
     */
    public static List<String> missingGrants(Connection connection, GridMapConfig map, String role)
            throws SQLException {
        return missing(connection, map).isEmpty()
                ? List.of()
                : Queries.column(connection, MISSING_GRANTS, role, role, oid(connection, map));
    }

    /** Returns the names of the triggers that a watched table lacks. */
    static List<String> missing(Connection connection, GridMapConfig map) throws SQLException {
        return Queries.column(connection, MISSING, oid(connection, map), ChangeNotes.function(map));
    }

    /** Returns 0 if the table does not exist. */
    private static String oid(Connection connection, GridMapConfig map) throws SQLException {
        return UserTableCatalog.read(connection, TableName.parse(map.table()).orElseThrow())
                .map(catalog -> Long.toString(catalog.relation().oid()))
                .orElse("0");
    }

    private static String triggersOf(GridMapConfig map, Duration lockWait) {
        return SqlFiles.script(
                "feed/triggers.sql",
                Map.of(
                        "function",
                        ChangeNotes.function(map),
                        "table",
                        SqlTerms.literal(map.table()),
                        "key",
                        ChangeNotes.printedKey(map),
                        "settings",
                        ChangeNotes.settings(map),
                        "maps",
                        map.sharesTable() ? "array_agg(row.map)" : "NULL",
                        "retention",
                        Long.toString(ChangeNotes.RETENTION.toSeconds()),
                        "lock",
                        ChangeNotes.LOCK,
                        "lock_wait",
                        Long.toString(lockWait.toMillis()),
                        "most_keys",
                        Integer.toString(ChangeNotes.MOST_KEYS)));
    }

    void remove(Connection owner) throws SQLException {
        run(owner, SqlFiles.script("feed/remove.sql", Map.of()));
    }

    private void run(Connection owner, String sql) throws SQLException {
        if (dryRun == null) {
            Queries.execute(owner, sql);
        } else {
            dryRun.accept(sql);
        }
    }
}
