package io.throughline.mapstore.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MapStoreConfig;
import com.hazelcast.config.matcher.RegexConfigPatternMatcher;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.ThroughlineMapStoreFactory;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PatternSettingsTest {

    private static final String STORE = "undeclared-maps: store\n";
    private static final String DROP_IN = STORE + "semantics: plain\n";

    @TempDir
    Path temp;

    private GridConfig grid(String maps) throws IOException {
        String yaml = "database: {password-env: P}\nshards: {one: {hosts: ['127.0.0.1:1']}}\n" + maps;
        return new GridConfigReader(Map.of("P", "p")).read(Files.writeString(temp.resolve("throughline.yaml"), yaml));
    }

    private static Config started(Config hazelcast, GridConfig grid) {
        HazelcastSettings.complete(hazelcast, grid);
        HazelcastSettings.check(hazelcast, grid);
        return hazelcast;
    }

    private static MapConfig entry(String name) {
        return new MapConfig(name).setTimeToLiveSeconds(3).setBackupCount(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"carts", "carts-*"})
    void settings_that_break_a_promise_are_refused_unless_the_map_is_excluded(String name) throws IOException {
        GridConfig grid = grid(STORE);
        MapConfig unsafe = new MapConfig(name).setTimeToLiveSeconds(60).setInMemoryFormat(InMemoryFormat.OBJECT);

        assertThatThrownBy(() -> started(new Config().addMapConfig(new MapConfig(unsafe)), grid))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContainingAll(
                        "map." + name + ".time-to-live-seconds is 60",
                        "semantics: plain",
                        "map." + name + ".in-memory-format is OBJECT",
                        "list it under excluded-maps");
        started(new Config().addMapConfig(unsafe), grid(STORE + "excluded-maps: ['" + name + "']\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"carts", "carts-*", "default"})
    void a_store_of_the_users_own_is_not_replaced_in_silence(String name) throws IOException {
        GridConfig grid = grid(STORE);
        Config hazelcast = new Config()
                .addMapConfig(entry(name).setMapStoreConfig(new MapStoreConfig().setClassName("com.example.Store")));

        assertThatThrownBy(() -> started(hazelcast, grid))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContainingAll("map." + name + ".map-store names another store", "excluded-maps");
    }

    @ParameterizedTest
    @ValueSource(strings = {"carts", "carts-*", "default"})
    void an_entry_that_was_written_for_a_cache_does_not_end_the_rows_of_a_plain_map(String name) throws IOException {
        GridConfig grid = grid(DROP_IN);
        MapConfig advised = entry(name).setTimeToLiveSeconds(5);
        MapConfig shipped = entry(name)
                .setMapStoreConfig(
                        new MapStoreConfig().setFactoryClassName(ThroughlineMapStoreFactory.class.getName()));

        for (MapConfig old : List.of(advised, shipped)) {
            assertThatThrownBy(() -> started(new Config().addMapConfig(old), grid))
                    .hasMessageContainingAll("map." + name + " seems written for semantics: cache", "deletes the rows");
        }
        started(new Config().addMapConfig(advised.setMaxIdleSeconds(5)), grid);
        started(new Config().addMapConfig(entry(name)), grid);
    }

    @Test
    void the_store_that_refuses_undeclared_maps_does_not_look_like_the_shipped_entry() throws IOException {
        started(
                new Config().addMapConfig(entry("default")),
                grid("undeclared-maps: refuse\nmaps: {kv: {value-format: text, semantics: plain}}\n"));
    }

    @Test
    void a_plain_map_that_the_file_names_cannot_have_a_store_of_its_own() throws IOException {
        GridConfig naming = grid(DROP_IN + "maps: {carts: {value-format: text}}\n");
        Config hazelcast = new Config()
                .addMapConfig(entry("carts").setMapStoreConfig(new MapStoreConfig().setClassName("com.example.Store")));

        started(hazelcast, grid(DROP_IN));
        assertThatThrownBy(() -> started(hazelcast, naming))
                .hasMessageContaining("map.carts.map-store names another store");
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "*", "__*", "__counters"})
    void a_librarys_map_takes_a_lifetime_only_from_the_entry_with_its_name(String name) throws IOException {
        GridConfig grid = grid(DROP_IN + "maps: {__counters: {value-format: text}}\n");

        Config hazelcast = started(new Config().addMapConfig(entry(name)), grid);

        assertThat(hazelcast.findMapConfig("__counters").getTimeToLiveSeconds())
                .isEqualTo(name.equals("__counters") ? 3 : 0);
    }

    @Test
    void hazelcasts_own_maps_do_not_get_the_store_of_a_librarys_map() throws IOException {
        GridConfig grid = grid("maps: {__counters: {value-format: text}}\n");

        Config hazelcast = started(new Config().addMapConfig(new MapConfig("__*")), grid);

        assertThat(List.of("__counters", "__mc.config"))
                .filteredOn(map -> GivenSettings.hasOurStore(hazelcast.findMapConfig(map)))
                .containsExactly("__counters");
    }

    @Test
    void the_overlay_must_outlast_the_copy_of_a_plain_map() throws IOException {
        GridConfig grid = grid(DROP_IN + "fallback: {overlay: 2s}\n");

        assertThatThrownBy(() -> started(new Config(), grid))
                .hasMessageContaining("fallback.overlay in throughline.yaml should be at least 5 s");
    }

    @Test
    void the_entries_stay_as_the_application_wrote_them() throws IOException {
        GridConfig grid = grid(DROP_IN + "maps: {kv: {value-format: text, semantics: cache}}\n");

        Config hazelcast = started(started(new Config().addMapConfig(new MapConfig("*")), grid), grid);

        assertThat(hazelcast.getMapConfigs().values()).containsExactly(new MapConfig("*"));
    }

    @Test
    void a_matcher_that_reads_patterns_differently_is_refused() throws IOException {
        GridConfig grid = grid("maps: {'orders-*': {value-format: text}}\n");
        Config hazelcast = new Config()
                .setConfigPatternMatcher(new RegexConfigPatternMatcher())
                .addMapConfig(entry("^orders"));

        assertThatThrownBy(() -> started(hazelcast, grid))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContainingAll("RegexConfigPatternMatcher", "were not checked");
    }

    @Test
    void a_stock_member_is_refused() throws IOException {
        GridConfig grid = grid("maps: {'orders-*': {value-format: text}}\n");

        assertThatThrownBy(() -> HazelcastSettings.check(new Config(), grid))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("a stock Hazelcast member cannot write maps through by a pattern (maps.orders-*");
    }
}
