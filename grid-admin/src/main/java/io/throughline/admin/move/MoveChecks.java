package io.throughline.admin.move;

import io.throughline.admin.drift.Drift;
import io.throughline.admin.drift.ShardDescription;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.shard.MissingPartitions;
import io.throughline.mapstore.shard.RestoreMarks;
import io.throughline.mapstore.table.SqlTerms;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds what forbids a move or a removal, and what the user should know before a move. It changes nothing. */
final class MoveChecks {

    private static final long SAME_CLOCK_MILLIS = 1000;

    /** The bits 1 and 2 of tgtype mean FOR EACH ROW and BEFORE, and 4 and 8 mean INSERT and DELETE. */
    private static final String OBSTACLES = """
            WITH entries AS (SELECT *, format('Run there: ALTER TABLE %s.entries', relnamespace::regnamespace) AS remedy FROM pg_class WHERE oid = ?::regclass)
            SELECT format('has the trigger %I, which could alter or skip the rows that move. Disable it for the move. %s DISABLE TRIGGER %1$I;', tgname, remedy)
            FROM entries JOIN pg_trigger ON tgrelid = entries.oid WHERE tgtype & 3 = 3 AND tgtype & ? <> 0 AND tgenabled IN ('O', 'A')
            UNION ALL
            SELECT format('has the rule %I, which could alter the move''s statements. Disable it for the move. %s DISABLE RULE %1$I;', rulename, remedy)
            FROM entries JOIN pg_rewrite ON ev_class = entries.oid WHERE ev_enabled IN ('O', 'A')
            UNION ALL
            SELECT format('is referenced by the foreign key %I of %s, so deleting moved rows would cascade or fail. Drop that key.'
                ' Run there: ALTER TABLE %2$s DROP CONSTRAINT %1$I;', conname, (pg_identify_object('pg_class'::regclass, conrelid, 0)).identity)
            FROM entries JOIN pg_constraint ON confrelid = entries.oid WHERE conparentid = 0
            UNION ALL
            SELECT format('is unlogged. %s SET LOGGED;', remedy) FROM entries WHERE relpersistence <> 'p'
            UNION ALL
            SELECT 'is partitioned or takes part in inheritance. Only ordinary tables can move.' FROM entries
            WHERE relkind <> 'r' OR EXISTS (SELECT FROM pg_inherits WHERE entries.oid IN (inhrelid, inhparent))
            UNION ALL
            SELECT format('belongs to %s. %s OWNER TO %I;', relowner::regrole, remedy, current_user) FROM entries WHERE NOT pg_has_role(relowner, 'USAGE')""";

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
            SELECT format('has the index %s, which is enforced within each shard, so rows that meet on one shard can conflict.', indexrelid::regclass)
            FROM entries JOIN pg_index ON indrelid = entries.oid WHERE (indisunique OR indisexclusion) AND NOT indisprimary
            UNION ALL
            SELECT DISTINCT format('is read by %s, which sees only the rows of its own shard.',
                coalesce(pg_describe_object('pg_class'::regclass, ev_class, 0), pg_describe_object(classid, objid, 0)))
            FROM entries JOIN pg_depend ON refclassid = 'pg_class'::regclass AND refobjid = entries.oid
                LEFT JOIN pg_rewrite ON classid = pg_rewrite.tableoid AND objid = pg_rewrite.oid
            WHERE classid = 'pg_proc'::regclass OR ev_class <> entries.oid
            UNION ALL
            SELECT format('is in the publication %I, whose subscribers see a move as inserts and deletes.', pubname)
            FROM entries JOIN pg_publication_tables ON tablename = relname AND quote_ident(schemaname)::regnamespace = relnamespace""";

    /** A shard without partitions misses the schema migrations that run while it is down. */
    private static final String MIGRATIONS =
            "SELECT version FROM throughline.flyway_schema_history WHERE success AND script LIKE 'V%'";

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
        MissingPartitions missing = source.call(MissingPartitions::read);
        if (!missing.isEmpty()) {
            reasons.add(source.shard() + ": " + missing.describe() + ".");
        }
        for (Session session : List.of(source, receiver)) {
            if (session.call(RestoreMarks::countersWait)) {
                reasons.add(session.shard() + ": " + RestoreMarks.RAISE_COUNTERS + ".");
            }
        }
        Set<String> twins =
                MovedTable.allOn(receiver).stream().map(MovedTable::schema).collect(Collectors.toSet());
        for (MovedTable table : MovedTable.allOn(source)) {
            if (!PartitionCheck.knowsKeysOf(table)
                    || !Set.of(List.of("key"), List.of("map", "key")).contains(table.primaryKey())) {
                reasons.add(source.shard() + ": the primary key of " + table.name()
                        + " has been changed. Undo that change.");
            }
            if (!twins.contains(table.schema())) {
                reasons.add(receiver.shard() + " lacks " + table.name()
                        + ". Migrate with a file that has its map, or drop the schema if no map uses it.");
                continue;
            }
            // The receiver must become like the source, so a trigger on inserts is an obstacle on both.
            for (Session session : List.of(source, receiver)) {
                reasons.addAll(about(session, table, session.texts(OBSTACLES, table.name(), ON_INSERT | ON_DELETE)));
            }
        }
        if (!receiver.texts(MIGRATIONS).containsAll(source.texts(MIGRATIONS))) {
            reasons.add(receiver.shard() + " has missed a schema migration. Run 'grid-member migrate'.");
        }
        Drift drift = drift(source, receiver);
        if (!drift.isEmpty()) {
            // A script would copy the obstacles, or collide with their remedies.
            reasons.add(reasons.isEmpty() ? drift.report() : drift.summary());
        }
        long apart = clocksApart(source, receiver);
        if (apart > SAME_CLOCK_MILLIS) {
            reasons.add(
                    "Their clocks differ by " + apart
                            + " ms, and a move does not adjust expiry times or the deadlines of writes. Synchronize the clocks.");
        }
        return reasons;
    }

    private static Drift drift(Session source, Session receiver) throws SQLException {
        Set<String> subjects = new HashSet<>(source.call(ShardDescription::subjects));
        subjects.addAll(receiver.call(ShardDescription::subjects));
        return Drift.of(
                source.call(owner -> ShardDescription.read(source.shard(), owner, subjects)),
                receiver.call(owner -> ShardDescription.read(receiver.shard(), owner, subjects)));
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
