package io.throughline.mapstore.statement;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.shard.Receivers;
import io.throughline.mapstore.shard.Receivers.Receiver;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Trait;
import io.throughline.mapstore.table.ValueWatchers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.postgresql.replication.LogSequenceNumber;

/**
 * A cheaper form of the {@link CommitGuard} for a member's batches on an ordinary shard. The full checks double the CPU time that
 * PostgreSQL needs for a batch of one row.
 *
 * <p>This guard finds out once that a table is plain and that only physical standbys are in the quorum. After that, each batch only checks
 * that nothing has changed. A WAL sender serves one receiver all its life, so its process id stands for that receiver. If a setting or a
 * table has changed, the batch writes nothing and is sent again with the full guard. If the quorum has changed, the full guard confirms the
 * commit. For one thread.
 */
public final class QuickGuard implements Guard {

    private static final String PLAIN = """
            (SELECT relpersistence = 'p' AND relkind = 'r'%s
             FROM pg_class WHERE oid = %s::regclass)""";

    /** A user's table may have triggers, because its rows are always read back. */
    private static final String NOT_INTERCEPTED = " AND NOT relhasrules AND NOT relhastriggers";

    /** The triggers of the change feed run after the write, so they cannot alter it. The type 3 is BEFORE and FOR EACH ROW. */
    private static final String ONLY_WATCHED =
            " AND NOT relhasrules AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = pg_class.oid AND tgtype & 3 = 3)";

    /** A move's triggers alter no row. This condition costs a look into an index, so only tables that have been in a move get it. */
    private static final String ONLY_MOVING =
            " AND NOT relhasrules AND " + ValueWatchers.noTriggerButAMoves("pg_class.oid");

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    /** During a longer commit, another receiver may have connected, released it and left. */
    private static final Duration SHORT_COMMIT = Duration.ofMillis(100);

    private final CommitGuard full;
    private final String after;
    private final Set<String> plain = new HashSet<>();
    private final Set<String> moving = new HashSet<>();

    /** What {@link #allows} has said of a single table, by {@link #unaltered} and the table's name. */
    private final Map<String, Map<String, String>> conditions = new HashMap<>();

    private Set<Integer> standbys = Set.of();
    private long flushed;
    private long nextLook = System.nanoTime();
    private long begun;

    public QuickGuard(CommitGuard full) {
        this.full = full;
        this.after = full.durability() == Durability.STANDBYS
                ? "SELECT " + full.inForce() + ", pid, flush_lsn" + CommitGuard.QUORUM
                : full.after();
    }

    /** Returns the guard for a batch that is about to be sent: this one if it knows enough, and otherwise the full one. */
    public Guard choose(Connection connection, Collection<Table> tables) throws SQLException {
        if (!arePlain(tables) && System.nanoTime() - nextLook >= 0) {
            nextLook = System.nanoTime() + BETWEEN_LOOKS.toNanos();
            look(connection, tables);
        }
        begun = System.nanoTime();
        return arePlain(tables) ? this : full;
    }

    private boolean arePlain(Collection<Table> tables) {
        for (Table table : tables) {
            if (!plain.contains(table.name())) {
                return false;
            }
        }
        return true;
    }

    /** To be called when a batch has written nothing under this guard. */
    public void forget() {
        plain.clear();
    }

    private void look(Connection connection, Collection<Table> tables) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (full.durability() == Durability.STANDBYS) {
                List<Receiver> quorum = Receivers.of(connection).stream()
                        .filter(Receiver::inQuorum)
                        .toList();
                if (quorum.isEmpty() || !quorum.stream().allMatch(Receiver::standby)) {
                    forget();
                    return;
                }
                standbys = quorum.stream().map(Receiver::pid).collect(toSet());
            }
            for (Table table : tables) {
                moving.remove(table.name());
                String cheapest = allows(List.of(table));
                String besideAMove =
                        full.inForce() + " AND " + PLAIN.formatted(ONLY_MOVING, SqlTerms.literal(table.name()));
                try (ResultSet row = statement.executeQuery("SELECT " + cheapest + ", " + besideAMove)) {
                    row.next();
                    if (row.getBoolean(1)) {
                        plain.add(table.name());
                    } else if (row.getBoolean(2)) {
                        plain.add(table.name());
                        moving.add(table.name());
                    }
                }
            }
        } catch (SQLException failure) {
            // The batch itself reports a missing table or right, with proof that nothing was stored.
            if (connection.isClosed()) {
                throw failure;
            }
        }
    }

    @Override
    public String inspect(Collection<Table> tables) {
        return "(SELECT 'NONE' AS obstacle, false AS intercepted) AS guard";
    }

    @Override
    public String intercepting(Collection<Table> tables) {
        return "NULL::text[]";
    }

    @Override
    public String allows(Collection<Table> tables) {
        if (tables.size() != 1) {
            return condition(tables);
        }
        Table table = tables.iterator().next();
        return conditions
                .computeIfAbsent(unaltered(table), first -> new HashMap<>())
                .computeIfAbsent(table.name(), first -> condition(tables));
    }

    private String condition(Collection<Table> tables) {
        return tables.stream()
                .map(table -> " AND " + PLAIN.formatted(unaltered(table), SqlTerms.literal(table.name())))
                .distinct()
                .collect(joining("", full.inForce(), ""));
    }

    private String unaltered(Table table) {
        if (moving.contains(table.name())) {
            return ONLY_MOVING;
        }
        if (table.has(Trait.COMPUTED_ROWS)) {
            return "";
        }
        return table.has(Trait.CHANGE_NOTES) ? ONLY_WATCHED : NOT_INTERCEPTED;
    }

    @Override
    public String after() {
        return after;
    }

    @Override
    public boolean confirm(Connection connection, ResultSet after) throws SQLException {
        if (full.durability() != Durability.STANDBYS) {
            return full.confirm(connection, after);
        }
        long before = flushed;
        boolean known = true;
        flushed = 0;
        while (after.next()) {
            if (!after.getBoolean(1)) {
                return false;
            }
            known &= standbys.contains(after.getInt(2));
            flushed = Math.max(
                    flushed, LogSequenceNumber.valueOf(after.getString(3)).asLong());
        }
        if (!known || flushed == 0) {
            forget();
        }
        boolean byAStandby = known && flushed > before && System.nanoTime() - begun < SHORT_COMMIT.toNanos();
        return byAStandby || full.reachesAStandby(connection);
    }
}
