package io.throughline.mapstore.statement;

import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.compact.SchemaRows;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Stores a Compact schema in one round trip, with the same checks around the commit as a put. It needs no writer's row: a schema never
 * changes, so a late write does no harm.
 */
public record SchemaStatement(CommitGuard guard) {

    /** An existing row is written again. Its first commit may have reached no standby, and only a commit that writes waits for one. */
    private static final String STORE = """
            INSERT INTO %s (id, type_name, field_names, field_kinds) SELECT ?, ?, ?, ? WHERE %s
            ON CONFLICT (id) DO UPDATE
            SET type_name = excluded.type_name, field_names = excluded.field_names, field_kinds = excluded.field_kinds""".formatted(SchemaRows.TABLE, SqlTerms.MAY_WRITE);

    /** Returns why the schema is not durable, or nothing if it is. After an exception, the caller owes the connection a ROLLBACK. */
    public Optional<String> store(Connection connection, CompactSchema schema) throws SQLException {
        Sql row = Sql.of(STORE)
                .with(schema.id())
                .with(schema.typeName())
                .with(schema.fieldNames().toArray(String[]::new))
                .with(schema.fieldKinds().toArray(String[]::new));
        return new DurableStatement(guard, SchemaRows.TABLE).write(connection, row);
    }
}
