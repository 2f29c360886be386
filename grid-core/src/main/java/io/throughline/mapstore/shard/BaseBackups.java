package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.internal.BaseBackup;
import io.throughline.mapstore.internal.BaseBackup.State;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Finds out whether a shard's last base backup is too old. PostgreSQL keeps no record of backups. So {@code take-backup} leaves one in the
 * catalog, and under CloudNativePG the plugin that takes them is asked. Without {@code throughline.backup_hours}, the shard may have
 * backups by other means, and nothing is known. Thread-safe.
 */
public final class BaseBackups {

    /** The record is read from the catalog, because a session keeps the settings that it had at its login. */
    private static final String FACTS = """
            SELECT current_setting('archive_mode') <> 'off' AS archives,
                   cloud.native,
                   CASE WHEN cloud.native THEN substring(current_setting('throughline.backup_hours', true) FROM '^[0-9]{1,9}$')
                        ELSE recorded.hours END::bigint AS hours,
                   recorded.last_backup::bigint,
                   extract(epoch FROM now())::bigint AS now,
                   coalesce(host(inet_server_addr()), '') AS address
            FROM (SELECT starts_with(current_setting('archive_command'), ?)) AS cloud (native),
                 (SELECT max(substring(setting FROM '^throughline.backup_hours=([0-9]{1,9})$')),
                         max(substring(setting FROM '^throughline.last_backup=([0-9]{1,10})$'))
                  FROM pg_db_role_setting, unnest(setconfig) AS setting
                  WHERE setdatabase = 0 AND setrole = 0) AS recorded (hours, last_backup)""";

    private static final String MEND_SCRIPT =
            "The output of take-backup says why; under Patroni, it is in the primary's log."
                    + " If you now take backups by other means, run ALTER ROLE ALL RESET throughline.backup_hours";

    private static final String MEND_PLUGIN = "'kubectl describe backups' says why";

    /** Times are seconds since 1970. A setting that is missing is 0. */
    record Facts(boolean archives, boolean cloudNative, long hours, long lastBackup, long now, String address) {}

    private final BarmanPlugin plugin;

    public BaseBackups() {
        this(new BarmanPlugin(BarmanPlugin.METRICS_PORT));
    }

    BaseBackups(BarmanPlugin plugin) {
        this.plugin = plugin;
    }

    public BaseBackup of(Connection primary) {
        return judge(read(primary));
    }

    /** Returns nothing if the server refuses the question. */
    static Optional<Facts> read(Connection primary) {
        try {
            return Optional.of(Queries.prepared(primary, FACTS, Archiving.OF_CLOUDNATIVE_PG)
                    .one(row -> new Facts(
                            row.getBoolean("archives"),
                            row.getBoolean("native"),
                            row.getLong("hours"),
                            row.getLong("last_backup"),
                            row.getLong("now"),
                            row.getString("address"))));
        } catch (SQLException refused) {
            return Optional.empty();
        }
    }

    /** This may wait for the plugin, so a pooled connection should be given back first. */
    BaseBackup judge(Optional<Facts> answer) {
        if (answer.isEmpty()) {
            return BaseBackup.unknown("the server does not show its settings in pg_db_role_setting");
        }
        Facts facts = answer.get();
        if (!facts.archives() || facts.hours() == 0) {
            return BaseBackup.unknown(
                    facts.cloudNative()
                            ? "the parameter throughline.backup_hours does not say how often base backups are due (docs/operations/kubernetes.md#backups)"
                            : "nothing records this shard's base backups. Take them with take-backup (docs/operations/backup.md), or watch their age yourself");
        }
        if (!facts.cloudNative()) {
            return byAge(facts, facts.lastBackup(), MEND_SCRIPT);
        }
        BarmanPlugin.Answer told = plugin.ask(facts.address());
        return told.failure().isEmpty()
                ? byAge(facts, told.lastBackup(), MEND_PLUGIN)
                : BaseBackup.unknown(told.failure());
    }

    private static BaseBackup byAge(Facts facts, long lastBackup, String wayOut) {
        if (lastBackup == 0) {
            return new BaseBackup(
                    State.OVERDUE,
                    null,
                    "no base backup is recorded, and a restore needs one. Unless the first is still running, it has failed. "
                            + wayOut);
        }
        Instant at = Instant.ofEpochSecond(lastBackup);
        Duration age = Duration.ofSeconds(facts.now() - lastBackup);
        Duration interval = Duration.ofHours(facts.hours());
        String last = "the last base backup was completed at " + at;
        // Half an interval leaves time for a backup that is slow, or is tried again.
        return age.compareTo(interval.plus(interval.dividedBy(2))) <= 0
                ? new BaseBackup(State.RECENT, at, last)
                : new BaseBackup(
                        State.OVERDUE,
                        at,
                        last + ", " + age.toHours() + " h ago, although one is due every " + facts.hours() + " h. "
                                + wayOut);
    }
}
