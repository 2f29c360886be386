package io.throughline.mapstore.schema;

import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import io.throughline.mapstore.internal.Inspection;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardProbe;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Looks at every server of every shard, with the grid's own roles, for what keeps a member from starting or breaks a promise.
 * Changes nothing.
 */
public final class ServerCheck {

    private static final int OLDEST_VERSION = 15;

    private static final String SERVER = """
            SELECT pg_is_in_recovery(), current_setting('server_version_num')::int / 10000,
                   current_setting('synchronous_standby_names') = '', pg_has_role('pg_read_all_stats', 'usage')""";

    private static final String MAY_MAKE_SCHEMAS = """
            SELECT FROM pg_roles WHERE rolname = ? AND has_database_privilege(oid, current_database(), 'CREATE')""";

    private final GridConfig config;
    private final boolean thorough;
    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, Long> clocks = new LinkedHashMap<>();

    private ServerCheck(GridConfig config, boolean thorough) {
        this.config = config;
        this.thorough = thorough;
    }

    /** @return what is wrong, each with shard, server and the way out */
    public static List<String> faults(GridConfig config) {
        ServerCheck check = new ServerCheck(config, false);
        config.shards().forEach(check::inspect);
        return check.findings.stream()
                .map(fault -> fault.subject() + ": " + fault.text())
                .toList();
    }

    /** The same, and what a member starts with nevertheless: clocks, disks, tables, settings that cost speed. */
    public static Inspection.Servers inspect(GridConfig config) {
        List<ServerCheck> checks = config.shards().parallelStream()
                .map(shard -> {
                    ServerCheck check = new ServerCheck(config, true);
                    check.inspect(shard);
                    return check;
                })
                .toList();
        Map<String, Long> clocks = new LinkedHashMap<>();
        checks.forEach(check -> clocks.putAll(check.clocks));
        return new Inspection.Servers(
                checks.stream().flatMap(check -> check.findings.stream()).toList(), clocks);
    }

    private void fault(String subject, String check, String text) {
        findings.add(new Finding(Level.BREAKS_PROMISE, subject, check, text));
    }

    static String severalPrimaries(List<String> hosts) {
        return String.join(" and ", hosts) + " are primaries, each for itself. ";
    }

    private static String copyOf(String primary) {
        String host = primary.substring(0, primary.lastIndexOf(':'));
        return "make it a standby, as the system's user postgres: pg_basebackup -h " + host + " -p "
                + primary.substring(host.length() + 1) + " -U replicator -R -D FOLDER";
    }

    private void inspect(ShardConfig shard) {
        List<String> primaries = new ArrayList<>();
        for (HostAndPort host : shard.hosts()) {
            String where = shard.name() + ", " + host;
            try (Connection connection =
                    as(config.database().credentials()).host(host).getConnection()) {
                boolean primary = inspect(where, connection);
                if (primary) {
                    primaries.add(host.toString());
                    lookAtPrimary(shard.name(), where, host, connection);
                }
                if (thorough) {
                    clocks.put(where, ServerClock.aheadMillis(connection));
                    new ServerSettings(config, where, findings).check(connection, primary);
                    new ServerDisk(where, findings).check(connection);
                }
            } catch (SQLException e) {
                fault(where, "answer", closed(config.database().credentials().user(), "database", e));
            }
        }
        if (primaries.size() > 1) {
            fault(
                    shard.name(),
                    "primary",
                    severalPrimaries(primaries) + "Keep one; stop each other, empty its data folder, and "
                            + copyOf(primaries.get(0)));
        }
    }

    private ShardConnections as(Credentials role) {
        return new ShardConnections(config.database().name(), role, config.connections(), "throughline init");
    }

    /** @return whether it is a primary */
    private boolean inspect(String where, Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SERVER)) {
            row.next();
            boolean standby = row.getBoolean(1);
            if (row.getInt(2) < OLDEST_VERSION) {
                fault(
                        where,
                        "version",
                        "is PostgreSQL " + row.getInt(2) + "; upgrade it to " + OLDEST_VERSION + " or newer");
            }
            if (standby && row.getBoolean(3)) {
                fault(
                        where,
                        "replication",
                        "its synchronous_standby_names is empty: once promoted it would commit alone. Set it as on the"
                                + " primary, by ALTER SYSTEM; under Patroni in postgresql.base.conf, to '*'");
            }
            Durability.faults(connection).forEach(reason -> fault(where, "durability", reason));
            return !standby;
        }
    }

    private void lookAtPrimary(String shard, String where, HostAndPort host, Connection connection)
            throws SQLException {
        ShardHealth health = ShardProbe.of(shard, connection);
        if (!health.writable()) {
            fault(where, "replication", health.reason() + ". " + wayOut(host, health));
        } else if (thorough) {
            findings.add(new Finding(
                    Level.FINE,
                    where,
                    "replication",
                    "a commit waits for the disk of a standby, of " + health.synchronousStandbys()
                            + " that are connected"));
        }
        // Who can't see the replication has heard of it above.
        new DatabaseCheck(remark -> {
                    if (thorough && !remark.contains("pg_read_all_stats")) {
                        fault(where, "rights", remark);
                    }
                })
                .on(connection)
                .forEach(reason -> fault(where, "rights", reason));
        if (thorough) {
            for (String reason : SchemaCheck.tables(connection, config)) {
                fault(where, "tables", reason);
            }
        }
        MigrationConfig migration = config.migration();
        if (migration != null) {
            lookAtOwner(where, host, migration.credentials(), connection);
        }
    }

    private static String wayOut(HostAndPort host, ShardHealth health) {
        if (health.reason().contains("GRANT")) {
            return "A superuser may";
        }
        return health.streamingStandbys() == 0
                ? "No standby follows it: on another machine, with PostgreSQL stopped and an empty data folder, "
                        + copyOf(host.toString())
                : "A superuser sets it; under Patroni it is synchronous_mode: quorum";
    }

    private void lookAtOwner(String where, HostAndPort host, Credentials owner, Connection connection)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(MAY_MAKE_SCHEMAS)) {
            statement.setString(1, owner.user());
            if (!statement.executeQuery().next()) {
                fault(
                        where,
                        "rights",
                        "role " + owner.user() + " may not make schemas in database "
                                + config.database().name() + ": ALTER DATABASE \""
                                + config.database().name() + "\" OWNER TO \"" + owner.user() + "\"");
            }
        }
        try (Connection login = as(owner).host(host).getConnection()) {
            login.isReadOnly();
        } catch (SQLException e) {
            fault(where, "rights", closed(owner.user(), "migration", e));
        }
    }

    private String closed(String role, String section, SQLException e) {
        String database = config.database().name();
        return switch (String.valueOf(e.getSQLState())) {
            case "28P01" ->
                "has no role " + role
                        + " yet, or one with another password. A role that is there keeps its own: put it into the"
                        + " file that " + section + ".password-file in " + config.file() + " names";
            case "28000" ->
                "doesn't let " + role + " in: " + SqlReason.of(e) + ". Its pg_hba.conf needs a line like: host "
                        + database + " " + role
                        + " samenet scram-sha-256, above any that rejects it, as the first that fits counts; then SELECT pg_reload_conf()";
            case "3D000" -> "has no database " + database + " yet";
            case "42501" -> "GRANT CONNECT ON DATABASE \"" + database + "\" TO \"" + role + "\" is missing";
            default ->
                "can't be reached: " + HostDiagnosis.rootMessage(e)
                        + ". Start it, have its listen_addresses name that address, and open the port to this machine";
        };
    }
}
