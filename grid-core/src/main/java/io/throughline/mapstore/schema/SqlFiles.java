package io.throughline.mapstore.schema;

import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Trait;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the files of {@code sql/}. It must not use Flyway, which clients and the Spring Boot starter lack. */
public final class SqlFiles {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(\\w+)}");

    private SqlFiles() {}

    /** Lists the scripts that a table needs after its migrations, which leave no trace in the history. */
    public static List<String> laterScripts(Table table) {
        if (table.has(Trait.PLAIN)) {
            return List.of(
                    "expiry/column.sql", "expiry/lifetimes.sql", "expiry/plain_writers.sql", "expiry/statistics.sql");
        }
        return table.has(Trait.ROW_ENDS)
                ? List.of("expiry/column.sql", "expiry/own_lifetime.sql", "expiry/statistics.sql")
                : List.of();
    }

    public static String script(String name, Map<String, String> placeholders) {
        try (InputStream script =
                Objects.requireNonNull(SqlFiles.class.getResourceAsStream("/io/throughline/sql/" + name))) {
            return PLACEHOLDER
                    .matcher(new String(script.readAllBytes(), StandardCharsets.UTF_8))
                    .replaceAll(found ->
                            Matcher.quoteReplacement(placeholders.getOrDefault(found.group(1), found.group())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
