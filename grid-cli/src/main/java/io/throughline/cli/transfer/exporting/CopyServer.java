package io.throughline.cli.transfer.exporting;

import io.throughline.admin.ShardRecords;
import io.throughline.cli.shards.NodeConnections;
import io.throughline.cli.shards.ServerErrors;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Sentence;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.routing.Share;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;

/** Connects to the server of a restored copy. It refuses a live server, and one that does not stay at one moment. Thread-safe. */
final class CopyServer {

    static final String FILE_OF_THAT_TIME = "Use the throughline.yaml of that time, or restore another moment.";

    private static final int ANSWER_SECONDS = 30;

    /** This finds a live primary under a name that throughline.yaml lacks. Every role sees these columns of all sessions. */
    private static final String HAS_MEMBERS = """
            SELECT EXISTS (SELECT FROM pg_stat_activity
                WHERE datname = current_database() AND split_part(application_name, ' - ', 1) = 'throughline member')""";

    /** A hot standby takes connections before it has reached its target. The second function fails outside a recovery. */
    private static final String REPLAYS =
            "SELECT CASE WHEN pg_is_in_recovery() THEN pg_get_wal_replay_pause_state() <> 'paused' ELSE false END";

    /** Another restore needs a new start, and a paused server can be told to replay more. */
    private static final String STATE = """
            SELECT concat('started ', pg_postmaster_start_time() AT TIME ZONE 'UTC', ' UTC',
                CASE WHEN pg_is_in_recovery() THEN ', paused at ' || pg_last_wal_replay_lsn() END)""";

    /** A paused standby never releases the lock of a TRUNCATE, DROP or ALTER whose commit it has not replayed. */
    private static final String NO_WAIT_WHILE_PAUSED =
            "SELECT set_config('lock_timeout', '500ms', false) WHERE pg_is_in_recovery()";

    private final NodeConnections connections;
    private final HostAndPort address;
    private String state = "";

    CopyServer(GridConfig config, HostAndPort address) {
        this.connections = NodeConnections.of(config);
        this.address = address;
        if (config.shards().stream().anyMatch(shard -> shard.hosts().contains(address))) {
            throw live(config.file() + " lists it");
        }
    }

    Connection connect() throws SQLException {
        Connection connection = connections.node(address, ANSWER_SECONDS);
        try {
            if (Queries.holds(connection, HAS_MEMBERS)) {
                throw live("members are connected to it");
            }
            if (Queries.holds(connection, REPLAYS)) {
                throw new CommandFailed(
                        ExitCode.FAILED,
                        address + " still replays WAL, so it is a live standby or has not reached its moment."
                                + " Check the address, or wait until the restore has ended.");
            }
            requireUnchanged(Queries.one(connection, STATE));
            Queries.execute(connection, NO_WAIT_WHILE_PAUSED);
            return connection;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private synchronized void requireUnchanged(String found) {
        if (!state.isEmpty() && !state.equals(found)) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "The copy at " + address
                            + " was restarted or has replayed more, so its rows may be of another moment."
                            + " Export it again with --restart.");
        }
        state = found;
    }

    /** Tells this copy from any other, once a connection has been made. */
    synchronized String identity() {
        return address + ", " + state;
    }

    /** @throws CommandFailed if the query fails */
    <T> T ask(Share.Query<T> query) {
        try (Connection connection = connect()) {
            return query.on(connection);
        } catch (SQLException e) {
            throw unreadable(e);
        }
    }

    CommandFailed unreadable(SQLException failure) {
        String advice = switch (Objects.requireNonNullElse(failure.getSQLState(), "")) {
            case "28P01", "42501" -> " A copy has the passwords and rights of its moment.";
            case "3F000", "42P01", ShardRecords.WRONG_FILE ->
                " A copy has the tables of its moment. " + FILE_OF_THAT_TIME;
            case "55P03" ->
                " The copy is paused inside a transaction that has locked the table. Promote the copy with 'pg_ctl promote',"
                        + " or restore an earlier moment.";
            default -> "";
        };
        return new CommandFailed(
                ExitCode.FAILED,
                "The copy at " + address + " cannot be read: " + Sentence.of(ServerErrors.explain(failure)) + advice,
                failure);
    }

    private CommandFailed live(String reason) {
        return new CommandFailed(
                ExitCode.USAGE,
                address + " is a live server, because " + reason
                        + ". Give the restored copy's address, or leave out --from to export today's entries.");
    }
}
