package io.throughline.admin.move;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The keys that have changed on the source, which its triggers write to {@code throughline.move_note}. Not thread-safe. */
final class Notes {

    /** The mover takes so many at a time. */
    static final int AT_ONCE = 1000;

    /** The triggers stop noting when the mover is so far behind. */
    private static final long MOST = 1_000_000;

    record Note(long id, String schema, MovedTable.RowKey key) {}

    private final Session source;
    private long limit;

    /** The triggers must be created afterwards, which waits for the transactions that have noted nothing. */
    Notes(Session source) throws SQLException {
        this.source = source;
        source.execute("DELETE FROM throughline.move_note");
        this.limit = raisedLimit();
    }

    private long raisedLimit() throws SQLException {
        return source.number(
                "SELECT setval('throughline.move_note_limit', last_value + ?) FROM throughline.move_note_id", MOST);
    }

    List<Note> oldest() throws SQLException {
        return source.query(
                "SELECT id, schema_name, map, key FROM throughline.move_note ORDER BY id LIMIT " + AT_ONCE,
                row -> new Note(
                        row.getLong(1), row.getString(2), new MovedTable.RowKey(row.getString(3), row.getString(4))));
    }

    static Set<MovedTable.RowKey> keysOf(List<Note> notes, MovedTable table) {
        return notes.stream()
                .filter(note -> note.schema().equals(table.schema()))
                .map(Note::key)
                .collect(Collectors.toSet());
    }

    /** Removes exactly these, because a note with a lower id may be committed later. */
    void remove(List<Note> notes) throws SQLException {
        source.execute("DELETE FROM throughline.move_note WHERE id = ANY (?)", (Object)
                notes.stream().mapToLong(Note::id).toArray());
        if (notes.size() < AT_ONCE) {
            long raised = raisedLimit();
            requireComplete();
            limit = raised;
        }
    }

    void requireComplete() throws SQLException {
        if (source.number("SELECT last_value FROM throughline.move_note_id") > limit) {
            throw Retries.passing(source.shard() + ": rows have changed faster than the mover could copy them");
        }
    }
}
