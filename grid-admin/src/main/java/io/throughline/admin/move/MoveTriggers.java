package io.throughline.admin.move;

import io.throughline.mapstore.table.SqlTerms;
import java.sql.SQLException;
import java.util.List;

/** Puts {@code throughline.watch_move} on a table for the time of a move. */
final class MoveTriggers {

    /** ALWAYS covers subscriptions, and sessions that have set session_replication_role. */
    private static final String CREATE = """
            CREATE OR REPLACE TRIGGER throughline_move AFTER INSERT OR UPDATE OR DELETE ON %1$s FOR EACH ROW
            WHEN (current_setting('throughline.mover', true) IS DISTINCT FROM 'on' OR session_user <> %2$s OR pg_trigger_depth() > 0)
            EXECUTE FUNCTION throughline.watch_move('%3$s', '%4$s', '%5$s');
            CREATE OR REPLACE TRIGGER throughline_move_truncate BEFORE TRUNCATE ON %1$s EXECUTE FUNCTION throughline.watch_move();
            ALTER TABLE %1$s ENABLE ALWAYS TRIGGER throughline_move, ENABLE ALWAYS TRIGGER throughline_move_truncate""";

    private static final String OURS = " FROM pg_trigger WHERE tgfoid = 'throughline.watch_move'::regproc";
    private static final String AGAINST_WRITERS = "SHARE ROW EXCLUSIVE";

    private MoveTriggers() {}

    /** The lock waits for all transactions that have written to the table, so each change is either visible afterwards or noted. */
    static void create(Claim claim, Session session, MovedTable table, Move move) throws SQLException {
        char[] moving =
                "0".repeat(claim.placement().shardMap().partitionCount()).toCharArray();
        move.partitions().forEach(partition -> moving[partition] = '1');
        String sql = CREATE.formatted(
                table.name(),
                SqlTerms.literal(session.texts("SELECT session_user").get(0)),
                new String(moving),
                session.shard().equals(move.source()),
                table.isShared());
        claim.untilLocked(
                table.name() + " on " + session.shard(),
                wait -> claim.transaction(session, () -> {
                    Claim.lockBriefly(session, table.name(), AGAINST_WRITERS, wait);
                    session.execute(sql);
                }));
    }

    static boolean areOn(Session session, MovedTable table) throws SQLException {
        return session.number("SELECT count(*)" + OURS + " AND tgenabled = 'A' AND tgrelid = ?::regclass", table.name())
                == 2;
    }

    /** Dropping them would wait for scans, also on the standbys, whose replay would stop meanwhile. */
    static void disableAll(Claim claim, Session session) throws SQLException {
        for (String table : session.texts("SELECT DISTINCT tgrelid::regclass::text" + OURS + " AND tgenabled <> 'D'")) {
            List<String> changes = session.texts(
                    "SELECT format(' DISABLE TRIGGER %I', tgname)" + OURS + " AND tgrelid = ?::regclass", table);
            claim.untilLocked(
                    table + " on " + session.shard(),
                    wait -> claim.transaction(session, () -> {
                        Claim.lockBriefly(session, table, AGAINST_WRITERS, wait);
                        session.execute("ALTER TABLE " + table + String.join(",", changes));
                    }));
            // Members show the estimated number of rows.
            session.execute("ANALYZE (SKIP_LOCKED) " + table + " (partition)");
            claim.showLife();
        }
    }
}
