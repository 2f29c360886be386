package io.throughline.mapstore.shard;

import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.internal.WalArchive;
import io.throughline.mapstore.internal.WalArchive.State;
import io.throughline.mapstore.shard.Receivers.Kind;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.regex.Pattern;

/**
 * Finds out whether a primary archives its WAL. pg_stat_archiver alone does not tell. It counts no failure while the command hangs, and
 * none if the command is not found or is killed, because the archiver process then ends (PostgreSQL's shell_archive.c). The list of
 * waiting files would tell, but it needs pg_monitor, which the members' role does not have. A role without pg_read_all_stats
 * cannot see the archiver process either, so it knows that archiving works only while no completed file waits.
 */
public final class Archiving {

    private static final long FAR_BEHIND_BYTES = 1L << 30;

    private static final int HANGS_AFTER_SECONDS = 300;

    /** PostgreSQL's manual suggests such a command to switch archiving off without a restart. */
    private static final Pattern DISCARDS = Pattern.compile("((/usr)?/bin/)?true|:|exit 0|cd \\.|(?i:rem)");

    /** This command succeeds without a destination too (CloudNativePG's pkg/management/postgres/archiver), and SQL cannot see which it is. */
    static final String OF_CLOUDNATIVE_PG = "/controller/manager wal-archive";

    /** The name of a segment is a timeline and the two halves of its number. Other files, such as a backup's label, have a suffix. */
    private static final String FACTS = """
            SELECT current_setting('archive_mode') <> 'off' AS enabled,
                   current_setting('archive_library') <> '' AS has_library,
                   trim(current_setting('archive_command')) AS command,
                   current_setting('throughline.has_archive', true) = 'on' AS has_destination,
                   coalesce(last_archived_wal, '') AS last_file,
                   last_archived_time,
                   CASE WHEN last_failed_time > coalesce(last_archived_time, '-infinity') THEN last_failed_wal END AS failed_file,
                   pg_has_role('pg_read_all_stats', 'usage') AS sees_archiver,
                   quote_ident(current_user) AS role,
                   archiver.pid IS NULL AS ended,
                   extract(epoch FROM now() - last_archived_time) AS idle_seconds,
                   pg_size_bytes(current_setting('wal_segment_size')) AS file_bytes,
                   CASE WHEN archiver.wait_event = 'ArchiveCommand'
                        THEN extract(epoch FROM now() - greatest(last_archived_time, archiver.backend_start)) END AS busy_seconds,
                   CASE WHEN last_archived_wal ~ '^[0-9A-F]{24}$'
                        THEN pg_current_wal_lsn() - (substr(last_archived_wal, 9, 8) || '/0')::pg_lsn
                             - (('x' || substr(last_archived_wal, 17))::bit(32)::bigint + 1)
                               * pg_size_bytes(current_setting('wal_segment_size')) END AS behind_bytes
            FROM pg_stat_archiver LEFT JOIN pg_stat_activity AS archiver ON archiver.backend_type = 'archiver'""";

    private static final String SET_IT_UP = ", so the shard cannot be restored to the moment before a mistake."
            + " Set up archiving (docs/operations/backup.md)";

    private static final String MEND_IT =
            ". The primary keeps all WAL that is not archived, until its disk is full. Its log says more";

    private Archiving() {}

    /** Returns the state UNKNOWN if the server refuses the question. */
    public static WalArchive of(Connection primary, Durability durability) {
        if (durability == Durability.PROVIDER) {
            return WalArchive.unknown("a provider archives by its own means. Check in its console that backups are on");
        }
        try (Statement statement = primary.createStatement();
                ResultSet facts = statement.executeQuery(FACTS)) {
            facts.next();
            String off = whyOff(facts);
            return off.isEmpty() ? ofArchiver(facts) : withoutArchiver(primary, off);
        } catch (SQLException refused) {
            return WalArchive.unknown("the server does not tell: "
                    + String.valueOf(refused.getMessage()).lines().findFirst().orElse(""));
        }
    }

    /** The command itself is never shown, because it may hold a password. */
    private static String whyOff(ResultSet facts) throws SQLException {
        if (!facts.getBoolean("enabled")) {
            return "archive_mode is off";
        }
        String command = facts.getString("command");
        if (command.startsWith(OF_CLOUDNATIVE_PG) && !facts.getBoolean("has_destination")) {
            return "CloudNativePG discards the WAL until a bucket is named, and the parameter throughline.has_archive does not say that one is";
        }
        return DISCARDS.matcher(command).matches() ? "archive_command discards the WAL" : "";
    }

    /** pg_receivewal, which Barman runs, archives without any setting of the primary. */
    private static WalArchive withoutArchiver(Connection primary, String off) throws SQLException {
        return Receivers.of(primary).stream()
                .filter(receiver -> receiver.kind() == Kind.ARCHIVER && receiver.streaming())
                .findFirst()
                .map(receiver -> new WalArchive(State.WORKING, "", null, "the WAL streams to " + receiver.describe()))
                .orElse(new WalArchive(State.OFF, "", null, off + SET_IT_UP));
    }

    private static WalArchive ofArchiver(ResultSet facts) throws SQLException {
        String file = facts.getString("last_file");
        Timestamp time = facts.getTimestamp("last_archived_time");
        String fault = fault(facts);
        if (fault.isEmpty() && !facts.getBoolean("sees_archiver") && waitingFiles(facts) != 0) {
            return new WalArchive(
                    State.UNKNOWN,
                    file,
                    time == null ? null : time.toInstant(),
                    (waitingFiles(facts) > 0 ? "completed WAL waits for the archiver" : "archiving is on")
                            + ", but the members' role cannot see whether the archiver runs. Run GRANT pg_read_all_stats TO "
                            + facts.getString("role"));
        }
        if (fault.isEmpty() && time == null) {
            return WalArchive.unknown("archiving is on, but no WAL file has been completed since the statistics began."
                    + " Set archive_timeout, or run SELECT pg_switch_wal()");
        }
        return new WalArchive(
                fault.isEmpty() ? State.WORKING : State.FAILING,
                file,
                time == null ? null : time.toInstant(),
                fault.isEmpty() ? "" : fault + MEND_IT);
    }

    /** Returns -1 if the last archived file tells no position. */
    private static long waitingFiles(ResultSet facts) throws SQLException {
        long behind = facts.getLong("behind_bytes");
        return facts.wasNull() ? -1 : Math.max(0, behind) / facts.getLong("file_bytes");
    }

    private static String fault(ResultSet facts) throws SQLException {
        if (facts.getString("command").isEmpty() && !facts.getBoolean("has_library")) {
            return "archive_mode is on, but archive_command is empty";
        }
        if (facts.getString("failed_file") != null) {
            return "archiving fails for " + facts.getString("failed_file");
        }
        if (facts.getBoolean("sees_archiver") && facts.getBoolean("ended")) {
            return "the archiver process has ended, as it does when archive_command is not found or is killed";
        }
        if (facts.getDouble("busy_seconds") > HANGS_AFTER_SECONDS) {
            return "archive_command is running, and has finished no file for minutes. If that stays so, it hangs";
        }
        if (waitingFiles(facts) > 0 && facts.getDouble("idle_seconds") > HANGS_AFTER_SECONDS) {
            return "completed WAL waits, and none has been archived for minutes. If that stays so, the archiver hangs or has ended";
        }
        long behind = facts.getLong("behind_bytes");
        return behind > FAR_BEHIND_BYTES ? "archiving is " + (behind >> 20) + " MiB behind" : "";
    }
}
