package io.throughline.mapstore.config.reader;

import static io.throughline.mapstore.config.reader.SettingsFolder.SHORTEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SemanticsTest {

    @TempDir
    Path temp;

    private GridConfig read(String more) {
        return new SettingsFolder(temp).read(SHORTEST + more);
    }

    private static List<String> plainMaps(GridConfig config) {
        return config.tables().stream()
                .filter(GridMapConfig::isPlain)
                .map(GridMapConfig::name)
                .toList();
    }

    @Test
    void a_map_is_a_cache_unless_the_file_says_otherwise() {
        assertThat(plainMaps(read("  own: {value-format: text, semantics: plain}\nundeclared-maps: store")))
                .containsExactly("own");
    }

    @Test
    void maps_and_patterns_have_the_semantics_of_the_grid_unless_they_have_their_own() {
        GridConfig config = read("""
                  "app-*": {value-format: any}
                  old: {value-format: text, semantics: cache}
                  customers: {table: customers, value-format: json, semantics: cache}
                semantics: plain
                undeclared-maps: store
                """);

        assertThat(plainMaps(config)).containsExactlyInAnyOrder("kv", "app-*", "*");
        assertThat(config.map("app-1").orElseThrow().isPlain()).isTrue();
    }

    @Test
    void a_map_that_cannot_expire_does_not_inherit_the_setting() {
        GridConfig config = read("""
                  kept: {value-format: text, keep-for: 1h}
                  customers: {table: customers, value-format: json}
                entry-ttl: row
                """);

        assertThat(config.tables())
                .filteredOn(GridMapConfig::rowsExpire)
                .extracting(GridMapConfig::name)
                .containsExactly("kv");
    }

    @Test
    void a_plain_map_is_scanned_and_its_rows_expire_whatever_the_defaults_of_the_grid_are() {
        GridConfig config = read("""
                  old: {value-format: text, semantics: cache}
                  spelled: {value-format: text, whole-map-calls: stored, entry-ttl: row}
                semantics: plain
                undeclared-maps: store
                whole-map-calls: refuse
                entry-ttl: memory
                """);

        assertThat(config.tables())
                .allMatch(map -> map.isScanned() == map.isPlain() && map.rowsExpire() == map.isPlain());
    }

    @ParameterizedTest
    @CsvSource({
        "whole-map-calls, memory",
        "whole-map-calls, refuse",
        "entry-ttl, memory",
        "keep-for, 1h",
        "refresh-ahead, 0.8"
    })
    void a_setting_of_caches_is_refused_for_a_plain_map(String key, String value) {
        assertThatThrownBy(() -> read("    " + key + ": " + value + "\nsemantics: plain"))
                .isInstanceOf(GridConfigException.class)
                .hasMessageContainingAll("maps.kv." + key, "does not go with semantics: plain", "set semantics: cache");
    }

    @ParameterizedTest
    @ValueSource(strings = {", semantics: plain}", "}\nsemantics: plain"})
    void a_users_table_is_never_plain(String rest) {
        assertThatThrownBy(() -> read("  customers: {table: customers, value-format: json" + rest))
                .isInstanceOf(GridConfigException.class)
                .hasMessageContainingAll("maps.customers.semantics", "would delete rows of your table");
    }

    @Test
    void another_word_is_refused() {
        assertThatThrownBy(() -> read("semantics: stock"))
                .isInstanceOf(GridConfigException.class)
                .hasMessageContainingAll("semantics", "stock", "plain", "cache");
    }

    @Test
    void a_plain_map_takes_larger_values_unless_it_has_its_own_limit() {
        GridConfig config = read("""
                  old: {value-format: text, semantics: cache}
                  small: {value-format: text, max-value-bytes: 10}
                semantics: plain
                undeclared-maps: store
                """);

        assertThat(List.of("kv", "undeclared", "old", "small"))
                .map(name -> config.map(name).orElseThrow().maxValueBytes())
                .containsExactly(16 << 20, 16 << 20, 1 << 20, 10);
    }
}
