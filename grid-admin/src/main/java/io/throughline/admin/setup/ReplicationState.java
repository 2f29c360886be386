package io.throughline.admin.setup;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.shard.Receivers;
import io.throughline.mapstore.shard.Receivers.Receiver;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One server's part in the replication of its shard, as far as the role that asked may see it.
 *
 * @param upstream the {@code host:port} that it streams from; empty if it doesn't stream
 * @param conninfo its {@code primary_conninfo}, which may hold a password; empty unless a superuser asked
 * @param slot its {@code primary_slot_name}
 * @param quorum its {@code synchronous_standby_names}
 * @param restoresWal whether it has a {@code restore_command}, and so can take missing WAL from an archive
 * @param slots the physical slots that it keeps for others, by name
 */
public record ReplicationState(
        HostAndPort host,
        boolean primary,
        String upstream,
        Secret conninfo,
        String clusterName,
        String slot,
        String quorum,
        boolean restoresWal,
        Map<String, Slot> slots,
        List<Receiver> receivers) {

    enum Slot {
        IN_USE,
        /** It has never been used, and keeps no WAL. */
        UNUSED,
        /** It keeps WAL for somebody who is not connected. */
        IDLE,
        /** It needed more WAL than max_slot_wal_keep_size allows, and that WAL is gone. */
        LOST
    }

    /**
     * pg_settings leaves out what the role may not read, where current_setting would fail. A role outside of pg_read_all_stats sees that
     * a WAL receiver runs, but not its status.
     */
    private static final String SERVER = """
            SELECT NOT pg_is_in_recovery(),
                   coalesce((SELECT coalesce(sender_host || ':' || sender_port, 'a server')
                             FROM pg_stat_wal_receiver WHERE status = 'streaming' OR status IS NULL), ''),
                   coalesce((SELECT setting FROM pg_settings WHERE name = 'primary_conninfo'), ''),
                   current_setting('cluster_name'), current_setting('primary_slot_name'),
                   current_setting('synchronous_standby_names'),
                   EXISTS (SELECT FROM pg_settings WHERE name = 'restore_command' AND setting <> '')""";

    private static final String SLOTS = """
            SELECT slot_name, CASE WHEN wal_status = 'lost' THEN 'lost' WHEN active THEN 'in_use'
                                   WHEN restart_lsn IS NULL THEN 'unused' ELSE 'idle' END
            FROM pg_replication_slots
            WHERE slot_type = 'physical' AND NOT temporary""";

    public static ReplicationState read(HostAndPort host, Connection connection) throws SQLException {
        Map<String, Slot> slots = new HashMap<>();
        try (Statement statement = connection.createStatement()) {
            try (ResultSet rows = statement.executeQuery(SLOTS)) {
                while (rows.next()) {
                    slots.put(rows.getString(1), Slot.valueOf(rows.getString(2).toUpperCase(Locale.ROOT)));
                }
            }
            try (ResultSet row = statement.executeQuery(SERVER)) {
                row.next();
                return new ReplicationState(
                        host,
                        row.getBoolean(1),
                        row.getString(2),
                        new Secret(row.getString(3)),
                        row.getString(4),
                        row.getString(5),
                        row.getString(6),
                        row.getBoolean(7),
                        slots,
                        Receivers.of(connection));
            }
        }
    }

    /** Whether one of its slots has ever been used. */
    public boolean hasHadStandby() {
        return slots.values().stream().anyMatch(state -> state != Slot.UNUSED);
    }

    boolean streams() {
        return !upstream.isEmpty();
    }

    /**
     * Whether this standby still keeps WAL in a slot for a server that has gone elsewhere, as a former primary does. Such a slot is lost
     * in the end, and from PostgreSQL 18 on nobody can connect through a lost slot.
     */
    boolean keepsInVain(String name, ReplicationState owner) {
        return !primary && slots.get(name) == Slot.IDLE && (owner.primary() || owner.streams());
    }

    public List<Receiver> physicalStandbys() {
        return receivers.stream().filter(Receiver::standby).toList();
    }
}
