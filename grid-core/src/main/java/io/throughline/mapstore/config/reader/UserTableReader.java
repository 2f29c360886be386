package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.config.MapPattern;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.config.UserTableConfig.ColumnRule;
import io.throughline.mapstore.config.text.Form;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the keys of a map that names a {@code table}. */
record UserTableReader(Section map, List<String> shards) {

    private static final String COLUMNS = "columns";

    private static final Form FORMAT = Form.of("json|" + COLUMNS, "json or columns, because the map has a table");

    /** PostgreSQL cuts a longer name off, and a field's name stands in SQL. */
    private static final int LONGEST_NAME_BYTES = 63;

    /** Reports the keys that a map without a {@code table} must not have. */
    static void refuseKeysIn(Section map) {
        Keys.WITH_TABLE.stream()
                .filter(map::has)
                .forEach(key -> map.problem(key, "applies only to a map that names a table of yours with table"));
    }

    UserTableConfig read(String name) {
        if (MapPattern.isPattern(name)) {
            map.problem(Keys.TABLE, "is not supported for a pattern, because each map needs a table of its own");
        }
        if (map.has(Keys.SCHEMA)) {
            map.problem(Keys.SCHEMA, "does not go with table; write the schema there, as in table: sales.customers");
        }
        if (map.has(Keys.KEY_FORMAT)) {
            map.problem(Keys.KEY_FORMAT, "does not go with table, because the key column's type decides it");
        }
        boolean records = map.find(Keys.VALUE_FORMAT, FORMAT).orElse("json").equals(COLUMNS);
        String typeName = map.find(Keys.TYPE_NAME).orElse(name);
        if (map.has(Keys.TYPE_NAME) && !records) {
            map.problem(Keys.TYPE_NAME, "applies only to value-format: columns");
        }
        return new UserTableConfig(
                map.find(Keys.TABLE).orElse(name),
                map.has(Keys.KEY_COLUMN) ? String.join(",", map.oneOrMore(Keys.KEY_COLUMN)) : null,
                shard(),
                map.has(Keys.TABLE_SHARD),
                map.get(Keys.READ_ONLY),
                map.get(Keys.ALLOW_INSERTS),
                records ? typeName : null,
                columns(),
                null,
                map.get(Keys.SAME_FOR_ALL_USERS));
    }

    private String shard() {
        String rule = "one of " + String.join(", ", shards) + ", because a table of yours cannot be spread over shards";
        if (!map.has(Keys.TABLE_SHARD) && shards.size() > 1) {
            map.problem(Keys.TABLE_SHARD, "is missing; expected: " + rule);
        }
        Form form = Form.of(shards.stream().map(Pattern::quote).collect(Collectors.joining("|")), rule);
        return map.find(Keys.TABLE_SHARD, form).orElse(shards.isEmpty() ? "" : shards.get(0));
    }

    private Map<String, ColumnRule> columns() {
        Map<String, ColumnRule> rules = new HashMap<>();
        map.named(Keys.COLUMNS, true).forEach((column, section) -> {
            String field = section.find(Keys.FIELD).orElse(column);
            if (field.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME_BYTES) {
                section.problem(Keys.FIELD, "is longer than " + LONGEST_NAME_BYTES + " bytes");
            }
            rules.put(column, new ColumnRule(field, section.get(Keys.COLUMN_READ_ONLY), section.get(Keys.OMIT)));
            section.refuseUnknownKeys();
        });
        return rules;
    }
}
