package io.throughline.mapstore.statement;

import io.throughline.mapstore.attempt.AttemptOutcome;
import io.throughline.mapstore.attempt.TimelyDeadlines;
import io.throughline.mapstore.internal.Lists;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Trait;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A batch of stores and deletes as one commit in one round trip: BEGIN, the writer's lock, the statements for each table's
 * stores, attempts and deletes, its entry among the {@link CommittedBatches}, COMMIT, and a look at the replication that the commit was released by.
 *
 * <p>Tables, kinds and, for each, keys are in one order in every batch of every member (unsorted, batches deadlock: 40P01). Two
 * batches with the same two keys in different kinds still could; that takes a partition on the move, and the one that
 * PostgreSQL ends is sent again.
 */
public final class WriteStatement {

    /** What is done to rows, in the order of a table's statements. */
    private enum Kind {
        /** Comes first, so that listeners also hear of an expired entry that this batch overwrites. */
        EXPIRE,
        CONDITIONAL,
        /** The deletes whose rows have no entry. */
        ABSENT,
        DELETE,
        ATTEMPT,
        UPSERT,
        CHANGE_VALUE,
        CHANGE_END,
        /** Takes the place of all kinds above for a user's table, when a batch is sent again after a violation. */
        ONE_BY_ONE,
        /** The outcomes of the attempts among those. */
        OUTCOMES,
        /** The conditional writes among those whose rows were not as expected. */
        CHANGED,
        /** Comes after the writes of all tables, because a trigger of one table may change another. */
        READ_BACK;

        static List<Kind> of(RowWrite row, boolean oneByOne) {
            if (row.table().has(Trait.COMPUTED_ROWS) && !oneByOne) {
                return List.of(ofPutOrDelete(row), READ_BACK);
            }
            if (row.table().has(Trait.COMPUTED_ROWS)) {
                if (row.isConditional()) {
                    return List.of(ONE_BY_ONE, CHANGED, READ_BACK);
                }
                return row.attempt() == null
                        ? List.of(ONE_BY_ONE, READ_BACK)
                        : List.of(ONE_BY_ONE, OUTCOMES, READ_BACK);
            }
            return switch (row.expiry().change()) {
                case WITH_VALUE -> ofOwnRow(row, row.table().has(Trait.ROW_ENDS) && !row.expectsEntry());
                case UNHEARD -> ofOwnRow(row, false);
                case KEPT -> List.of(row.isConditional() ? CONDITIONAL : CHANGE_VALUE);
                case ALONE -> List.of(CHANGE_END);
                case REACHED -> List.of(EXPIRE);
            };
        }

        private static List<Kind> ofOwnRow(RowWrite row, boolean expires) {
            if (row.looksForEntry()) {
                return expires ? List.of(EXPIRE, ABSENT, DELETE) : List.of(ABSENT, DELETE);
            }
            return expires ? List.of(EXPIRE, ofPutOrDelete(row)) : List.of(ofPutOrDelete(row));
        }

        boolean writesValues() {
            return this != EXPIRE && this != ABSENT && this != CHANGE_END;
        }

        /** Tells whether its statement notes the writes that change no entry, with {@link SqlTerms#NOTE_LEFT_ALONE}. */
        boolean leavesAlone() {
            return this == CONDITIONAL || this == ABSENT || this == ONE_BY_ONE || this == CHANGED;
        }

        private static Kind ofPutOrDelete(RowWrite row) {
            if (row.isConditional()) {
                return CONDITIONAL;
            }
            if (row.deletes()) {
                return DELETE;
            }
            return row.attempt() == null ? UPSERT : ATTEMPT;
        }
    }

    private record Part(Kind kind, Table table, List<RowWrite> rows, Sql sql) {

        static Part of(Kind kind, List<RowWrite> rows, Duration maxClockSkew, BatchRights rights) {
            Table table = rows.get(0).table();
            Sql sql = switch (kind) {
                case EXPIRE -> table.ends().expire(rows);
                case CHANGE_VALUE -> table.ends().changeValues(rows);
                case CHANGE_END -> table.ends().changeEnds(rows);
                case CONDITIONAL -> table.batches().conditional(rows);
                case CHANGED -> table.computedRows().changed(rows);
                case ABSENT -> table.batches().absent(rows);
                case DELETE -> table.batches().delete(rows);
                case ATTEMPT -> table.batches().attempt(rows, maxClockSkew);
                case UPSERT -> table.batches().put(rows);
                case ONE_BY_ONE -> table.computedRows().oneByOne(rows, maxClockSkew);
                case OUTCOMES -> table.computedRows().outcomes(rows, maxClockSkew);
                // Deferred triggers may change the rows too.
                case READ_BACK ->
                    Sql.of("SET CONSTRAINTS ALL IMMEDIATE")
                            .then(table.computedRows().readBack(rows));
            };
            if (kind == Kind.ATTEMPT || kind == Kind.OUTCOMES) {
                sql = Receipts.addedTo(sql, rows);
            }
            if (rights.seesLocks()
                    && (kind == Kind.DELETE || kind == Kind.ONE_BY_ONE)
                    && rows.stream().anyMatch(RowWrite::deletes)) {
                sql = Cutoff.awaitAbandonedWrites(table).then(sql);
            }
            return new Part(kind, table, rows, sql);
        }

        /** Each part counts its rows from one, so its notes must be kept apart from those of earlier parts. */
        Part withSeparateNotes() {
            return new Part(
                    kind, table, rows, Sql.of("SELECT " + SqlTerms.note("','")).then(sql));
        }
    }

    /** The maps of a pattern share their table's statements, so a batch of many maps needs no more statements than a batch of one. */
    private static final Comparator<RowWrite> ORDER = Comparator.comparing(
                    (RowWrite row) -> row.table().map())
            .thenComparing(row -> row.address().key());

    private final List<Part> parts;
    private final Guard guard;
    private final boolean oneByOne;

    private WriteStatement(List<Part> parts, Guard guard, boolean oneByOne) {
        this.oneByOne = oneByOne;
        this.parts = parts;
        this.guard = guard;
    }

    /**
     * @param rows at least one, and none twice
     * @param maxClockSkew how far ahead of the shard's clock an attempt's deadline may be
     */
    public static WriteStatement of(List<RowWrite> rows, Guard guard, Duration maxClockSkew, BatchRights rights) {
        return of(rows, guard, maxClockSkew, rights, false);
    }

    /**
     * Ends the transaction of a batch that PostgreSQL has refused, and writes the batch again. Each row of a user's table gets a
     * savepoint, so that only the rows at fault are refused.
     */
    public static WriteStatement afterRefusal(
            List<RowWrite> rows, Guard guard, Duration maxClockSkew, BatchRights rights) {
        return of(rows, guard, maxClockSkew, rights, true);
    }

    private static WriteStatement of(
            List<RowWrite> rows, Guard guard, Duration maxClockSkew, BatchRights rights, boolean oneByOne) {
        Map<String, Map<Kind, List<RowWrite>>> tables = new TreeMap<>();
        for (RowWrite row : rows) {
            Map<Kind, List<RowWrite>> kinds =
                    tables.computeIfAbsent(row.table().config().declaredAs(), table -> new EnumMap<>(Kind.class));
            for (Kind kind : Kind.of(row, oneByOne)) {
                kinds.computeIfAbsent(kind, absent -> new ArrayList<>()).add(row);
            }
        }
        List<Part> parts = new ArrayList<>();
        tables.values()
                .forEach(table -> table.forEach((kind, some) -> {
                    some.sort(ORDER);
                    Part part = Part.of(kind, some, maxClockSkew, rights);
                    boolean followsNotes = kind.leavesAlone()
                            && parts.stream().anyMatch(earlier -> earlier.kind().leavesAlone());
                    parts.add(followsNotes ? part.withSeparateNotes() : part);
                }));
        parts.sort(Comparator.comparing(part -> part.kind() == Kind.READ_BACK));
        return new WriteStatement(parts, guard, oneByOne);
    }

    /**
     * When this returns with {@link BatchReply#durable}, the batch may be acknowledged. On an
     * exception that leaves the connection alive, the caller owes it a ROLLBACK.
     */
    public BatchReply execute(Connection connection, WriterStamp stamp) throws SQLException {
        return execute(connection, stamp, TimeLimit.NONE, BatchTicket.NONE);
    }

    /** As {@link #execute(Connection, WriterStamp)}, with a limit for the statements that touch the rows. */
    public BatchReply execute(Connection connection, WriterStamp stamp, TimeLimit limit, BatchTicket ticket)
            throws SQLException {
        List<Table> tables = Lists.map(parts, Part::table);
        Sql sql = (oneByOne ? Sql.of("ROLLBACK") : Sql.of())
                .then(Sql.of("BEGIN", WriterGuard.lock(guard, tables)))
                .with(stamp.epoch())
                .with(ticket.toBegin().millis())
                .with(stamp.member())
                .then(limit.impose());
        parts.forEach(part -> sql.then(part.sql()));
        sql.then(CommittedBatches.add(stamp.member(), ticket));
        try (PreparedStatement statement =
                sql.then(WriterGuard.commit(guard, limit)).prepare(connection)) {
            statement.execute();
            if (oneByOne) {
                statement.getMoreResults();
            }
            return reply(statement, limit);
        }
    }

    /** The results are, in order: BEGIN, the writer, those of each part, the batch's entry, COMMIT, the replication. */
    private BatchReply reply(PreparedStatement statement, TimeLimit limit) throws SQLException {
        statement.getMoreResults();
        WriterRow writer = WriterRow.MISSING;
        boolean applied = false;
        Obstacle obstacle = Obstacle.NONE;
        List<String> intercepting = List.of();
        try (ResultSet row = statement.getResultSet()) {
            if (row.next()) {
                writer = new WriterRow(row.getLong(1), row.getBoolean(2));
                applied = row.getBoolean(3);
                obstacle = Obstacle.valueOf(row.getString(4));
                Array names = row.getArray(5);
                intercepting = names == null ? List.of() : List.of((String[]) names.getArray());
            }
        }
        limit.impose().skipToLastResult(statement);
        Map<RowAddress, AttemptOutcome> notApplied = new HashMap<>();
        Map<RowAddress, TimelyDeadlines> timely = new HashMap<>();
        Map<RowAddress, Object> expired = new HashMap<>();
        Set<RowAddress> changed = new HashSet<>();
        Set<RowAddress> absent = new HashSet<>();
        UserRows userRows = new UserRows();
        for (Part part : parts) {
            part.sql().skipToLastResult(statement);
            try (ResultSet result = statement.getResultSet()) {
                switch (part.kind()) {
                    case ATTEMPT, OUTCOMES -> readOutcomes(result, part, notApplied, timely);
                    case EXPIRE -> expired.putAll(part.table().ends().readExpired(result, part.rows()));
                    case CONDITIONAL, CHANGED, ABSENT -> {
                        Set<RowAddress> noted = part.kind() == Kind.ABSENT ? absent : changed;
                        while (result.next()) {
                            noted.add(part.rows().get(result.getInt(1) - 1).address());
                        }
                    }
                    case ONE_BY_ONE -> userRows.readRefusals(result, part.table(), part.rows());
                    case READ_BACK -> {
                        userRows.readFound(result, part.table(), part.rows());
                        changed.addAll(userRows.insertedByOthers(part.rows()));
                    }
                    default -> {}
                }
            }
        }
        statement.getMoreResults(); // the entry
        statement.getMoreResults(); // SET CONSTRAINTS
        limit.lift().skipToLastResult(statement);
        statement.getMoreResults(); // COMMIT
        statement.getMoreResults();
        try (ResultSet row = statement.getResultSet()) {
            Connection connection = statement.getConnection();
            boolean durable = applied
                    && obstacle == Obstacle.NONE
                    && !CancelledWait.warnedOf(statement)
                    && guard.confirm(connection, row);
            Set<RowAddress> altered = new HashSet<>(
                    applied && !intercepting.isEmpty()
                            ? InterceptedRows.among(connection, toReadBack(intercepting, notApplied))
                            : Set.of());
            for (Part part : parts) {
                if (applied && part.kind() == Kind.READ_BACK) {
                    altered.addAll(userRows.altered(
                            connection,
                            part.table(),
                            part.rows().stream()
                                    .filter(write -> !notApplied.containsKey(write.address())
                                            && !changed.contains(write.address()))
                                    .toList()));
                }
            }
            return new BatchReply(
                    writer,
                    applied,
                    obstacle,
                    durable,
                    Map.copyOf(notApplied),
                    timely,
                    changed,
                    absent,
                    altered,
                    expired,
                    userRows);
        } catch (SQLException failure) {
            throw CommitGuard.failedAfterCommit(failure);
        }
    }

    /** Returns the writes that this batch has noted as changing no entry. */
    Set<RowAddress> leftAlone(String notes) {
        List<Part> noting = Lists.filter(parts, part -> part.kind().leavesAlone());
        String[] ofParts = notes.split(",", -1);
        Set<RowAddress> rows = new HashSet<>();
        for (int part = 0; part < noting.size(); part++) {
            for (String number : ofParts[part].split(" ", -1)) {
                if (!number.isEmpty()) {
                    rows.add(noting.get(part)
                            .rows()
                            .get(Integer.parseInt(number) - 1)
                            .address());
                }
            }
        }
        return rows;
    }

    static boolean writesValue(RowWrite row) {
        return Kind.of(row, false).stream().anyMatch(Kind::writesValues);
    }

    /** An attempt that a trigger has skipped leaves no trace in its row, and so looks like one that was too far ahead. */
    private List<RowWrite> toReadBack(List<String> intercepting, Map<RowAddress, AttemptOutcome> notApplied) {
        return parts.stream()
                .filter(part -> intercepting.contains(part.table().name()))
                .filter(part -> part.kind().writesValues() && !part.table().has(Trait.COMPUTED_ROWS))
                .flatMap(part -> part.rows().stream())
                .filter(row -> notApplied.getOrDefault(row.address(), AttemptOutcome.AHEAD) == AttemptOutcome.AHEAD)
                .toList();
    }

    /** In the order of the rows. */
    private static void readOutcomes(
            ResultSet outcomes,
            Part part,
            Map<RowAddress, AttemptOutcome> notApplied,
            Map<RowAddress, TimelyDeadlines> timely)
            throws SQLException {
        while (outcomes.next()) {
            AttemptOutcome outcome = AttemptOutcome.valueOf(outcomes.getString(2));
            RowWrite row = part.rows().get(outcomes.getInt(1) - 1);
            if (outcome != AttemptOutcome.APPLIED) {
                notApplied.put(row.address(), outcome);
            } else if (!row.overwritten().isEmpty()) {
                timely.put(row.address(), new TimelyDeadlines(outcomes.getLong(3), outcomes.getLong(4)));
            }
        }
    }
}
