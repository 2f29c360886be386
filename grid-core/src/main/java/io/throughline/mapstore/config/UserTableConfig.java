package io.throughline.mapstore.config;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What throughline.yaml says about a map whose rows are in one of the user's own tables.
 *
 * @param table the table's name as the file has it
 * @param keyColumn the names of the key's columns with commas between them, or null for the primary key
 * @param shard the one shard that has the table
 * @param shardStated false if the file leaves the shard out, because it lists only one
 * @param allowInserts whether a put may insert a key although the key column takes its values from a sequence
 * @param recordType the type name of the Compact records with {@code value-format: columns}, and null with {@code json}
 * @param columns the columns that the file mentions, by their names
 * @param shape null until the table has been looked up on its shard
 * @param sameForAllUsers whether the users of a secure grid may read a view whose rows can depend on the role that asks
 */
public record UserTableConfig(
        String table,
        @Nullable String keyColumn,
        String shard,
        boolean shardStated,
        boolean readOnly,
        boolean allowInserts,
        @Nullable String recordType,
        Map<String, ColumnRule> columns,
        @Nullable TableShape shape,
        boolean sameForAllUsers) {

    /** @param field the column's name in values */
    public record ColumnRule(String field, boolean readOnly, boolean omit) {}

    public UserTableConfig {
        columns = Map.copyOf(columns);
    }

    /** Returns nothing for the primary key. */
    public List<String> keyColumns() {
        return keyColumn == null ? List.of() : List.of(keyColumn.split(",", -1));
    }

    public ColumnRule ruleOf(String column) {
        return columns.getOrDefault(column, new ColumnRule(column, false, false));
    }

    UserTableConfig with(TableShape found) {
        return new UserTableConfig(
                table,
                keyColumn,
                shard,
                shardStated,
                readOnly,
                allowInserts,
                recordType,
                columns,
                found,
                sameForAllUsers);
    }

    /** @throws NullPointerException if the table has not been looked up */
    public TableShape knownShape() {
        return Objects.requireNonNull(shape, "the table has not been looked up on its shard");
    }
}
