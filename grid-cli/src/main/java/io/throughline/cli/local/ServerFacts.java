package io.throughline.cli.local;

import io.throughline.mapstore.config.Credentials;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * What {@code up --postgres} must know about a primary before it plans anything. Every role may read these facts.
 *
 * @param replicates whether the server has, or expects, a receiver of its WAL that may be a standby
 * @param existingRoles the grid's roles that the server already has
 * @param sessions how many sessions those roles have on the server
 */
record ServerFacts(boolean replicates, List<String> existingRoles, int sessions) {

    // A role without pg_read_all_stats sees only the pid of a WAL sender, so every sender counts unless its slot is
    // logical.
    private static final String REPLICATES = """
            SELECT current_setting('synchronous_standby_names') <> ''
                OR EXISTS (SELECT FROM pg_replication_slots WHERE slot_type = 'physical')
                OR EXISTS (SELECT FROM pg_stat_replication AS sender
                           WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE active_pid = sender.pid))""";

    private static final String SESSIONS_OF_ROLE = """
            SELECT (SELECT count(*) FROM pg_stat_activity WHERE usesysid = pg_roles.oid)
            FROM pg_roles WHERE rolname = ?""";

    static ServerFacts read(Connection administrator, List<Credentials> roles) throws SQLException {
        List<String> existing = new ArrayList<>();
        int sessions = 0;
        try (PreparedStatement query = administrator.prepareStatement(SESSIONS_OF_ROLE)) {
            for (Credentials role : roles) {
                query.setString(1, role.user());
                try (ResultSet row = query.executeQuery()) {
                    if (row.next()) {
                        existing.add(role.user());
                        sessions += row.getInt(1);
                    }
                }
            }
        }
        try (PreparedStatement query = administrator.prepareStatement(REPLICATES);
                ResultSet row = query.executeQuery()) {
            return new ServerFacts(row.next() && row.getBoolean(1), existing, sessions);
        }
    }
}
