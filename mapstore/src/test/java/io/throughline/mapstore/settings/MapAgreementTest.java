package io.throughline.mapstore.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.config.EvictionPolicy;
import com.hazelcast.config.MapConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MapAgreementTest {

    private static final List<String> KEYS = List.of("default", "a*", "ab*", "*xyz", "ab-xyz", "odd, name", "scratch");
    private static final List<String> NAMES =
            List.of("q", "a-", "ab-", "-xyz", "a-xyz", "ab--xyz", "ab-xyz", "odd, name");

    private static Config random(Random random) {
        Config config = new Config();
        for (String key : KEYS) {
            if (random.nextBoolean()) {
                MapConfig entry = new MapConfig(key).setTimeToLiveSeconds(random.nextInt(6) / 5);
                if (random.nextInt(6) == 0) {
                    entry.getEvictionConfig()
                            .setEvictionPolicy(EvictionPolicy.LRU)
                            .setSize(10);
                }
                config.addMapConfig(entry);
            }
        }
        return config;
    }

    private static GridConfig grid(Path temp, String maps) throws IOException {
        String yaml = """
                database: {password-env: P}
                shards: {one: {hosts: ['127.0.0.1:1']}}
                undeclared-maps: store
                semantics: plain
                excluded-maps: [scratch]
                """;
        return new GridConfigReader(Map.of("P", "p"))
                .read(Files.writeString(temp.resolve("throughline.yaml"), yaml + maps));
    }

    @Test
    void members_differ_if_only_one_file_names_a_bounded_map(@TempDir Path temp) throws IOException {
        Config config = new Config();
        config.getMapConfig("default")
                .getEvictionConfig()
                .setEvictionPolicy(EvictionPolicy.LRU)
                .setSize(10);
        MapAgreement silent = new MapAgreement(config, grid(temp, ""));
        MapAgreement naming = new MapAgreement(config, grid(temp, "maps: {'carts-*': {value-format: text}}"));

        assertThat(silent.objection(naming.attributes()))
                .get()
                .asString()
                .startsWith("map 'carts-<any>' stays in memory in the cluster");
        assertThat(naming.objection(silent.attributes())).isPresent();
        assertThat(naming.objection(naming.attributes())).isEmpty();
    }

    @Test
    void members_differ_exactly_if_hazelcast_gives_some_map_different_settings(@TempDir Path temp) throws IOException {
        GridConfig grid = grid(temp, "");
        Random random = new Random(1);
        for (int round = 0; round < 1_000; round++) {
            Config ours = random(random);
            Config theirs = random(random);
            MapAgreement agreement = new MapAgreement(ours, grid);
            Map<String, String> shown = new MapAgreement(theirs, grid).attributes();
            boolean storage = false;
            boolean lifetime = false;
            for (String name : NAMES) {
                MapConfig here = ours.findMapConfig(name);
                MapConfig there = theirs.findMapConfig(name);
                storage |= GivenSettings.isBounded(here) != GivenSettings.isBounded(there);
                lifetime |=
                        !GivenSettings.isBounded(here) && here.getTimeToLiveSeconds() != there.getTimeToLiveSeconds();
            }

            assertThat(agreement.objection(shown).isPresent())
                    .as("round %d", round)
                    .isEqualTo(storage);
            assertThat(!agreement.otherLifetimes(shown).isEmpty())
                    .as("round %d", round)
                    .isEqualTo(lifetime);
        }
    }
}
