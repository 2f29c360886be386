package io.throughline.mapstore.row;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL type that holds keys or values: how the driver binds and reads it, and the SQL expressions that depend on it. The
 * methods that build SQL take an expression of this type, such as a column's name.
 */
public enum ColumnType {
    TEXT("text", "text", String.class, Types.VARCHAR),

    BIGINT("bigint", "bigint", Long.class, Types.BIGINT) {
        @Override
        public Object fromCopy(byte[] field) {
            return ByteBuffer.wrap(field).getLong();
        }
    },

    INTEGER("integer", "integer", Integer.class, Types.INTEGER) {
        @Override
        public Object fromCopy(byte[] field) {
            return ByteBuffer.wrap(field).getInt();
        }
    },

    UUID("uuid", "uuid", java.util.UUID.class, Types.OTHER) {
        @Override
        public Object fromCopy(byte[] field) {
            ByteBuffer halves = ByteBuffer.wrap(field);
            return new java.util.UUID(halves.getLong(), halves.getLong());
        }
    },

    /**
     * Unlike {@code jsonb}, it keeps the text byte for byte. It is sent as text, because PostgreSQL would parse
     * a {@code json[]} twice.
     */
    JSON("json", "text", String.class, Types.VARCHAR) {
        @Override
        public String fromParameter(String expression) {
            return expression + "::json";
        }

        @Override
        public String asWritten(String expression) {
            return expression + "::text";
        }

        @Override
        public @Nullable Object read(ResultSet row, int index) throws SQLException {
            return row.getString(index);
        }
    },

    BYTEA("bytea", "bytea", byte[].class, Types.BINARY) {
        @Override
        public Object fromCopy(byte[] field) {
            return field;
        }

        @Override
        public String text(Object column) {
            return "\\x" + HexFormat.of().formatHex((byte[]) column);
        }

        /** PostgreSQL breaks Base64 into lines. */
        @Override
        public String beginning(String expression, int characters) {
            return "left(replace(encode(substring(%s, 1, %s), 'base64'), chr(10), ''), %s)"
                    .formatted(expression, characters, characters);
        }
    };

    private final String sqlName;
    private final String parameterType;
    private final Class<?> javaType;
    private final int jdbcType;

    ColumnType(String sqlName, String parameterType, Class<?> javaType, int jdbcType) {
        this.sqlName = sqlName;
        this.parameterType = parameterType;
        this.javaType = javaType;
        this.jdbcType = jdbcType;
    }

    /** Returns the type's name in SQL. */
    public String sqlName() {
        return sqlName;
    }

    /** Returns the SQL type in which the driver sends it. */
    public String parameterType() {
        return parameterType;
    }

    /** Returns the class that the driver binds and reads. */
    Class<?> javaType() {
        return javaType;
    }

    /** A null keeps its type too. A parameter whose type changes would make the driver prepare the statement again. */
    public void bind(PreparedStatement statement, int index, @Nullable Object column) throws SQLException {
        statement.setObject(index, column, jdbcType);
    }

    /** Returns an array of the elements' own class. pgjdbc would send an {@code Object[]} as text instead of binary. */
    public Object[] array(List<?> columns) {
        return columns.toArray((Object[]) Array.newInstance(javaType, columns.size()));
    }

    public @Nullable Object read(ResultSet row, int index) throws SQLException {
        return row.getObject(index);
    }

    /** Returns the text that PostgreSQL parses into this value. It is not escaped. */
    public String text(Object column) {
        return column.toString();
    }

    /** Converts a field of COPY's binary format. */
    public Object fromCopy(byte[] field) {
        return new String(field, StandardCharsets.UTF_8);
    }

    /** Casts an expression of the {@link #parameterType} to this type. */
    public String fromParameter(String expression) {
        return expression;
    }

    /** Returns SQL for the value in a type that can be compared, hashed and measured byte for byte. */
    public String asWritten(String expression) {
        return expression;
    }

    /** Returns SQL for the bytes that the driver receives, whatever the database's encoding is. */
    public String asBytes(String expression) {
        return this == BYTEA ? expression : "convert_to(" + asWritten(expression) + ", 'UTF8')";
    }

    /** Returns SQL for the size in bytes. */
    public String bytes(String expression) {
        return "octet_length(" + asWritten(expression) + ")";
    }

    /**
     * Returns SQL for a size that PostgreSQL knows without reading a large value, which is stored outside its row. For json, that is only
     * the compressed size.
     */
    public String estimatedBytes(String expression) {
        return this == TEXT || this == BYTEA ? bytes(expression) : "pg_column_size(" + expression + ")";
    }

    /** Returns SQL for the first characters of what {@link ValueType#print} gives. */
    public String beginning(String expression, int characters) {
        return "left(" + asWritten(expression) + ", " + characters + ")";
    }
}
