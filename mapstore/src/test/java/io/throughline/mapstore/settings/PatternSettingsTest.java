package io.throughline.mapstore.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MapStoreConfig;
import com.hazelcast.config.QueueConfig;
import com.hazelcast.config.matcher.RegexConfigPatternMatcher;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridConfigReader;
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
    private static final String PATTERNS =
            "maps: {kv: {value-format: text}, 'orders-*': {value-format: text}, '*jet.records': {value-format: text}}\n";
    private static final String EXCLUDED = "excluded-maps: [orders-tmp, 'sessions-*']\n";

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
    @ValueSource(strings = {STORE, PATTERNS, STORE + PATTERNS})
    void hazelcast_gives_our_store_to_exactly_the_maps_that_the_file_takes(String settings) throws IOException {
        GridConfig grid = grid(settings + EXCLUDED);
        Config hazelcast = new Config()
                .addMapConfig(entry("orders-eu-*"))
                .addMapConfig(entry("orders-big"))
                .addMapConfig(entry("*-cache"))
                .addMapConfig(new MapConfig("sessions-*").setTimeToLiveSeconds(3_600))
                .addQueueConfig(new QueueConfig("orders-*").setMaxSize(7));

        started(started(hazelcast, grid), grid);

        List<String> names = List.of(
                "kv",
                "default",
                "other",
                "other@eu",
                "other-cache",
                "orders-1",
                "orders-eu-1",
                "orders-big",
                "orders-1-cache",
                "orders-tmp",
                "sessions-1",
                "my.jet.records",
                "__jet.records",
                "__mc.config");
        for (String name : names) {
            MapConfig found = hazelcast.findMapConfig(name);
            boolean ours = grid.map(name).isPresent();
            assertThat(found.getMapStoreConfig().isEnabled()).as(name).isEqualTo(ours);
            assertThat(found.getSplitBrainProtectionName() != null).as(name).isEqualTo(ours);
        }
        assertThat(hazelcast.findMapConfig("orders-1").getTimeToLiveSeconds()).isEqualTo(5);
        assertThat(hazelcast.findMapConfig("orders-eu-1").getTimeToLiveSeconds())
                .isEqualTo(3);
        assertThat(hazelcast.findMapConfig("sessions-1").getTimeToLiveSeconds()).isEqualTo(3_600);
        assertThat(hazelcast.findMapConfig("orders-tmp").getTimeToLiveSeconds()).isZero();
        assertThat(hazelcast.findQueueConfig("orders-1").getMaxSize()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"carts", "carts-*"})
    void settings_that_break_a_promise_are_refused_unless_the_map_is_excluded(String name) throws IOException {
        GridConfig grid = grid(STORE);
        MapConfig unsafe = new MapConfig(name).setInMemoryFormat(InMemoryFormat.OBJECT);

        assertThatThrownBy(() -> started(new Config().addMapConfig(new MapConfig(unsafe)), grid))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContainingAll(
                        "map." + name + ".time-to-live-seconds is 0",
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

    @Test
    void settings_that_are_added_at_run_time_may_not_come_first() throws IOException {
        GridConfig grid = grid(STORE);
        Config hazelcast = new Config().setProperty("hazelcast.data.search.dynamic.config.first.enabled", "true");

        assertThatThrownBy(() -> started(hazelcast, grid)).hasMessageContaining("dynamic.config.first.enabled is true");
    }

    /** Our store refuses such a name. Without the store, the map would be kept in memory only. */
    @Test
    void a_map_that_is_named_like_a_pattern_of_hazelcast_gets_our_store() throws IOException {
        GridConfig grid = grid(PATTERNS + EXCLUDED);
        Config hazelcast = started(started(new Config().addMapConfig(entry("orders-*")), grid), grid);

        MapConfig mistaken = hazelcast.findMapConfig("orders-*");
        MapConfig excluded = hazelcast.findMapConfig("orders-tmp");

        assertThat(mistaken.getMapStoreConfig().isEnabled()).isTrue();
        assertThat(excluded.getMapStoreConfig().isEnabled()).isFalse();
        assertThat(excluded.getTimeToLiveSeconds()).isEqualTo(3);
    }

    @Test
    void a_matcher_that_reads_patterns_differently_is_refused() throws IOException {
        GridConfig grid = grid("maps: {'orders-*': {value-format: text}}\n");
        Config hazelcast = new Config()
                .setConfigPatternMatcher(new RegexConfigPatternMatcher())
                .addMapConfig(entry("^orders"));

        assertThatThrownBy(() -> started(hazelcast, grid))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContainingAll("RegexConfigPatternMatcher", "in memory only");
    }

    @Test
    void a_stock_member_is_refused() throws IOException {
        GridConfig grid = grid("maps: {'orders-*': {value-format: text}}\n");

        assertThatThrownBy(() -> HazelcastSettings.check(new Config(), grid))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("a stock Hazelcast member cannot write maps through by a pattern (maps.orders-*");
    }
}
