package io.throughline.bench.compare.peers;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The SQL for a table of ten typed columns, such as a user already has. Immutable.
 */
public record CustomerTable(String schema) {

    /** The name of the table, and of Throughline's map on it. */
    public static final String NAME = "customers";

    private static final String CREATE = """
            CREATE TABLE IF NOT EXISTS %s (
                id bigint PRIMARY KEY, name text NOT NULL, email text, balance numeric(12, 2), visits integer,
                score double precision, active boolean, born date, seen timestamp, note text
            ) WITH (fillfactor = 85)""";

    /**
     * The proof reads keys and values from {@code entries}. This view gives it the note only if all other columns are what
     * {@link Customer#of} makes of that note.
     */
    private static final String CREATE_VIEW = """
            CREATE OR REPLACE VIEW %s.entries AS
            SELECT id AS key,
                   CASE WHEN (name, email, balance, visits, score, active, born, seen)
                           = ('Customer ' || version, version || '@example.org', version / 100.0, version, version / 4.0,
                              version %% 2 = 0, date '1970-01-01' + version %% 10000,
                              timestamp '2026-01-01' + version * interval '1 second')
                        THEN note ELSE 'a column is wrong' END AS value
            FROM %s, CAST(split_part(note, ' ', 2) AS integer) AS version""";

    private static final String UPSERT = """
             VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (id) DO UPDATE
            SET name = EXCLUDED.name, email = EXCLUDED.email, balance = EXCLUDED.balance, visits = EXCLUDED.visits,
                score = EXCLUDED.score, active = EXCLUDED.active, born = EXCLUDED.born, seen = EXCLUDED.seen,
                note = EXCLUDED.note""";

    public String name() {
        return schema + "." + NAME;
    }

    /** Returns the statements that create the table and the view for the proof. */
    public List<String> definition() {
        return List.of(CREATE.formatted(name()), CREATE_VIEW.formatted(schema, name()));
    }

    public void upsert(Connection connection, Customer customer) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("INSERT INTO " + name() + UPSERT)) {
            int parameter = 1;
            for (Object column : customer.columns()) {
                statement.setObject(parameter++, column);
            }
            statement.executeUpdate();
        }
    }

    /** Fetches the whole row, as a get does, and returns its note. */
    public @Nullable String selectNote(Connection connection, long id) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("SELECT * FROM " + name() + " WHERE id = ?")) {
            statement.setLong(1, id);
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? row.getString("note") : null;
            }
        }
    }
}
