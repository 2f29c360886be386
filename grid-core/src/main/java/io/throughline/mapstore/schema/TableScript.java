package io.throughline.mapstore.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A migration as a logical subscriber needs it, which is without its comments and functions. */
public record TableScript(String sql) {

    private static final Pattern COMMENT = Pattern.compile("(?m)(^| +)--( .*)?$");
    private static final Pattern FUNCTION = Pattern.compile("(?ms)^CREATE OR REPLACE FUNCTION .*?\\$\\$.*?\\$\\$;");
    private static final Pattern TABLE =
            Pattern.compile("(?:CREATE|ALTER) TABLE (?:IF NOT EXISTS )?\\S+\\.(\\w+)([^;]*)");
    private static final Pattern COLUMN = Pattern.compile("ADD COLUMN (?:IF NOT EXISTS )?(\\w+)");

    public static TableScript of(String migration) {
        String tables =
                FUNCTION.matcher(COMMENT.matcher(migration).replaceAll("")).replaceAll("");
        return new TableScript(tables.replaceAll("\\R+", "\n").strip());
    }

    /**
     * Returns the tables that this script would create or give a column.
     *
     * @param existing what its schema has, each as {@code table} and as {@code table.column}
     */
    public List<String> grows(Set<String> existing) {
        // V2__key_type.sql explains how a script leaves existing tables alone.
        boolean onlyNewTables = sql.contains("'R__rights.sql'");
        List<String> tables = new ArrayList<>();
        // A subscriber needs no statistics targets, and lacks the unlogged tables that some of them are for.
        TABLE.matcher(sql)
                .results()
                .filter(statement -> !statement.group().contains("SET STATISTICS"))
                .forEach(statement -> {
                    String table = statement.group(1);
                    boolean addsColumn = COLUMN.matcher(statement.group(2))
                            .results()
                            .anyMatch(column -> !existing.contains(table + "." + column.group(1)));
                    if (!existing.contains(table) || (addsColumn && !onlyNewTables)) {
                        tables.add(table);
                    }
                });
        return tables;
    }

    Stream<String> addedColumns() {
        return COLUMN.matcher(sql).results().map(column -> column.group(1));
    }

    public TableScript onlyNewTables() {
        return new TableScript(TABLE.matcher(sql)
                .results()
                .map(statement -> statement.group() + ";")
                .filter(statement -> statement.startsWith("CREATE"))
                .collect(Collectors.joining("\n")));
    }
}
