package io.throughline.bench.load.format;

import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.mapstore.config.ValueFormat;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** How a text of letters, digits, blanks and hyphens goes into a map, comes out again, and stands in its row. */
public enum ValueForm {
    /** As it is. */
    TEXT {
        @Override
        public Object entry(String text) {
            return text;
        }

        @Override
        public String text(Object entry) {
            return (String) entry;
        }

        @Override
        public @Nullable String text(ResultSet row, int column) throws SQLException {
            return row.getString(column);
        }
    },

    /** As a JSON string: two bytes longer. */
    JSON {
        @Override
        public Object entry(String text) {
            return new HazelcastJsonValue('"' + text + '"');
        }

        @Override
        public String text(Object entry) {
            return unquoted(((HazelcastJsonValue) entry).getValue());
        }

        @Override
        public @Nullable String text(ResultSet row, int column) throws SQLException {
            String json = row.getString(column);
            return json == null ? null : unquoted(json);
        }
    },

    BINARY {
        @Override
        public Object entry(String text) {
            return text.getBytes(StandardCharsets.ISO_8859_1);
        }

        @Override
        public String text(Object entry) {
            return new String((byte[]) entry, StandardCharsets.ISO_8859_1);
        }

        @Override
        public @Nullable String text(ResultSet row, int column) throws SQLException {
            byte[] bytes = row.getBytes(column);
            return bytes == null ? null : text(bytes);
        }
    },
    /** As the field of a Compact object. */
    ANY {
        @Override
        public Object entry(String text) {
            return new TextObject(text);
        }

        @Override
        public String text(Object entry) {
            return entry instanceof TextObject object ? object.text() : "";
        }

        @Override
        public @Nullable String text(ResultSet row, int column) throws SQLException {
            byte[] bytes = row.getBytes(column);
            return bytes == null ? null : TextObjectColumn.text(bytes);
        }
    };

    public static ValueForm of(ValueFormat format) {
        return switch (format) {
            case TEXT -> TEXT;
            case JSON -> JSON;
            case BINARY -> BINARY;
            case ANY -> ANY;
        };
    }

    public abstract Object entry(String text);

    public abstract String text(Object entry);

    /** Null for a tombstone. */
    public abstract @Nullable String text(ResultSet row, int column) throws SQLException;

    /** What is not ours comes back as it is, and so is told apart. */
    private static String unquoted(String json) {
        boolean quoted = json.length() >= 2 && json.startsWith("\"") && json.endsWith("\"");
        return quoted ? json.substring(1, json.length() - 1) : json;
    }

    /** The most bytes that the form adds to the text. */
    public int extraBytes() {
        return switch (this) {
            case TEXT, BINARY -> 0;
            case JSON -> 2;
            case ANY -> TextObjectColumn.EXTRA_BYTES;
        };
    }
}
