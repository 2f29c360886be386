package io.throughline.admin.move;

import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.table.SqlTerms;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds what forbids a move or a removal, and what the user should know before a move. It changes nothing. */
final class MoveChecks {

    private static final long SAME_CLOCK_MILLIS = 1000;

    /** The bits 1 and 2 of tgtype mean FOR EACH ROW and BEFORE, and 4 and 8 mean INSERT and DELETE. */
    private static final String OBSTACLES = """
            WITH entries AS (SELECT * FROM pg_class WHERE oid = ?::regclass)
            SELECT format('has the trigger %I, which could alter or skip the rows that move. Disable it for the move.', tgname)
            FROM entries JOIN pg_trigger ON tgrelid = entries.oid WHERE tgtype & 3 = 3 AND tgtype & ? <> 0 AND tgenabled IN ('O', 'A')
            UNION ALL
            SELECT format('has the rule %I, which could alter the move''s statements. Disable it for the move.', rulename)
            FROM entries JOIN pg_rewrite ON ev_class = entries.oid WHERE ev_enabled IN ('O', 'A')
            UNION ALL
            SELECT format('is referenced by the foreign key %I of %s, so deleting moved rows would cascade or fail. Drop that key.', conname, conrelid::regclass)
            FROM entries JOIN pg_constraint ON confrelid = entries.oid
            UNION ALL
            SELECT 'is unlogged. Run ALTER TABLE … SET LOGGED.' FROM entries WHERE relpersistence <> 'p'
            UNION ALL
            SELECT 'is partitioned or takes part in inheritance. Only ordinary tables can move.' FROM entries
            WHERE relkind <> 'r' OR EXISTS (SELECT FROM pg_inherits WHERE entries.oid IN (inhrelid, inhparent))
            UNION ALL
            SELECT format('belongs to %s. Give it to %I.', relowner::regrole, current_user) FROM entries WHERE NOT pg_has_role(relowner, 'USAGE')""";

    private static final int ON_INSERT = 4;
    private static final int ON_DELETE = 8;

    private static final String WATCHERS = """
            WITH entries AS (SELECT * FROM pg_class WHERE oid = ?::regclass)
            SELECT format('has the trigger %I, which sees a move as inserts and deletes.', tgname)
            FROM entries JOIN pg_trigger ON tgrelid = entries.oid JOIN pg_proc ON pg_proc.oid = tgfoid
            WHERE NOT tgisinternal AND tgenabled <> 'D'
              AND NOT (pronamespace = 'throughline'::regnamespace AND (proname = 'watch_move' OR starts_with(proname, 'note_change_')))
            UNION ALL
            SELECT format('has the foreign key %I to %s, whose rows do not move.', conname, confrelid::regclass)
            FROM entries JOIN pg_constraint ON conrelid = entries.oid WHERE contype = 'f'
            UNION ALL
            SELECT format('is in the publication %I, whose subscribers see a move as inserts and deletes.', pubname)
            FROM entries JOIN pg_publication_tables ON tablename = relname AND quote_ident(schemaname)::regnamespace = relnamespace""";

    /** The statements leave out the names, which may differ between shards. */
    private static final String INDEXES = """
            SELECT format('CREATE %sINDEX ON %s.entries%s', CASE WHEN indisunique THEN 'UNIQUE ' END, relnamespace::regnamespace,
                substring(pg_get_indexdef(indexrelid) FROM ' USING .*'))
            FROM pg_index JOIN pg_class ON pg_class.oid = indrelid WHERE indrelid = ?::regclass AND indisvalid AND NOT indisprimary""";

    private static final String GRANTS = """
            WITH entries AS (SELECT * FROM pg_class WHERE oid = ?::regclass)
            SELECT format('GRANT %s ON %s TO %s', privilege_type, object, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
            FROM (SELECT relnamespace::regnamespace || '.entries', relacl, relowner FROM entries
                UNION ALL SELECT format('SCHEMA %I', nspname), nspacl, nspowner FROM entries JOIN pg_namespace ON pg_namespace.oid = relnamespace
                ) AS objects (object, rights, owner), aclexplode(rights)
            WHERE grantee <> owner AND privilege_type IN ('SELECT', 'INSERT', 'UPDATE', 'DELETE', 'USAGE')""";

    /** Since PostgreSQL 16, the administrator who creates a role is a member of it with the admin option. */
    private static final String USERS = """
            SELECT format('GRANT %s TO %s', roleid::regrole, member::regrole) FROM pg_auth_members
            WHERE NOT admin_option AND roleid IN (
                SELECT grantee FROM pg_class, aclexplode(relacl) WHERE oid IN (?::regclass, 'throughline.grid'::regclass) AND grantee <> relowner)""";

    private MoveChecks() {}

    static void requireFit(Session source, Session receiver) throws SQLException {
        List<String> reasons = obstacles(source, receiver);
        if (!reasons.isEmpty()) {
            throw MoveException.refused("No partition can move from " + source.shard() + " to " + receiver.shard()
                    + ":\n  " + String.join("\n  ", reasons));
        }
    }

    static List<String> obstacles(Session source, Session receiver) throws SQLException {
        List<String> reasons = new ArrayList<>();
        Set<String> missing = new LinkedHashSet<>();
        Map<String, MovedTable> twins =
                MovedTable.allOn(receiver).stream().collect(Collectors.toMap(MovedTable::schema, table -> table));
        for (MovedTable table : MovedTable.allOn(source)) {
            MovedTable twin = twins.get(table.schema());
            reasons.addAll(about(source, table, source.texts(OBSTACLES, table.name(), ON_DELETE)));
            if (!PartitionCheck.knowsKeysOf(table)
                    || !Set.of(List.of("key"), List.of("map", "key")).contains(table.primaryKey())) {
                reasons.add(source.shard() + ": the primary key of " + table.name()
                        + " has been changed. Undo that change.");
            } else if (twin == null) {
                reasons.add(receiver.shard() + " lacks " + table.name()
                        + ". Migrate with a file that has its map, or drop the schema if no map uses it.");
            } else if (!twin.columns().equals(table.columns())
                    || !twin.primaryKey().equals(table.primaryKey())) {
                reasons.add(table.name() + " differs. Only " + source.shard() + " has " + onlyIn(table, twin)
                        + ", and only " + receiver.shard() + " has " + onlyIn(twin, table)
                        + ". Give both the same columns and primary key.");
            } else {
                reasons.addAll(about(receiver, table, receiver.texts(OBSTACLES, table.name(), ON_INSERT | ON_DELETE)));
                for (String query : List.of(INDEXES, GRANTS, USERS)) {
                    missing.addAll(source.texts(query, table.name()));
                    receiver.texts(query, table.name()).forEach(missing::remove);
                }
            }
        }
        if (!missing.isEmpty()) {
            reasons.add(receiver.shard() + " lacks indexes or rights that " + source.shard() + " has. Run this there: "
                    + String.join("; ", missing) + ";");
        }
        long apart = clocksApart(source, receiver);
        if (apart > SAME_CLOCK_MILLIS) {
            reasons.add("Their clocks differ by " + apart
                    + " ms, and the ends of entries and attempts move unchanged. Synchronize the clocks.");
        }
        return reasons;
    }

    private static List<String> onlyIn(MovedTable table, MovedTable other) {
        return table.columns().stream()
                .filter(column -> !other.columns().contains(column))
                .map(column -> column.name() + " " + column.type())
                .toList();
    }

    /** A slow answer can only make the result smaller. */
    private static long clocksApart(Session one, Session other) throws SQLException {
        String now = "SELECT " + SqlTerms.NOW;
        long before = one.number(now);
        long between = other.number(now);
        return Math.max(before - between, between - one.number(now));
    }

    static List<String> warnings(Session session) throws SQLException {
        List<String> warnings = new ArrayList<>();
        for (MovedTable table : MovedTable.allOn(session)) {
            warnings.addAll(about(session, table, session.texts(WATCHERS, table.name())));
        }
        return warnings;
    }

    /** A foreign key or a trigger may have been added since the switch. */
    static void requireDeletable(Session session, MovedTable table) throws SQLException {
        List<String> reasons = about(session, table, session.texts(OBSTACLES, table.name(), ON_DELETE));
        if (!reasons.isEmpty()) {
            throw MoveException.refused("The move's copies cannot be deleted. " + String.join(" ", reasons));
        }
    }

    private static List<String> about(Session session, MovedTable table, List<String> findings) {
        return findings.stream()
                .map(finding -> session.shard() + ": " + table.name() + " " + finding)
                .toList();
    }

    static void requireDrained(Sessions sessions, Session session, Placement placement) throws SQLException {
        String shard = session.shard();
        int partitions = placement.shardMap().partitionsOf(shard).size();
        if (partitions > 0) {
            throw MoveException.refused(shard + " still has " + partitions
                    + " partitions and their rows. Run 'shards drain " + shard + "' first.");
        }
        if (sessions.unfinishedMove()
                .filter(move -> move.source().equals(shard) || move.receiver().equals(shard))
                .isPresent()) {
            throw MoveException.refused(shard + " takes part in an unfinished move. Finish or cancel that move first.");
        }
        for (MovedTable table : MovedTable.allOn(session)) {
            table.byPages(session, pages -> {
                if (session.holds("SELECT true FROM " + table.name() + " WHERE " + pages + " LIMIT 1")) {
                    throw MoveException.refused(shard + " still has rows in " + table.name()
                            + ", although it serves no partition. Put them on their shards or delete them first.");
                }
            });
        }
    }
}
