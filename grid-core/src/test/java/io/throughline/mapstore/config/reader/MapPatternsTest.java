package io.throughline.mapstore.config.reader;

import static io.throughline.mapstore.config.reader.SettingsFolder.SHORTEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.ValueFormat;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MapPatternsTest {

    private static final String PATTERNS = """
              "orders-*": {value-format: json}
              "orders-eu-*": {value-format: text, key-format: long}
              "*ds": {value-format: text, schema: records}
              orders-old: {value-format: text, schema: old}
              tmp-kept: {value-format: text, schema: kept}
              __library.kept: {value-format: text}
            undeclared-maps: store
            excluded-maps: [sessions, "tmp-*"]
            """;

    @TempDir
    Path temp;

    private GridConfig read(String yaml) {
        return new SettingsFolder(temp).read(yaml);
    }

    @ParameterizedTest
    @CsvSource({
        "kv, kv",
        "orders-old, old",
        "orders-1, orders_any",
        "orders-, orders_any",
        "orders-eu-1, orders_eu_any",
        "orders-cards, orders_any",
        "cards, records",
        "cards@eu, records",
        "eu@cards, undeclared_maps",
        "default, undeclared_maps",
        "_one, undeclared_maps",
        "tmp-kept, kept",
        "tmp-1,",
        "sessions,",
        "sessions@eu,",
        "__library.kept, __library_kept",
        "__library.other,",
        "__jet.records,",
        "__mc.anything,",
        "orders-*,",
        "'',"
    })
    void a_name_wins_over_an_exclusion_and_that_over_the_longest_pattern(String name, String schema) {
        GridConfig config = read(SHORTEST + PATTERNS);

        assertThat(config.map(name).map(GridMapConfig::schema)).isEqualTo(Optional.ofNullable(schema));
        assertThat(config.storedMaps().test(name)).isEqualTo(schema != null);
    }

    @Test
    void a_file_that_stores_undeclared_maps_needs_no_other() {
        GridConfig config = read(SHORTEST.replaceFirst("(?s)maps:.*", "undeclared-maps: store\n"));

        assertThat(config.maps()).isEmpty();
        assertThat(config.hasSerializedMaps()).isTrue();
        assertThat(config.map("Kunden \"süd\"")).hasValueSatisfying(map -> {
            assertThat(map.name()).isEqualTo("Kunden \"süd\"");
            assertThat(map.keyFormat()).isEqualTo(KeyFormat.ANY);
            assertThat(map.valueFormat()).isEqualTo(ValueFormat.ANY);
        });
    }

    @Test
    void a_name_that_a_row_cannot_hold_is_refused_with_the_rule() {
        GridConfig config = read(SHORTEST + PATTERNS);

        assertThat(config.map("ü".repeat(256))).isPresent();
        for (String name : Set.of("ü".repeat(256) + "x", "a\0b", "a\nb", "a\uD800")) {
            assertThat(config.map(name)).isEmpty();
            assertThat(config.missing(name)).contains("cannot be stored; expected: 1 to 512 bytes");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "  'a*b*': {value-format: text}|a pattern with one * and no @",
                "  'a@*': {value-format: text}|a pattern with one * and no @",
                "  '__*': {value-format: text}|does not start with __",
                "  '__vertx.*': {value-format: text}|does not start with __",
                "  __jet.records: {value-format: text}|Hazelcast's own names",
                "  '1*': {value-format: text}|maps.1*.schema: is missing",
                "  'a*': {value-format: text, schema: kv}|the schema of map kv already",
                "  'a*': {value-format: text, initial-load: all}|initial-load: is not supported for a pattern",
                "  'a*': {value-format: text}~  '*b': {value-format: text}|maps.a* and maps.*b both match the names a*b",
                "  '*': {value-format: text}~undeclared-maps: store|undeclared-maps and maps.* both match",
                "  undeclared_maps: {value-format: text}~undeclared-maps: store|(undeclared-maps: store) already",
                "excluded-maps: ['a@b']|excluded-maps[0]: is \"a@b\""
            },
            ignoreLeadingAndTrailingWhitespace = false)
    void a_mistake_is_refused(String lines, String message) {
        assertThatThrownBy(() -> read(SHORTEST + lines.replace('~', '\n') + "\n"))
                .isInstanceOf(GridConfigException.class)
                .hasMessageContaining(message);
    }

    /** Hazelcast throws if two patterns tie for a name, so this also shows that the reader refuses every tie. */
    @Test
    void the_pattern_that_wins_is_the_one_that_hazelcast_chooses() {
        Random random = new Random(39);
        int accepted = 0;
        for (int round = 0; round < 150; round++) {
            Set<String> patterns = new TreeSet<>();
            while (patterns.size() < 3) {
                patterns.add(word(random, "ab", 3) + "*" + word(random, "ab", 3));
            }
            Config hazelcast = new Config();
            StringBuilder yaml = new StringBuilder(SHORTEST);
            for (String pattern : patterns) {
                hazelcast.addMapConfig(new MapConfig(pattern));
                yaml.append("  '").append(pattern).append("': {value-format: text}\n");
            }
            GridConfig config;
            try {
                config = read(yaml.toString());
            } catch (GridConfigException tie) {
                assertThat(tie).hasMessageContaining("both match");
                continue;
            }
            accepted++;
            for (int count = 0; count < 100; count++) {
                String name = word(random, "aabb@", 6) + word(random, "ab", 2) + "ab".charAt(count % 2);
                assertThat(config.map(name).map(GridMapConfig::declaredAs))
                        .as("%s among %s", name, patterns)
                        .isEqualTo(Optional.ofNullable(hazelcast.getMapConfigOrNull(name))
                                .map(MapConfig::getName));
            }
        }
        assertThat(accepted).isBetween(50, 149);
    }

    private static String word(Random random, String letters, int below) {
        StringBuilder word = new StringBuilder();
        random.ints(random.nextInt(below), 0, letters.length()).forEach(index -> word.append(letters.charAt(index)));
        return word.toString();
    }
}
