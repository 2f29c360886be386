package io.throughline.mapstore.shard;

import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.BaseBackup;
import io.throughline.mapstore.internal.ShardReport;
import io.throughline.mapstore.internal.ShardReport.OtherReceiver;
import io.throughline.mapstore.internal.ShardReport.Standby;
import io.throughline.mapstore.internal.ShardReport.Writer;
import io.throughline.mapstore.internal.WalArchive;
import io.throughline.mapstore.shard.Receivers.Receiver;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.postgresql.jdbc.PgConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks a shard's primary who follows it, who writes to it, and whether it archives its WAL. A managed server may refuse the questions about replication. The report
 * then goes without those answers.
 */
public final class ShardLook {

    private static final Logger log = LoggerFactory.getLogger(ShardLook.class);

    private static final String SEES_REPLICATION = "SELECT pg_has_role('pg_read_all_stats', 'usage')";

    private static final String LAGS = """
            SELECT pid, greatest(pg_current_wal_lsn() - flush_lsn, 0)::bigint, greatest(pg_current_wal_lsn() - replay_lsn, 0)::bigint
            FROM pg_stat_replication""";

    private static final String WRITERS = """
            SELECT address, fenced_at, fenced_by = member
            FROM throughline.writer
            WHERE NOT fenced OR fenced_at > clock_timestamp() - interval '15 min'
            ORDER BY fenced_at DESC NULLS FIRST, address
            LIMIT 200""";

    private record Lag(long missingBytes, long lagBytes) {
        static final Lag UNKNOWN = new Lag(-1, -1);
    }

    private ShardLook() {}

    /** @throws SQLException if no primary answers */
    public static ShardReport of(
            ShardConfig shard, ShardPool pool, StandbyAddresses addresses, BaseBackups backups, Durability durability)
            throws SQLException {
        String primary;
        Optional<List<Receiver>> receivers;
        Map<Integer, Lag> lags;
        WalArchive archive;
        Optional<BaseBackups.Facts> backup;
        List<Writer> writers;
        try (ShardConnection connection = pool.connect()) {
            Connection jdbc = connection.jdbc();
            primary = jdbc.unwrap(PgConnection.class)
                    .getQueryExecutor()
                    .getHostSpec()
                    .toString();
            receivers = receivers(jdbc);
            lags = receivers.orElse(List.of()).isEmpty() ? Map.of() : lags(jdbc);
            archive = Archiving.of(jdbc, durability);
            backup = durability == Durability.PROVIDER ? Optional.empty() : BaseBackups.read(jdbc);
            // This comes last, because it throws if one of the questions before it failed for a lost connection.
            writers = writers(jdbc);
        }
        // The pool has its connection back before other hosts are asked, which may take long.
        List<Receiver> all = receivers.orElse(List.of());
        List<Receiver> standbys = all.stream().filter(Receiver::standby).toList();
        Function<Receiver, String> addressOf = addresses.of(shard, primary, standbys);
        return new ShardReport(
                shard.name(),
                primary,
                receivers.isPresent(),
                standbys(standbys, addressOf, lags),
                all.stream()
                        .filter(each -> !each.standby())
                        .map(ShardLook::otherReceiver)
                        .toList(),
                writers,
                archive,
                durability == Durability.PROVIDER
                        ? BaseBackup.unknown("the provider takes the backups")
                        : backups.judge(backup));
    }

    /** Returns a primary's physical standbys with their IP addresses. The list is empty for a role that is not in pg_read_all_stats. */
    public static List<Standby> standbys(Connection primary) throws SQLException {
        List<Receiver> standbys =
                Receivers.of(primary).stream().filter(Receiver::standby).toList();
        Map<Integer, Lag> lags = standbys.isEmpty() ? Map.of() : lags(primary);
        return standbys(standbys, Receiver::address, lags);
    }

    private static List<Standby> standbys(
            List<Receiver> receivers, Function<Receiver, String> addressOf, Map<Integer, Lag> lags) {
        return receivers.stream()
                .map(each -> {
                    Lag lag = lags.getOrDefault(each.pid(), Lag.UNKNOWN);
                    return new Standby(
                            each.name(),
                            addressOf.apply(each),
                            each.streaming(),
                            each.sync(),
                            lag.missingBytes(),
                            lag.lagBytes());
                })
                .toList();
    }

    private static OtherReceiver otherReceiver(Receiver receiver) {
        String kind = receiver.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        return new OtherReceiver(receiver.name(), receiver.address(), kind, receiver.sync());
    }

    /** Returns nothing if the role may not see them. */
    private static Optional<List<Receiver>> receivers(Connection connection) {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SEES_REPLICATION)) {
            return row.next() && row.getBoolean(1) ? Optional.of(Receivers.of(connection)) : Optional.empty();
        } catch (SQLException e) {
            log.debug("the primary does not list the receivers of its WAL", e);
            return Optional.empty();
        }
    }

    /** Returns the lags by the pid of each receiver's sender, or none where WAL functions raise errors, as on Aurora. */
    private static Map<Integer, Lag> lags(Connection connection) {
        Map<Integer, Lag> lags = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(LAGS)) {
            while (rows.next()) {
                lags.put(rows.getInt(1), new Lag(rows.getLong(2), rows.getLong(3)));
            }
        } catch (SQLException e) {
            log.debug("the primary does not tell its WAL position", e);
        }
        return lags;
    }

    private static List<Writer> writers(Connection connection) throws SQLException {
        List<Writer> writers = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(WRITERS)) {
            while (rows.next()) {
                @Nullable Timestamp fencedAt = rows.getTimestamp(2);
                writers.add(new Writer(
                        rows.getString(1), fencedAt == null ? null : fencedAt.toInstant(), rows.getBoolean(3)));
            }
        }
        return writers;
    }
}
