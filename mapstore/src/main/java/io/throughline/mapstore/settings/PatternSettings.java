package io.throughline.mapstore.settings;

import com.hazelcast.config.Config;
import com.hazelcast.config.ConfigPatternMatcher;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MapStoreConfig;
import com.hazelcast.config.matcher.MatchingPointConfigPatternMatcher;
import com.hazelcast.config.matcher.WildcardConfigPatternMatcher;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import io.throughline.mapstore.ThroughlineMapStoreFactory;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MapPattern;
import io.throughline.mapstore.config.MapPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes Hazelcast use our store for exactly the maps that the patterns of throughline.yaml take.
 *
 * <p>Hazelcast looks for a map's settings under its exact name, then asks its {@link ConfigPatternMatcher}, then looks at the settings
 * that were added at run time, and finally uses {@code default} (5.7.0, {@code StaticFirstSearcher}). If our patterns were added to
 * Hazelcast's, a longer pattern in hazelcast.yaml would take our store away, an equally long one would make Hazelcast throw, and
 * {@code *.records} would take a map of Jet.
 *
 * <p>This matcher therefore lets Hazelcast's matcher choose among the user's entries as usual. If the map is one of ours, it then answers
 * with a copy of the chosen entry that has our store. Entries for an exact name never reach a matcher, so they get the store in place.
 * Hazelcast also asks about queues and other structures. Those have no copies, and get the usual answer.
 */
final class PatternSettings implements ConfigPatternMatcher {

    private static final String DEFAULT = "default";

    /** The key of a copy is this prefix and the key of its original. */
    private static final String COPY = "throughline-stored*:";

    /**
     * A map can be named exactly like an entry's key, such as "default" or "orders-*", and then gets that entry without a matcher. If a
     * pattern takes that name, the key gets our store, and the user's entry is kept under this prefix for the maps that are not ours.
     */
    private static final String MOVED = "throughline-moved*:";

    private static final String REST = MOVED + DEFAULT;

    /** These choose only entries that {@link MapPattern} matches too. Another matcher could choose an entry that has no copy. */
    private static final Set<Class<?>> KNOWN_MATCHERS =
            Set.of(MatchingPointConfigPatternMatcher.class, WildcardConfigPatternMatcher.class);

    private final ConfigPatternMatcher usual;
    private final MapPatterns patterns;

    private PatternSettings(ConfigPatternMatcher usual, MapPatterns patterns) {
        this.usual = usual;
        this.patterns = patterns;
    }

    static void install(Config hazelcast, GridConfig grid) {
        MapPatterns patterns = grid.patterns();
        if (patterns.isEmpty()) {
            return;
        }
        Map<String, MapConfig> entries = hazelcast.getMapConfigs();
        if (patterns.matching(DEFAULT).isPresent()) {
            entries.put(REST, Objects.requireNonNullElse(entries.get(DEFAULT), new MapConfig(DEFAULT)));
            entries.put(DEFAULT, HazelcastSettings.defaults(DEFAULT));
        }
        for (Map.Entry<String, MapConfig> entry : Map.copyOf(entries).entrySet()) {
            String key = entry.getKey();
            if (!MapPattern.isPattern(key)) {
                patterns.matching(key).ifPresent(ours -> addStore(entry.getValue()));
            } else if (!key.equals(REST)
                    && !patterns.overlapping(MapPattern.of(key)).isEmpty()) {
                MapConfig copy = addStore(new MapConfig(entry.getValue()));
                entries.put(COPY + key, copy);
                if (patterns.matching(key).isPresent()) {
                    entries.put(MOVED + key, entry.getValue());
                    entries.put(key, copy);
                }
            }
        }
        entries.put(COPY + DEFAULT, addStore(HazelcastSettings.defaults(DEFAULT)));
        if (patterns.declarations().stream().anyMatch(GridMapConfig::isPlain)) {
            Objects.requireNonNull(entries.get(COPY + DEFAULT)).setTimeToLiveSeconds(0);
        }
        hazelcast.setConfigPatternMatcher(new PatternSettings(hazelcast.getConfigPatternMatcher(), patterns));
    }

    /** An application may start a second member with the same object. */
    static void uninstall(Config hazelcast) {
        if (hazelcast.getConfigPatternMatcher() instanceof PatternSettings installed) {
            hazelcast.setConfigPatternMatcher(installed.usual);
            Map<String, MapConfig> entries = hazelcast.getMapConfigs();
            entries.keySet().removeIf(key -> key.startsWith(COPY));
            for (String key : List.copyOf(entries.keySet())) {
                if (key.startsWith(MOVED)) {
                    entries.put(key.substring(MOVED.length()), entries.remove(key));
                }
            }
        }
    }

    static boolean isInstalled(Config hazelcast) {
        return hazelcast.getConfigPatternMatcher() instanceof PatternSettings;
    }

    /** A store of the user's own is left in place, and {@link #judge} refuses it. */
    private static MapConfig addStore(MapConfig map) {
        if (!hasOtherStore(map)) {
            HazelcastSettings.useOurStore(map.setMapStoreConfig(new MapStoreConfig(map.getMapStoreConfig())));
        }
        return map;
    }

    private static boolean hasOtherStore(MapConfig map) {
        MapStoreConfig store = map.getMapStoreConfig();
        Object factory = store.getFactoryImplementation();
        String factoryClass = factory == null
                ? store.getFactoryClassName()
                : factory.getClass().getName();
        return factoryClass == null
                ? store.isEnabled() && (store.getClassName() != null || store.getImplementation() != null)
                : !factoryClass.equals(ThroughlineMapStoreFactory.class.getName());
    }

    /** Returns each entry of Hazelcast's settings that a pattern's map can get, once for each such pattern. */
    static Stream<StoredMap> storedMaps(Config hazelcast, GridConfig grid) {
        return hazelcast.getMapConfigs().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(entry -> declarationsOf(entry.getKey(), grid).stream()
                        .map(pattern -> new StoredMap(entry.getValue().getName(), entry.getValue(), pattern)));
    }

    private static List<GridMapConfig> declarationsOf(String key, GridConfig grid) {
        if (key.equals(COPY + DEFAULT)) {
            return grid.patterns().declarations();
        }
        if (key.startsWith(COPY)) {
            return grid.patterns().overlapping(MapPattern.of(key.substring(COPY.length())));
        }
        return grid.map(key).filter(GridMapConfig::sharesTable).stream().toList();
    }

    /** Returns the settings that would keep a pattern's map from our store. */
    static List<String> judge(Config hazelcast, GridConfig grid) {
        List<String> unsafe = new ArrayList<>();
        storedMaps(hazelcast, grid)
                .filter(map -> hasOtherStore(map.settings()))
                .forEach(map -> unsafe.add("map." + map.name() + ".map-store names another store, but "
                        + map.declaration().setting() + " in " + grid.file() + " writes such maps through. Remove"
                        + " that store, or list \"" + map.name() + "\" under excluded-maps"));
        MapConfig rest = hazelcast.getMapConfigs().get(REST);
        if (rest != null && hasOtherStore(rest)) {
            unsafe.add("map.default.map-store names another store, but " + grid.file() + " writes all maps through."
                    + " Give that store to the maps that need it, and list them under excluded-maps");
        }
        if (!grid.patterns().isEmpty()
                && new HazelcastProperties(hazelcast).getBoolean(ClusterProperty.SEARCH_DYNAMIC_CONFIG_FIRST)) {
            unsafe.add(ClusterProperty.SEARCH_DYNAMIC_CONFIG_FIRST.getName() + " is true and should be false:"
                    + " settings that an application adds at run time would keep a pattern's map in memory only");
        }
        if (hazelcast.getConfigPatternMatcher() instanceof PatternSettings installed) {
            Class<?> matcher = installed.usual.getClass();
            if (!KNOWN_MATCHERS.contains(matcher)) {
                unsafe.add("the ConfigPatternMatcher is " + matcher.getName() + " and should be Hazelcast's default:"
                        + " it could keep a pattern's map in memory only");
            }
        }
        return unsafe;
    }

    @Override
    public @Nullable String matches(Iterable<String> keys, String name) {
        List<String> users = new ArrayList<>();
        List<String> added = new ArrayList<>();
        keys.forEach(key -> (key.startsWith(COPY) || key.startsWith(MOVED) ? added : users).add(key));
        String chosen = usual.matches(users, name);
        String prefix = patterns.matching(name).isPresent() ? COPY : MOVED;
        String wanted = prefix + Objects.requireNonNullElse(chosen, DEFAULT);
        return added.contains(wanted) ? wanted : chosen;
    }
}
