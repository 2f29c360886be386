package io.throughline.mapstore.settings;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Hazelcast's settings for maps that are written through, and their declaration in throughline.yaml.
 *
 * @param name how messages name the settings
 */
record StoredMap(String name, MapConfig settings, GridMapConfig declaration) {

    /** The settings can be changed once {@link HazelcastSettings#complete} has given every map some. */
    static List<StoredMap> allOf(Config hazelcast, GridConfig grid) {
        Stream<StoredMap> declared = grid.maps().stream()
                .map(map -> new StoredMap(
                        map.name(),
                        Objects.requireNonNullElseGet(
                                hazelcast.getMapConfigOrNull(map.name()), () -> hazelcast.findMapConfig(map.name())),
                        map));
        return Stream.concat(declared, PatternSettings.storedMaps(hazelcast, grid))
                .toList();
    }

    int secondsInMemory() {
        return declaration.secondsInMemory(settings.getTimeToLiveSeconds());
    }
}
