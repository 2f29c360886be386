package io.throughline.mapstore.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.hazelcast.config.Config;
import com.hazelcast.config.ConfigPatternMatcher;
import com.hazelcast.config.InvalidConfigurationException;
import com.hazelcast.config.MapConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MapPattern;
import io.throughline.mapstore.config.MapPatterns;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what two members' configurations say about plain maps, which Hazelcast does not do. Each member shows a summary of its entries
 * in an attribute. Members of later releases read it, so an entry may only gain fields at its end. Immutable.
 */
public final class MapAgreement {

    private static final String ATTRIBUTE = "throughline.maps";

    /** The names and patterns that are stored whatever their entries say. A member that leaves no map in memory lacks it. */
    private static final String NAMED = "throughline.named-maps";

    /** Stands for the wildcard in a name that represents a pattern's maps. */
    private static final String ANY = "<any>";

    private record Entry(boolean inMemory, int timeToLive, int maxIdle) {
        static final Entry NONE = new Entry(false, 0, 0);

        String lifetime() {
            return GivenSettings.lifetime(
                    new MapConfig().setTimeToLiveSeconds(timeToLive).setMaxIdleSeconds(maxIdle));
        }
    }

    private record Pair(String map, GridMapConfig declaration, Entry ours, Entry theirs) {
        boolean inMemoryHere() {
            return ours.inMemory() && MapPatterns.yields(declaration);
        }

        boolean inMemoryThere(List<String> named) {
            return theirs.inMemory()
                    && named.stream()
                            .noneMatch(name -> MapPattern.isPattern(name)
                                    ? MapPattern.of(name).matches(map)
                                    : name.equals(map));
        }
    }

    private final GridConfig grid;
    private final ConfigPatternMatcher matcher;
    private final Map<String, Entry> entries = new TreeMap<>();

    public MapAgreement(Config hazelcast, GridConfig grid) {
        this.grid = grid;
        this.matcher = hazelcast.getConfigPatternMatcher();
        hazelcast
                .getMapConfigs()
                .forEach((key, entry) -> entries.put(
                        key,
                        new Entry(
                                GivenSettings.whyInMemory(entry).isPresent(),
                                entry.getTimeToLiveSeconds(),
                                entry.getMaxIdleSeconds())));
        entries.putIfAbsent(GivenSettings.DEFAULT, Entry.NONE);
    }

    /** Returns no attribute if the grid has no plain map. */
    public Map<String, String> attributes() {
        StringJoiner summary = new StringJoiner(" ");
        entries.forEach((key, entry) -> summary.add(URLEncoder.encode(key, UTF_8) + "," + entry.inMemory() + ","
                + entry.timeToLive() + "," + entry.maxIdle()));
        if (leavesMapsInMemory()) {
            String named = grid.tables().stream()
                    .filter(map -> !MapPatterns.yields(map))
                    .map(map -> URLEncoder.encode(map.name(), UTF_8))
                    .collect(Collectors.joining(" "));
            return Map.of(ATTRIBUTE, summary.toString(), NAMED, named);
        }
        return grid.tables().stream().anyMatch(GridMapConfig::isPlain)
                ? Map.of(ATTRIBUTE, summary.toString())
                : Map.of();
    }

    private boolean leavesMapsInMemory() {
        return grid.tables().stream().anyMatch(MapPatterns::yields);
    }

    private static List<String> named(Map<String, String> attributes) {
        return Stream.of(attributes.getOrDefault(NAMED, "").split(" ", -1))
                .filter(name -> !name.isEmpty())
                .map(name -> URLDecoder.decode(name, UTF_8))
                .toList();
    }

    private static Map<String, Entry> parse(String summary) {
        Map<String, Entry> parsed = new TreeMap<>();
        for (String entry : summary.split(" ", -1)) {
            String[] fields = entry.split(",", -1);
            parsed.put(
                    URLDecoder.decode(fields[0], UTF_8),
                    new Entry(
                            Boolean.parseBoolean(fields[1]), Integer.parseInt(fields[2]), Integer.parseInt(fields[3])));
        }
        return parsed;
    }

    /** Returns why a member with these attributes may not join this one. */
    public Optional<String> objection(Map<String, String> attributes) {
        if (!leavesMapsInMemory() || !attributes.containsKey(NAMED)) {
            return Optional.empty();
        }
        List<String> named = named(attributes);
        List<String> maps = pairs(attributes)
                .filter(map -> map.inMemoryHere() != map.inMemoryThere(named))
                .map(map -> "map '" + map.map() + "' stays in memory "
                        + (map.inMemoryHere() ? "in the cluster, but not on it" : "on it, but not in the cluster"))
                .toList();
        return maps.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        String.join(", ", maps)
                                + ", so only a part of the keys would be stored. Give all members the same declarations, eviction policies and stores, or list such maps under excluded-maps on all members (docs/guides/drop-in.md#map-settings)");
    }

    /** Describes each stored map to which a member with these attributes gives another lifetime. */
    public List<String> otherLifetimes(Map<String, String> attributes) {
        return pairs(attributes)
                .filter(map -> map.declaration().isPlain()
                        && !map.inMemoryHere()
                        && !map.ours().lifetime().equals(map.theirs().lifetime()))
                .map(map -> "map '" + map.map() + "' has " + map.ours().lifetime() + " here, and "
                        + map.theirs().lifetime() + " there")
                .toList();
    }

    private Stream<Pair> pairs(Map<String, String> attributes) {
        String summary = attributes.get(ATTRIBUTE);
        if (summary == null) {
            return Stream.empty();
        }
        Map<String, Entry> theirs = parse(summary);
        return examples(theirs.keySet(), named(attributes)).stream()
                .flatMap(map ->
                        grid.declarationOf(map).flatMap(declaration -> compare(map, declaration, theirs)).stream());
    }

    private Optional<Pair> compare(String map, GridMapConfig declaration, Map<String, Entry> theirs) {
        try {
            return Optional.of(new Pair(map, declaration, entryOf(map, entries), entryOf(map, theirs)));
        } catch (InvalidConfigurationException ambiguous) {
            return Optional.empty(); // Hazelcast refuses to create such a map.
        }
    }

    private Entry entryOf(String map, Map<String, Entry> among) {
        String key = among.containsKey(map) ? map : matcher.matches(among.keySet(), map);
        return among.getOrDefault(Objects.requireNonNullElse(key, GivenSettings.DEFAULT), Entry.NONE);
    }

    /** A name's longest known prefix and suffix decide which patterns match it, so one name for each such pair covers all maps. */
    private Set<String> examples(Set<String> theirs, List<String> named) {
        Set<String> names = new TreeSet<>(theirs);
        names.addAll(entries.keySet());
        names.remove(GivenSettings.DEFAULT);
        names.add("*");
        names.addAll(named);
        grid.tables().forEach(map -> names.add(map.name()));
        List<MapPattern> patterns =
                names.stream().filter(MapPattern::isPattern).map(MapPattern::of).toList();
        names.removeIf(MapPattern::isPattern);
        patterns.forEach(first -> patterns.forEach(second -> names.add(first.prefix() + ANY + second.suffix())));
        return names;
    }
}
