package io.throughline.admin.move;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.routing.PartitionRanges;
import io.throughline.mapstore.statement.TableLocks;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes the receiver's copies equal to the source's rows. Not thread-safe.
 *
 * <p><b>The invariant.</b> After {@link #copy}, each moving key either has the same row on both shards or has a note.
 *
 * <p><b>Why it holds.</b> A change and its note commit together. A note is removed only after its row was read, later than the note, and
 * committed on the receiver. A mirror lives only as long as both of its sessions, so no failover can have undone any of that. The next mirror
 * trusts neither the copies nor the notes that it finds, and keeps a range only if its checksums agree.
 */
final class Mirror {

    /** Finding the ranges reads all rows, so the comparison uses those of the copy unless a table has this many. */
    private static final int MOST_KEPT_RANGES = 4096;

    private record Sum(long rows, long hash) {}

    private final Claim claim;
    private final Move move;
    private final Progress progress;
    private final Session source;
    private final Session receiver;
    private final Notes notes;
    private final List<MovedTable> tables;
    private final List<MovedTable> twins;
    private final Map<MovedTable, List<String>> keptRanges = new HashMap<>();

    /** Begins to note changes. */
    Mirror(Claim claim, Move move, Progress progress) throws SQLException {
        this.claim = claim;
        this.move = move;
        this.progress = progress;
        this.source = claim.sessions().on(move.source());
        this.receiver = claim.sessions().on(move.receiver());
        this.notes = new Notes(source);
        for (MovedTable table : MovedTable.allOn(source)) {
            MoveTriggers.create(claim, source, table, move);
            MoveTriggers.create(claim, receiver, table, move);
            claim.showLife();
        }
        this.tables = MovedTable.allOn(source);
        this.twins = MovedTable.allOn(receiver);
        for (MovedTable table : tables) {
            if (!MoveTriggers.areOn(source, table) || !MoveTriggers.areOn(receiver, table)) {
                throw Retries.passing(table.name() + " has changed during the move");
            }
        }
        // Only this check is sure to be about the tables that requireSameTables compares with.
        MoveChecks.requireFit(source, receiver);
    }

    void check() throws SQLException {
        List<String> withCopies = MoveRecord.schemasWithCopies(receiver);
        for (MovedTable table : tables) {
            if (!withCopies.contains(table.schema())) {
                table.byPages(receiver, pages -> requireNoRows(table, pages));
            }
        }
        claim.transaction(receiver, () -> MoveRecord.markCopies(receiver, tables));
        for (MovedTable table : tables) {
            PartitionCheck check =
                    new PartitionCheck(source, table, claim.placement().shardMap());
            UnvalidatedChecks unvalidated = new UnvalidatedChecks(source, table);
            table.byPages(source, pages -> {
                long before = check.rowsOf(move);
                check.read(pages);
                unvalidated.require(rowsOf(table, pages));
                progress.advance(check.rowsOf(move) - before);
                catchUp();
            });
            check.refuseIfWrong();
        }
    }

    private void requireNoRows(MovedTable table, String pages) throws SQLException {
        List<Integer> found = receiver.query("SELECT DISTINCT partition" + rowsOf(table, pages), row -> row.getInt(1));
        if (!found.isEmpty()) {
            throw MoveException.refused(receiver.shard() + " already has rows of the partitions "
                    + PartitionRanges.of(found) + " in " + table.name()
                    + ", and no move has put them there. Correct their column partition, put them on " + source.shard()
                    + " or delete them. Then run the command again.");
        }
        claim.showLife();
    }

    /** @param resumed whether the receiver may have some of the ranges already */
    void copy(boolean resumed) throws SQLException {
        for (MovedTable table : tables) {
            List<String> ranges = new ArrayList<>();
            table.byKeys(source, progress.stepBytes(), range -> {
                if (ranges.size() < MOST_KEPT_RANGES) {
                    ranges.add(range);
                }
                if (!resumed || !agree(table, range)) {
                    List<Session.Copied> copied = new ArrayList<>();
                    claim.transaction(receiver, () -> copied.add(replace(table, range)));
                    DiskRoom.requireRoom(receiver, copied.get(0).bytes());
                    progress.copied(copied.get(0));
                    catchUp();
                }
            });
            if (ranges.size() < MOST_KEPT_RANGES) {
                keptRanges.put(table, ranges);
            }
        }
    }

    void compare() throws SQLException {
        for (MovedTable table : tables) {
            List<String> ranges = keptRanges.get(table);
            if (ranges == null) {
                table.byKeys(source, progress.stepBytes(), range -> compare(table, range));
            } else {
                for (String range : ranges) {
                    compare(table, range);
                }
            }
        }
    }

    private void compare(MovedTable table, String range) throws SQLException {
        if (!agree(table, range)) {
            requireSameTables();
            notes.requireComplete();
            throw MoveException.refused(
                    "The checksums of " + table.name() + " differ between " + source.shard() + " and "
                            + receiver.shard()
                            + ", so nothing was switched. Find out what alters the copies. The next run copies those rows again.");
        }
    }

    /** Leaves out the keys that have a note in the snapshot of the source's checksum. */
    private boolean agree(MovedTable table, String range) throws SQLException {
        while (true) {
            catchUp();
            source.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
            List<Notes.Note> pending = notes.oldest();
            if (pending.size() < Notes.AT_ONCE) {
                String settled = range + " AND NOT (" + table.among(Notes.keysOf(pending, table)) + ")";
                Sum wanted = sum(source, table, settled);
                source.execute("COMMIT");
                boolean same = wanted.equals(sum(receiver, table, settled));
                progress.advance(same ? wanted.rows() : 0);
                return same;
            }
            source.execute("COMMIT");
        }
    }

    private Sum sum(Session session, MovedTable table, String condition) throws SQLException {
        return session.query(
                        "SELECT count(*), bit_xor(" + table.hash() + ")" + rowsOf(table, condition),
                        row -> new Sum(row.getLong(1), row.getLong(2)))
                .get(0);
    }

    /** Copies noted keys until it has seen the end of the notes, and returns how many the last round had. */
    int catchUp() throws SQLException {
        while (true) {
            List<Notes.Note> round = notes.oldest();
            if (!round.isEmpty()) {
                claim.transaction(receiver, () -> apply(round));
                claim.transaction(source, () -> notes.remove(round));
            }
            if (round.size() < Notes.AT_ONCE) {
                return round.size();
            }
            notes.requireComplete();
            progress.advance(0);
        }
    }

    /** Keeps the columns and triggers as they are until the session's transaction ends. */
    void holdTables(Session session) throws SQLException {
        if (!tables.isEmpty()) {
            session.execute(
                    tables.stream().map(MovedTable::name).collect(joining(", ", "LOCK ", " IN ROW EXCLUSIVE MODE")));
        }
    }

    /** Copies the last changes. Both sessions are in a transaction, and the source's writers are locked. */
    void complete() throws SQLException {
        requireSameTables();
        notes.requireComplete();
        List<Notes.Note> last = notes.oldest();
        if (last.size() == Notes.AT_ONCE) {
            throw new SQLException("a large transaction has just committed", TableLocks.LOCKED);
        }
        apply(last);
    }

    /** Marks the source's rows as copies. This must commit together with the decision. */
    void markSourceRows() throws SQLException {
        MoveRecord.markCopies(source, tables);
    }

    private void requireSameTables() throws SQLException {
        if (!MovedTable.allOn(source).equals(tables)
                || !MovedTable.allOn(receiver).containsAll(twins)) {
            throw Retries.passing("Tables, columns or triggers have changed during the move");
        }
    }

    private void apply(List<Notes.Note> round) throws SQLException {
        for (MovedTable table : tables) {
            Set<MovedTable.RowKey> keys = Notes.keysOf(round, table);
            if (!keys.isEmpty()) {
                String noted = table.among(keys);
                PartitionCheck check =
                        new PartitionCheck(source, table, claim.placement().shardMap());
                check.read(noted);
                check.refuseIfWrong();
                replace(table, noted);
            }
        }
    }

    private Session.Copied replace(MovedTable table, String condition) throws SQLException {
        String rows = rowsOf(table, condition);
        receiver.execute("DELETE" + rows);
        try {
            return receiver.fill(
                    table.name() + " (" + table.copiedColumns() + ")",
                    source,
                    "SELECT " + table.copiedColumns() + rows);
        } catch (SQLException failure) {
            if (String.valueOf(failure.getSQLState()).startsWith("23")) {
                throw new MoveException(
                        MoveException.Reason.REFUSED,
                        failure.getMessage() + ". A constraint of " + table.name()
                                + " rejects a copy, or a row there has its key with a wrong partition. The server's log names the row. Correct that, and run the command again.",
                        failure);
            }
            throw failure;
        }
    }

    private String rowsOf(MovedTable table, String condition) {
        return " FROM " + table.name() + " WHERE " + condition + " AND " + move.condition();
    }
}
