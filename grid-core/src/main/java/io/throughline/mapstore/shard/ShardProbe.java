package io.throughline.mapstore.shard;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.shard.Receivers.Receiver;
import io.throughline.mapstore.shard.ShardFault.Effect;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.postgresql.jdbc.PgConnection;

/** Asks a shard whether it takes writes, and whether they are safe. Takes at most the pool's patience and two socket timeouts. */
public final class ShardProbe {

    /**
     * The parameter lists the maps' schemas. The tables are looked up in the catalog, because a cast to regclass fails for a table that
     * has not been made yet. Only the leaves of a partitioned table hold rows.
     */
    private static final String STATE = """
            WITH own AS (
                SELECT class.oid FROM pg_class AS class JOIN pg_namespace AS schema ON schema.oid = class.relnamespace
                WHERE (class.relname = 'entries' AND schema.nspname = ANY (?::name[]))
                   OR (class.relname IN ('grid', 'shard_map', 'writer', 'writer_seen', 'committed_batch') AND schema.nspname = 'throughline'))
            SELECT current_setting('transaction_read_only') = 'on',
                   current_setting('synchronous_standby_names'),
                   current_setting('synchronous_commit'),
                   current_setting('fsync') = 'on',
                   pg_has_role('pg_read_all_stats', 'usage'),
                   ARRAY(SELECT format('%s.%I', class.relnamespace::regnamespace, class.relname)
                         FROM own LEFT JOIN pg_partition_tree(own.oid) AS part ON true
                         JOIN pg_class AS class ON class.oid = coalesce(part.relid, own.oid)
                         WHERE class.relkind = 'r' AND class.relpersistence <> 'p' ORDER BY 1),
                   ARRAY(SELECT oid::regclass::text FROM own WHERE row_security_active(oid) ORDER BY 1),
                   quote_ident(current_user)""";

    private ShardProbe() {}

    public static ShardHealth of(ShardPool pool, GridConfig config) {
        try (ShardConnection connection = pool.connect()) {
            return of(pool, connection.jdbc(), config);
        } catch (SQLException e) {
            return new ShardHealth(pool.shard(), false, "", 0, 0, "no primary answers" + cause(e));
        }
    }

    /** The pool's own word is how long it waited and how many connections it has: what it met, if anything, stands below. */
    static String cause(SQLException failure) {
        String told = "";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause.getMessage() != null && !(cause instanceof SQLTransientConnectionException)) {
                told = ": " + cause.getMessage();
            }
        }
        return told;
    }

    private static ShardHealth of(ShardPool pool, Connection connection, GridConfig config) throws SQLException {
        String primary = connection
                .unwrap(PgConnection.class)
                .getQueryExecutor()
                .getHostSpec()
                .toString();
        PrimaryState state = state(connection, config);
        List<ShardFault> faults = faults(state, config, pool.fullDisk().sinceARefusal(connection));
        return new ShardHealth(
                pool.shard(),
                faults.stream().noneMatch(fault -> fault.effect() == Effect.NOT_TAKEN),
                primary,
                state.synchronousStandbys(),
                state.streamingStandbys(),
                faults.stream().map(ShardFault::text).collect(joining(". ")));
    }

    /** @param primary with the members' role */
    public static List<ShardFault> faults(Connection primary, GridConfig config) throws SQLException {
        return faults(state(primary, config), config, FullDisk.test(primary));
    }

    private static List<ShardFault> faults(PrimaryState state, GridConfig config, Optional<ShardFault> ofDisk) {
        return Stream.concat(state.faults(config.durability(), config.acknowledgesDegraded()).stream(), ofDisk.stream())
                .toList();
    }

    private static PrimaryState state(Connection primary, GridConfig config) throws SQLException {
        // A provider may not implement PostgreSQL's own replication, and the functions that report on it may fail
        // there.
        List<Receiver> receivers = config.durability() == Durability.STANDBYS ? Receivers.of(primary) : List.of();
        Object[] schemas = config.tables().stream().map(GridMapConfig::schema).toArray(String[]::new);
        // Every member asks each second, so the server is to plan it once.
        return Queries.prepared(primary, STATE, primary.createArrayOf("text", schemas))
                .one(row -> new PrimaryState(
                        row.getBoolean(1),
                        row.getString(2),
                        row.getString(3),
                        row.getBoolean(4),
                        row.getString(8),
                        row.getBoolean(5),
                        receivers,
                        List.of((String[]) row.getArray(6).getArray()),
                        List.of((String[]) row.getArray(7).getArray())));
    }
}
