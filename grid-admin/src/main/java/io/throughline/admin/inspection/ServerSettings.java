package io.throughline.admin.inspection;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Settings with which members start, and which show on the day that something fails, or in every figure. */
final class ServerSettings {

    /** The server's own where a session of the grid's has another. ALTER SYSTEM does not override a role's or a database's setting. */
    private static final String SETTINGS = """
            SELECT name, CASE WHEN name LIKE 'tcp%' THEN reset_val ELSE setting END, CASE source
                WHEN 'user' THEN format('ROLE %I', current_user)
                WHEN 'database user' THEN format('ROLE %I IN DATABASE %I', current_user, current_database())
                WHEN 'database' THEN format('DATABASE %I', current_database())
                WHEN 'global' THEN 'ROLE ALL' END
            FROM pg_settings
            WHERE name IN ('wal_sender_timeout', 'wal_receiver_timeout', 'tcp_keepalives_idle', 'max_slot_wal_keep_size',
                           'synchronous_commit', 'synchronous_standby_names', 'checkpoint_timeout',
                           'autovacuum', 'log_statement')""";

    private static final String HAS_SLOTS = "SELECT EXISTS (SELECT FROM pg_replication_slots WHERE NOT temporary)";

    private static final int LONGEST_KEEPALIVE_SECONDS = 60;
    private static final int SHORTEST_CHECKPOINT_SECONDS = 600;

    private final GridConfig config;
    private final String subject;
    private final List<Finding> findings;

    /** The role or database from which a setting comes, by the setting's name. */
    private final Map<String, String> origins = new HashMap<>();

    ServerSettings(GridConfig config, String subject, List<Finding> findings) {
        this.config = config;
        this.subject = subject;
        this.findings = findings;
    }

    void check(Connection connection, boolean primary) throws SQLException {
        Map<String, String> settings = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(SETTINGS)) {
            while (rows.next()) {
                settings.put(rows.getString(1), rows.getString(2));
                if (rows.getString(3) != null) {
                    origins.put(rows.getString(1), rows.getString(3));
                }
            }
        }
        int before = findings.size();
        judgeSilence(settings);
        // A provider looks after its own disks, and may not implement slots.
        if (config.durability() != Durability.PROVIDER && Queries.holds(connection, HAS_SLOTS)) {
            judgeSlots(settings);
        }
        judgeSpeed(settings, primary);
        if (findings.size() == before) {
            findings.add(new Finding(
                    Level.FINE,
                    subject,
                    "settings",
                    (config.durability() == Durability.PROVIDER ? "timeouts" : "timeouts, slots")
                            + " and checkpoints are as they should be"));
        }
    }

    private static String text(Map<String, String> settings, String name) {
        return Objects.requireNonNull(settings.get(name), name);
    }

    private static int number(Map<String, String> settings, String name) {
        return Integer.parseInt(text(settings, name));
    }

    private void judgeSilence(Map<String, String> settings) {
        for (String timeout : List.of("wal_sender_timeout", "wal_receiver_timeout")) {
            if (hasStandbys() && number(settings, timeout) == 0) {
                breaks(
                        "keepalives",
                        timeout + " is 0: a primary and a standby that lost each other's machine may not notice for"
                                + " hours, and the standby stays behind. " + set(timeout, "10s"));
            }
        }
        int idle = number(settings, "tcp_keepalives_idle");
        if (idle == 0 || idle > LONGEST_KEEPALIVE_SECONDS) {
            costs(
                    "keepalives",
                    "tcp_keepalives_idle is " + (idle == 0 ? "the system's, mostly two hours" : idle + " s")
                            + ": for so long a session holds its row locks after its machine is gone, and puts of these"
                            + " keys fail. Members and resilient clients ask for less by themselves, others don't. "
                            + set("tcp_keepalives_idle", "10"));
        }
    }

    private void judgeSlots(Map<String, String> settings) {
        if (number(settings, "max_slot_wal_keep_size") < 0) {
            breaks(
                    "slots",
                    "max_slot_wal_keep_size is -1: the WAL that is kept for a standby that stays away fills the disk, and"
                            + " the server stops. " + set("max_slot_wal_keep_size", "4GB"));
        }
    }

    private void judgeSpeed(Map<String, String> settings, boolean primary) {
        if (text(settings, "synchronous_commit").equals("remote_apply")) {
            costs(
                    "speed",
                    "synchronous_commit is remote_apply: a commit waits until a standby has replayed it, and nothing here"
                            + " needs that. "
                            + set("synchronous_commit", "on"));
        }
        String standbys = text(settings, "synchronous_standby_names").strip();
        if (primary
                && hasStandbys()
                && !standbys.isEmpty()
                && !standbys.equals("*")
                && !standbys.toUpperCase(Locale.ROOT).startsWith("ANY")) {
            costs(
                    "speed",
                    "synchronous_standby_names is " + standbys
                            + ": each commit waits for the same standby, however slow it"
                            + " is. ANY 1 (…) takes the first that answers; under Patroni it is synchronous_mode: quorum");
        }
        int checkpoints = number(settings, "checkpoint_timeout");
        if (checkpoints < SHORTEST_CHECKPOINT_SECONDS) {
            costs(
                    "speed",
                    "checkpoint_timeout is " + checkpoints
                            + " s: after each checkpoint a page's first change is written" + " whole. "
                            + set("checkpoint_timeout", "15min"));
        }
        if (text(settings, "autovacuum").equals("off")) {
            costs(
                    "speed",
                    "autovacuum is off: each put leaves a dead row, and reads and disk pay for them. "
                            + set("autovacuum", "on"));
        }
        if (List.of("mod", "all").contains(text(settings, "log_statement"))) {
            costs(
                    "speed",
                    "log_statement is " + text(settings, "log_statement")
                            + ": every batch goes to the log, values and all. " + set("log_statement", "none"));
        }
    }

    private boolean hasStandbys() {
        return config.durability() == Durability.STANDBYS;
    }

    private String set(String name, String value) {
        if (origins.containsKey(name)) {
            return "ALTER " + origins.get(name) + " SET " + name + " = '" + value + "' on the primary";
        }
        return config.durability() == Durability.PROVIDER
                ? "Set " + name + " to " + value + " in the provider's server parameters"
                : "ALTER SYSTEM SET " + name + " = '" + value + "', and SELECT pg_reload_conf()";
    }

    private void breaks(String check, String text) {
        findings.add(new Finding(Level.BREAKS_PROMISE, subject, check, text));
    }

    private void costs(String check, String text) {
        findings.add(new Finding(Level.COSTS_SPEED, subject, check, text));
    }
}
