package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Tells the physical standbys of a primary from the other programs that receive its WAL.
 *
 * <p>PostgreSQL lets any receiver acknowledge a commit if its name matches {@code synchronous_standby_names}. But only a physical
 * standby can take over, so a commit that only another receiver has is lost in a failover. Names prove nothing, so the kind follows
 * from what a receiver does. A logical receiver streams through a logical slot. pg_receivewal (which Barman runs) and pg_basebackup
 * replay nothing, and report no replay position ({@code sendFeedback} in PostgreSQL's receivelog.c).
 */
public final class Receivers {

    /**
     * Whether the row {@code sender} of {@code pg_stat_replication} or {@code pg_stat_get_wal_senders()} is a physical standby. The
     * functions read shared memory only, and cost much less than the views.
     */
    public static final String IS_STANDBY = """
            (sender.replay_lsn IS NOT NULL AND NOT EXISTS (
                SELECT FROM pg_get_replication_slots() AS slot WHERE slot.active_pid = sender.pid AND slot.slot_type = 'logical'))""";

    /** A role that is not in pg_read_all_stats sees rows without a state. */
    private static final String ALL = """
            SELECT sender.pid, sender.application_name, coalesce(host(sender.client_addr), ''),
                   CASE WHEN %s THEN 'STANDBY'
                        WHEN slot.slot_type = 'logical' THEN 'SUBSCRIBER'
                        WHEN slot.temporary OR sender.state = 'backup' THEN 'BASE_BACKUP'
                        ELSE 'ARCHIVER' END,
                   sender.state = 'streaming', sender.sync_state, coalesce(slot.slot_name, '')
            FROM pg_stat_replication AS sender LEFT JOIN pg_replication_slots AS slot ON slot.active_pid = sender.pid
            WHERE sender.state IS NOT NULL
            ORDER BY 2, 1""".formatted(IS_STANDBY);

    /** What a receiver does with the WAL. A standby counts as an archiver until its first report, which follows at once. */
    public enum Kind {
        STANDBY("a physical standby"),
        SUBSCRIBER("a logical subscriber"),
        BASE_BACKUP("a base backup"),
        ARCHIVER("a WAL archiver");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }

    /**
     * @param pid of the primary's process that serves it
     * @param name its {@code application_name}
     * @param address its IP address; empty over a Unix socket
     * @param streaming whether it has caught up with what was written before it connected
     * @param sync its {@code sync_state}: async, potential, sync or quorum
     * @param slot the replication slot that it uses; empty if it uses none
     */
    public record Receiver(
            int pid, String name, String address, Kind kind, boolean streaming, String sync, String slot) {

        public boolean standby() {
            return kind == Kind.STANDBY;
        }

        /** Whether its name matches {@code synchronous_standby_names}, so that PostgreSQL may let it acknowledge commits. */
        public boolean inQuorum() {
            return !sync.equals("async");
        }

        /** For example "barman_receive_wal (a WAL archiver)". */
        public String describe() {
            return name + " (" + kind.words() + ")";
        }
    }

    private Receivers() {}

    /** Returns the receivers in the order of their names. The list is empty for a role that is not in pg_read_all_stats. */
    public static List<Receiver> of(Connection primary) throws SQLException {
        return Queries.prepared(primary, ALL)
                .list(row -> new Receiver(
                        row.getInt(1),
                        row.getString(2),
                        row.getString(3),
                        Kind.valueOf(row.getString(4)),
                        row.getBoolean(5),
                        row.getString(6),
                        row.getString(7)));
    }
}
