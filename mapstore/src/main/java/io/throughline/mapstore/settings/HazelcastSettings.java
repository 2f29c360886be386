package io.throughline.mapstore.settings;

import com.hazelcast.config.Config;
import com.hazelcast.config.ExecutorConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.partition.strategy.DefaultPartitioningStrategy;
import com.hazelcast.partition.strategy.StringPartitioningStrategy;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.UndeclaredMaps;
import io.throughline.mapstore.hazelcast.locks.LockSettings;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes and checks the Hazelcast settings of a grid's maps. */
public final class HazelcastSettings {

    /** Its threads wait for commits; 16 by default, so a sick shard could take them all (measured). */
    static final String STORE_POOL = "hz:map-store-offloadable";

    /** Hazelcast waits 300 s, and a write that a silent connection still holds may arrive for that long. Clients send a heartbeat every 5 s. */
    private static final int CLIENT_SILENCE_SECONDS = 30;

    /** A stock member lacks this property. */
    private static final String COMPLETED = "throughline.settings-completed";

    private static final String EXCLUDING =
            ". If one of these maps should not be written through, list it under excluded-maps in throughline.yaml";

    private static final Logger log = LoggerFactory.getLogger(HazelcastSettings.class);

    private HazelcastSettings() {}

    /**
     * Gives every map of the grid that the configuration doesn't name the grid's defaults, the store pool its threads,
     * and the cluster its heartbeats and its majority. Also opens the deserialization filters for the allowed packages.
     */
    public static void complete(Config hazelcast, GridConfig grid) {
        hazelcast.setProperty(COMPLETED, "true");
        GivenSettings.nameEntries(hazelcast);
        separateInternalMaps(hazelcast, grid);
        if (!MapAdditions.areMadeAtLookup(grid)) {
            grid.maps().forEach(map -> completeEntry(hazelcast, map, grid));
        }
        if (grid.undeclaredMaps() == UndeclaredMaps.REFUSE) {
            UndeclaredMapSettings.refuse(hazelcast);
        }
        if (!hazelcast.getExecutorConfigs().containsKey(STORE_POOL)) {
            hazelcast.addExecutorConfig(new ExecutorConfig(STORE_POOL, grid.partitions()));
        }
        setUnlessSet(hazelcast, ClusterProperty.PARTITION_COUNT.getName(), grid.partitions());
        setUnlessSet(hazelcast, ClusterProperty.CLIENT_HEARTBEAT_TIMEOUT_SECONDS.getName(), CLIENT_SILENCE_SECONDS);
        LeaseSettings.complete(hazelcast, grid);
        LockSettings.publish(hazelcast, grid);
        SerializationFilters.complete(hazelcast, grid.allowedPackages());
    }

    /** Gives a map of the grid a Near Cache with the supported settings. To be called before {@link #complete}. */
    public static void addNearCache(Config hazelcast, String map) {
        hazelcast.setProperty(MapAdditions.NEAR_CACHE + StringPartitioningStrategy.getBaseName(map), "true");
    }

    /**
     * Gives each declared map of a library an entry of its own. Otherwise the application's default lifetime would end its rows, or
     * Hazelcast's own maps would get our store through a shared entry {@code __*}.
     */
    private static void separateInternalMaps(Config hazelcast, GridConfig grid) {
        grid.maps().stream()
                .map(map -> StringPartitioningStrategy.getBaseName(map.name()))
                .filter(name -> name.startsWith(UndeclaredMapSettings.INTERNAL))
                .forEach(name -> hazelcast.getMapConfigs().putIfAbsent(name, GivenSettings.blank(name)));
    }

    private static void completeEntry(Config hazelcast, GridMapConfig map, GridConfig grid) {
        // Hazelcast looks settings up under what stands before an @.
        String name = StringPartitioningStrategy.getBaseName(map.name());
        MapConfig entry = hazelcast.getMapConfigOrNull(name);
        if (entry == null) {
            hazelcast.addMapConfig(GivenSettings.blank(name));
        } else if (MapAdditions.wantsNearCache(name, hazelcast)) {
            // Other maps may share the settings of a pattern.
            hazelcast.addMapConfig(new MapConfig(entry).setName(name));
        }
        MapAdditions.addNearCache(MapAdditions.addTo(hazelcast.getMapConfig(name), map, grid), name, hazelcast);
    }

    static void setUnlessSet(Config hazelcast, String property, Object value) {
        if (hazelcast.getProperty(property) == null && System.getProperty(property) == null) {
            hazelcast.setProperty(property, value.toString());
        }
    }

    /** @throws StartRefusedException naming every setting that breaks a promise; what only weakens one is logged */
    public static void check(Config hazelcast, GridConfig grid) {
        refuseMissing(hazelcast, grid);
        question(hazelcast, grid).forEach(finding -> log.warn("{}", finding));
        SerializationFilters.stillRefused(hazelcast, grid.allowedPackages())
                .forEach(name -> log.warn(
                        "allowed-packages lists {}, but java-serialization-filter in hazelcast.yaml refuses it. Take it"
                                + " off the blacklist there. On a stock member, add it to the whitelist as a prefix.",
                        name));
        List<String> unsafe = judge(hazelcast, grid);
        if (!unsafe.isEmpty()) {
            throw new StartRefusedException("unsafe Hazelcast settings: " + String.join("; ", unsafe)
                    + (grid.patterns().isEmpty() ? "" : EXCLUDING));
        }
    }

    /** The same for someone who asks, and what costs speed. */
    public static List<Finding> findings(Config hazelcast, GridConfig grid, String subject) {
        complete(hazelcast, grid);
        List<Finding> findings = new ArrayList<>();
        judge(hazelcast, grid)
                .forEach(unsafe -> findings.add(new Finding(
                        Level.BREAKS_PROMISE, subject, "hazelcast", unsafe + ". No member starts with it")));
        question(hazelcast, grid)
                .forEach(weak -> findings.add(new Finding(Level.BREAKS_PROMISE, subject, "hazelcast", weak)));
        SweepSettings.judge(hazelcast, grid)
                .forEach(slow -> findings.add(new Finding(Level.COSTS_SPEED, subject, "hazelcast", slow)));
        if (findings.isEmpty()) {
            findings.add(new Finding(
                    Level.FINE,
                    subject,
                    "hazelcast",
                    "backups, times to live, heartbeats, majority and pools are as they should be"));
        }
        return findings;
    }

    private static List<String> judge(Config hazelcast, GridConfig grid) {
        List<String> unsafe = new ArrayList<>();
        HazelcastProperties properties = new HazelcastProperties(hazelcast);
        int partitions = properties.getInteger(ClusterProperty.PARTITION_COUNT);
        if (partitions != grid.partitions()) {
            unsafe.add("hazelcast.partition.count is " + partitions + " and partitions in " + grid.file() + " is "
                    + grid.partitions() + ": the same key would belong to another partition");
        }
        String strategy = properties.getString(ClusterProperty.PARTITIONING_STRATEGY_CLASS);
        if (!strategy.isEmpty()
                && !strategy.equals(DefaultPartitioningStrategy.class.getName())
                && !grid.tables().stream().allMatch(GridMapConfig::hasSerializedKeys)) {
            unsafe.add(
                    ClusterProperty.PARTITIONING_STRATEGY_CLASS.getName() + " is " + strategy
                            + " and should not be set, in hazelcast.yaml or as a system property: the shard of a key is found by its"
                            + " whole key, so a row would be looked for on another shard. Only maps with key-format: any support a strategy");
        }
        int threads = hazelcast.findExecutorConfig(STORE_POOL).getPoolSize();
        if (threads < grid.partitions()) {
            unsafe.add("executor-service." + STORE_POOL + ".pool-size is " + threads + " and should be "
                    + grid.partitions() + ", one for each partition: a sick shard's stores would hold up the others'");
        }
        verdicts(hazelcast, grid).forEach(verdict -> unsafe.addAll(verdict.unsafe()));
        unsafe.addAll(LeaseSettings.judge(hazelcast, grid));
        unsafe.addAll(MapConflicts.judge(hazelcast, grid));
        return unsafe.stream().distinct().toList();
    }

    private static List<String> question(Config hazelcast, GridConfig grid) {
        List<String> questionable = new ArrayList<>();
        verdicts(hazelcast, grid).forEach(verdict -> questionable.addAll(verdict.questionable()));
        questionable.addAll(LeaseSettings.question(hazelcast, grid));
        return questionable.stream().distinct().toList();
    }

    private static Stream<MapSettings.Verdict> verdicts(Config hazelcast, GridConfig grid) {
        return StoredMap.allOf(hazelcast, grid).stream()
                .map(map -> MapSettings.judge(
                        map.settings(), map.declaration(), grid.fallback().overlay()));
    }

    /** Where a member completes its settings by itself, nothing is missing; nor where the settings of all maps have a store. */
    private static void refuseMissing(Config hazelcast, GridConfig grid) {
        if (!grid.patterns().isEmpty() && hazelcast.getProperty(COMPLETED) == null) {
            throw new StartRefusedException("a stock Hazelcast member cannot write maps through by a pattern ("
                    + grid.patterns().declarations().get(0).setting() + " in " + grid.file()
                    + "). Declare each map by its name, or start the member with grid-member or Throughline.join");
        }
        List<String> missing = new ArrayList<>();
        for (GridMapConfig map : grid.maps()) {
            if (hazelcast.getMapConfigOrNull(map.name()) == null
                    && !MapAdditions.areMadeAtLookup(grid)
                    && !UndeclaredMapSettings.areStored(hazelcast)) {
                missing.add("\"" + StringPartitioningStrategy.getBaseName(map.name()) + "\": *written-through");
            }
        }
        if (!missing.isEmpty()) {
            throw new StartRefusedException("hazelcast.yaml lacks maps that " + grid.file() + " asks for. Add below its"
                    + " 'map:', with *written-through as in the shipped file: " + String.join(", and ", missing));
        }
    }

    /** Returns the settings of all maps that are written through, with the time to live of their copies. There is at least one. */
    public static List<MapConfig> ofStoredMaps(Config hazelcast, GridConfig grid) {
        return StoredMap.allOf(hazelcast, grid).stream()
                .map(map -> new MapConfig(map.settings()).setTimeToLiveSeconds(map.secondsInMemory()))
                .toList();
    }

    /** How long any map of the grid keeps what it holds. */
    public static Duration longestTtl(Config hazelcast, GridConfig grid) {
        return Duration.ofSeconds(StoredMap.allOf(hazelcast, grid).stream()
                .mapToInt(StoredMap::secondsInMemory)
                .max()
                .orElse(0));
    }

    /** Returns how long members with these settings hold an entry of a stored map. */
    public static Duration timeInMemory(Config hazelcast, GridConfig grid, GridMapConfig map) {
        MapConfig settings = MapAdditions.addTo(new MapConfig(GivenSettings.of(hazelcast, map.name(), map)), map, grid);
        return Duration.ofSeconds(map.secondsInMemory(settings.getTimeToLiveSeconds()));
    }
}
