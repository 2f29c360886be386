package io.throughline.mapstore.config;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.config.text.Forms;
import io.throughline.mapstore.config.text.KnownKeys;
import io.throughline.mapstore.config.text.SettingsText;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What throughline.yaml would have to say of a map that it doesn't name. */
public final class MapDeclaration {

    private static final int SCHEMA_LENGTH = 63;

    private MapDeclaration() {}

    /** Sentences without the last full stop. */
    static String missing(String map, GridConfig config) {
        if (config.patterns().matching(map).isPresent()) {
            return "the map's name '" + SettingsText.shown(map) + "' cannot be stored; expected: "
                    + MapPatterns.NAME_RULE
                    + ". Rename the map, or keep it in memory with a pattern under excluded-maps";
        }
        List<GridMapConfig> maps = config.tables();
        List<String> names = maps.stream().map(GridMapConfig::name).toList();
        String meant = KnownKeys.nearest(map, names)
                .map(near -> "did you mean " + near + "? ")
                .orElse("");
        String found =
                "throughline.yaml has no map '" + map + "'; " + meant + "known there: " + String.join(", ", names);
        return Forms.MAP
                .objection(map)
                .map(objection -> found + ". Its name can't be there: it " + objection)
                .orElseGet(() -> found + ". To have it written through, add it below 'maps:' on every member, with the"
                        + " value-format that it needs, and restart them: " + line(map, maps));
    }

    private static String line(String map, List<GridMapConfig> maps) {
        Predicate<String> taken =
                schema -> maps.stream().anyMatch(other -> other.schema().equals(schema));
        boolean namesItsSchema = Forms.SCHEMA.allows(defaultSchema(map)) && !taken.test(defaultSchema(map));
        return Stream.of("value-format: text", namesItsSchema ? "" : "schema: " + freeSchema(map, taken))
                .filter(setting -> !setting.isEmpty())
                .collect(joining(", ", quoted(map) + ": {", "}"));
    }

    /** Plain YAML takes much for something else: {@code no}, {@code 1e3}, {@code a: b}. */
    private static String quoted(String name) {
        return '"' + name.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /**
     * Returns the schema of a map or pattern that names none, such as {@code order_items} for {@code order-items} and {@code orders_any}
     * for {@code orders-*}. The result need not be allowed. Tables are found by this rule, so clients/vectors/schemas.json holds it fixed.
     */
    public static String defaultSchema(String name) {
        // Of a name in another script, only underscores would be left.
        return MapPattern.isPattern(name) || name.matches("[ -~]+") ? plain(name.replace("*", "any")) : name;
    }

    private static String plain(String name) {
        return name.toLowerCase(java.util.Locale.ROOT).replaceAll("[^a-z0-9_]", "_");
    }

    /** One that a map may have whose name is none. */
    public static String freeSchema(String map, Predicate<String> taken) {
        String plain = plain(map);
        return Stream.concat(
                        Stream.of(plain, "map_" + plain),
                        IntStream.iterate(2, number -> number + 1).mapToObj(number -> "map_" + number + "_" + plain))
                .map(name -> name.substring(0, Math.min(SCHEMA_LENGTH, name.length())))
                .filter(name -> Forms.SCHEMA.allows(name) && !taken.test(name))
                .findFirst()
                .orElseThrow();
    }
}
