package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.config.MapPattern;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.config.UserTableConfig.ColumnRule;
import io.throughline.mapstore.config.text.Form;
import io.throughline.mapstore.config.text.Forms;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the keys of a map that names a {@code table}. */
record UserTableReader(Section map, List<String> shards) {

    private static final String COLUMNS = "columns";

    private static final List<String> KEYS =
            List.of("key-column", "shard", "read-only", "allow-inserts", "type-name", "columns");

    private static final Form TABLE =
            Form.of("[^\\x00-\\x1f]{1,300}", "a table's name as SQL writes it, such as public.customers");

    private static final Form KEY_COLUMN = Form.of(
            "[^,\\x00-\\x1f]{1,63}", "the name of one column, because a key of several columns is not supported");

    private static final Form TYPE_NAME = Form.of("[^\\x00-\\x1f]{1,255}", "the name of a Compact type");

    private static final Form FORMAT = Form.of("json|" + COLUMNS, "json or columns, because the map has a table");

    /** PostgreSQL cuts a longer name off, and a field's name stands in SQL. */
    private static final int LONGEST_NAME_BYTES = 63;

    /** Reports those of these keys that a map without a {@code table} has. */
    static void refuseKeysIn(Section map) {
        KEYS.stream()
                .filter(map::has)
                .forEach(key -> map.problem(key, "applies only to a map that names a table of yours with table"));
    }

    UserTableConfig read(String name) {
        if (MapPattern.isPattern(name)) {
            map.problem("table", "is not supported for a pattern, because each map needs a table of its own");
        }
        if (map.has("schema")) {
            map.problem("schema", "does not go with table; write the schema there, as in table: sales.customers");
        }
        if (map.has("key-format")) {
            map.problem("key-format", "does not go with table, because the key column's type decides it");
        }
        boolean records = map.text("value-format", "json", FORMAT).equals(COLUMNS);
        String typeName = map.text("type-name", name, TYPE_NAME);
        if (map.has("type-name") && !records) {
            map.problem("type-name", "applies only to value-format: columns");
        }
        return new UserTableConfig(
                map.text("table", name, TABLE),
                map.text("key-column", KEY_COLUMN).orElse(null),
                shard(),
                map.has("shard"),
                map.flag("read-only", false),
                map.flag("allow-inserts", false),
                records ? typeName : null,
                columns(),
                null);
    }

    private String shard() {
        String rule = "one of " + String.join(", ", shards) + ", because a table of yours cannot be spread over shards";
        if (!map.has("shard") && shards.size() > 1) {
            map.problem("shard", "is missing; expected: " + rule);
        }
        Form form = Form.of(shards.stream().map(Pattern::quote).collect(Collectors.joining("|")), rule);
        return map.text("shard", shards.isEmpty() ? "" : shards.get(0), form);
    }

    private Map<String, ColumnRule> columns() {
        Map<String, ColumnRule> rules = new HashMap<>();
        map.named("columns", "column", Forms.IDENTIFIER, true).forEach((column, section) -> {
            String field = section.text("field", column, Forms.IDENTIFIER);
            if (field.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME_BYTES) {
                section.problem("field", "is longer than " + LONGEST_NAME_BYTES + " bytes");
            }
            rules.put(column, new ColumnRule(field, section.flag("read-only", false), section.flag("omit", false)));
            section.refuseUnknownKeys();
        });
        return rules;
    }
}
