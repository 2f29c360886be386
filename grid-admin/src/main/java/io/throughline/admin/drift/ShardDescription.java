package io.throughline.admin.drift;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.schema.ShardSessions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The objects that hang on the maps' tables of one shard, and the functions, types and roles that those refer to. Immutable.
 *
 * <p>Shards are read in two rounds. The first asks each one for its {@link #subjects}, and the second describes all of those on every shard.
 * Otherwise a function that a shard has, but does not use yet, would seem to be missing there. Both rounds read only catalogs that every
 * role may read.
 */
public final class ShardDescription {

    /** Selects the rows of {@code pg_class} of the tables that sql/map has made, whether a file declares them or not. */
    public static final String MAP_TABLES = """
            SELECT * FROM pg_class AS entries
            WHERE relname = 'entries' AND relkind IN ('r', 'p')
              AND (SELECT count(*) FROM pg_attribute WHERE attrelid = entries.oid AND attname IN ('key', 'partition', 'not_before', 'attempts')) = 4
              AND EXISTS (SELECT FROM pg_class WHERE relnamespace = entries.relnamespace AND relname = 'flyway_schema_history')""";

    /** PostgreSQL prints names and constants according to these settings. Printing an expression locks its table. */
    private static final String SETTINGS = """
            SET LOCAL search_path = pg_catalog, pg_temp; SET LOCAL quote_all_identifiers = off; SET LOCAL standard_conforming_strings = on;
            SET LOCAL TimeZone = 'UTC'; SET LOCAL IntervalStyle = postgres; SET LOCAL extra_float_digits = 3; SET LOCAL bytea_output = hex;
            SET LOCAL lock_timeout = '3s'; SET LOCAL jit = off; SET LOCAL enable_sort = on""";

    private static final String SUBJECTS = query("subjects.sql");
    private static final String OBJECTS = query("objects.sql");

    private final String shard;
    private final Map<String, ShardObject> objects;

    private ShardDescription(String shard, Map<String, ShardObject> objects) {
        this.shard = shard;
        this.objects = Map.copyOf(objects);
    }

    /** Returns what the shard's tables refer to. The connection must be in no transaction. */
    public static List<String> subjects(Connection connection) throws SQLException {
        return withSettings(connection, open -> Queries.column(open, SUBJECTS));
    }

    /** @param subjects those of all shards that will be compared */
    public static ShardDescription read(String shard, Connection connection, Collection<String> subjects)
            throws SQLException {
        return withSettings(connection, open -> {
            Map<String, ShardObject> objects = new HashMap<>();
            try (PreparedStatement query = open.prepareStatement(OBJECTS)) {
                query.setObject(1, subjects.toArray(String[]::new));
                ResultSet rows = query.executeQuery();
                while (rows.next()) {
                    ShardObject object = objectIn(rows);
                    objects.put(object.name(), object);
                }
            }
            return new ShardDescription(shard, objects);
        });
    }

    private static ShardObject objectIn(ResultSet row) throws SQLException {
        return new ShardObject(
                ShardObject.Kind.valueOf(row.getString("kind")),
                row.getString("parent"),
                row.getString("name"),
                ShardObject.Weight.valueOf(row.getString("weight")),
                comparable(row.getString("definition")),
                row.getString("make"),
                row.getString("change"),
                row.getString("remove"),
                row.getLong("place"));
    }

    /**
     * PostgreSQL prints {@code varchar IN (…)} with a cast of the array, and moves that cast to the elements when it parses its own
     * text. A terminal or an editor may change the ends of a function's lines.
     */
    private static String comparable(String definition) {
        return definition
                .replace("::character varying::text", "::character varying")
                .replace("::character varying]::text[]", "::character varying]")
                .replaceAll("[ \\t\\r]+\\n", "\n");
    }

    private static <T> T withSettings(Connection connection, ShardSessions.Work<T> work) throws SQLException {
        connection.setAutoCommit(false);
        try {
            Queries.execute(connection, SETTINGS);
            return work.on(connection);
        } finally {
            if (!connection.isClosed()) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
        }
    }

    private static String query(String file) {
        try (InputStream text = Objects.requireNonNull(ShardDescription.class.getResourceAsStream(file))) {
            return "WITH RECURSIVE ours AS MATERIALIZED (" + MAP_TABLES + ")\n"
                    + new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String shard() {
        return shard;
    }

    Map<String, ShardObject> objects() {
        return objects;
    }
}
