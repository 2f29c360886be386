package io.throughline.mapstore.table.user;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.InvalidRowException;
import io.throughline.mapstore.row.JsonToRecords;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.RowDocuments;
import io.throughline.mapstore.row.ValueType;
import io.throughline.mapstore.table.ColumnFilter;
import io.throughline.mapstore.table.ComputedRows;
import io.throughline.mapstore.table.CursorScans;
import io.throughline.mapstore.table.RowGuards;
import io.throughline.mapstore.table.RowSummary;
import io.throughline.mapstore.table.ScannedRow;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** One of the user's own tables, with a column for each field of the values. Throughline adds nothing to it (docs/guides/your-tables.md). */
public final class UserTable implements Table {

    private final GridMapConfig config;
    private final UserLayout layout;
    private final UserStatements statements;
    private final UserBatches batches;
    private final Reads reads;
    private final RowDocuments documents;
    private final @Nullable JsonToRecords records;
    private final boolean readOnly;

    public UserTable(GridMapConfig config) {
        UserTableConfig settings = Objects.requireNonNull(config.userTable());
        TableShape shape = settings.knownShape();
        this.config = config;
        this.layout = new UserLayout(shape, KeyType.of(config));
        this.statements = new UserStatements(layout, settings.allowInserts() || !shape.keyFromSequence());
        this.batches = new UserBatches(layout, statements, config.maxValueBytes());
        this.reads = new UserReads(layout);
        this.documents = new RowDocuments(shape, layout.keyType());
        this.records = settings.recordType() == null ? null : new JsonToRecords(settings.recordType(), shape.columns());
        this.readOnly = settings.readOnly() || shape.view();
    }

    @Override
    public GridMapConfig config() {
        return config;
    }

    @Override
    public boolean has(Trait trait) {
        return has(config, trait);
    }

    public static boolean has(GridMapConfig config, Trait trait) {
        return switch (trait) {
            case COMPUTED_ROWS, PARTIAL_PUTS, CONSTRAINTS, CHANGING_COLUMNS -> true;
            case ROW_ENDS, PLAIN -> false;
            case CHANGE_NOTES -> config.isWatched();
        };
    }

    @Override
    public KeyType keyType() {
        return layout.keyType();
    }

    /** Statements, commands and files have each row as JSON, also if applications get Compact records. */
    @Override
    public ValueType valueType() {
        return ValueType.of(config.valueFormat());
    }

    @Override
    public ColumnValue check(Key key, Object value) throws InvalidRowException {
        return documents.check(key, value, config.maxValueBytes());
    }

    @Override
    public Object inAttempt(Object value) throws InvalidRowException {
        return documents.inAttempt(value);
    }

    @Override
    public Object value(Object column) throws InvalidRowException {
        return records == null ? valueType().fromColumn(column) : records.convert((String) column);
    }

    @Override
    public boolean isReadOnly() {
        return readOnly;
    }

    @Override
    public Batches batches() {
        return batches;
    }

    @Override
    public ComputedRows computedRows() {
        return batches;
    }

    @Override
    public DirectWrites directWrites() {
        return new UserDirectWrites(layout, statements);
    }

    @Override
    public Reads reads() {
        return reads;
    }

    @Override
    public Ends ends() {
        throw new UnsupportedOperationException("the rows of a user's table do not expire");
    }

    @Override
    public Locks locks() {
        return new UserLocks(layout);
    }

    @Override
    public Pages pages() {
        if (layout.shape().view()) {
            throw new UnsupportedOperationException(
                    "Map '" + map() + "' cannot be loaded whole, because " + name() + " is a view. Use getAll.");
        }
        return new UserPages(layout);
    }

    @Override
    public Tombstones tombstones() {
        return RowGuards.INSTANCE;
    }

    @Override
    public Export export() {
        return new UserExport(layout, valueType());
    }

    @Override
    public List<TableShape.Column> typedColumns() {
        return layout.shape().columns();
    }

    @Override
    public Scans scans(int pieceBytes) {
        return new CursorScans(this, new UserScans(layout, ColumnFilter.of(layout.shape())), pieceBytes);
    }

    @Override
    public Audit audit(Collection<Integer> partitions, boolean withBeginning, ToIntFunction<String> partitionOf) {
        return new UserAudit(this, layout, withBeginning, partitionOf);
    }

    /** A column of that name would be the user's own. */
    @Override
    public boolean hasExpiryColumn(Connection connection) {
        return false;
    }

    @Override
    public Optional<RowSummary> lookUp(Connection connection, String key, int characters) throws SQLException {
        Sql sql = reads.withSizes(keyType().find(key).stream().toList())
                .between("SELECT bytes, left(value, " + characters + ") FROM (", ") AS found");
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet row = statement.executeQuery()) {
            return row.next()
                    ? Optional.of(new RowSummary(
                            ScannedRow.NO_PARTITION, false, row.getLong(1), null, row.getString(2), null, false, 0))
                    : Optional.empty();
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof UserTable that && config.equals(that.config));
    }

    @Override
    public int hashCode() {
        return config.name().hashCode();
    }

    @Override
    public String toString() {
        return name();
    }
}
