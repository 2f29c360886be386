package io.throughline.mapstore.member;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.MapConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MapPatterns;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.config.UndeclaredMaps;
import io.throughline.mapstore.hazelcast.Patches;
import io.throughline.mapstore.hazelcast.StorageAnswers;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.StorageQuestion;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.hook.ConfigHooks;
import io.throughline.mapstore.hazelcast.hook.Hooks;
import io.throughline.mapstore.hazelcast.node.MapConfigs;
import io.throughline.mapstore.inventory.Structure;
import io.throughline.mapstore.settings.GivenSettings;
import io.throughline.mapstore.settings.MapAdditions;
import io.throughline.mapstore.settings.MapAgreement;
import io.throughline.mapstore.settings.MapReport;
import io.throughline.mapstore.settings.UndeclaredMapSettings;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.table.entries.SharedTable;
import io.throughline.mapstore.writer.GridMembers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the application's own settings to a member's maps, and logs what becomes of them (docs/guides/drop-in.md#map-settings). Thread-safe. */
final class ConfiguredMaps {

    private static final Logger log = LoggerFactory.getLogger(ConfiguredMaps.class);

    /** An application may make a map for each request. */
    private static final int MOST_UNDECLARED = 100;

    private final MemberInternals member;
    private final GridConfig grid;
    private final MapConfigs settings;
    private final LateSettings late;
    private final MapLookup lookup;
    private final MapAgreement agreement;
    private final Set<String> entriesOfStart;
    private final List<String> onlyInHazelcast;
    private volatile Set<Member> compared = Set.of();
    private volatile Set<String> indexed = Set.of();

    ConfiguredMaps(MemberInternals member, GridConfig grid) {
        this.member = member;
        this.grid = grid;
        this.settings = new MapConfigs(member);
        this.late = new LateSettings(settings, grid);
        this.lookup = new MapLookup(settings, grid, late);
        this.agreement = new MapAgreement(settings.ofStart(), grid);
        this.entriesOfStart = Set.copyOf(settings.ofStart().getMapConfigs().keySet());
        this.onlyInHazelcast = UndeclaredMapSettings.onlyIn(settings.ofStart(), grid);
    }

    void install(Patches patches, GridMembers members) {
        members.requireAgreement(agreement.attributes(), agreement::objection);
        if (needsLookup()) {
            patches.require(Patch.MAP_SETTINGS); // Without it, maps would stay in memory.
        }
        patches.install(Patch.MAP_SETTINGS, this::putInto);
    }

    private void putInto(Hooks hooks) throws ReflectiveOperationException {
        if (needsLookup()) {
            new ConfigHooks(member).replaceLookup(lookup);
        }
        if (!grid.patterns().isEmpty()) {
            grid.patterns().leaveInMemory(lookup::whyInMemory);
            StorageAnswers answers = new StorageAnswers(member, grid);
            hooks.messages().add(ClientMessages.Stage.STORAGE_QUESTIONS, answers);
            member.hazelcast().getUserContext().put(StorageQuestion.KEY, answers);
        }
        if (hasPlainMaps()) {
            hooks.maps().cloneForProcessors(this::holdsPlainObjects);
            ConfigHooks.onOpened(hooks.maps(), late::opened, late::destroyed);
            ConfigHooks.onCreated(hooks.maps(), late::created);
            new ConfigHooks(member).onAddedEntry(late::added);
        }
        new ConfigHooks(member).beforeAddedEntry(hooks.messages(), new AddedLifetimes(grid)::check);
        ConfigHooks.onCreated(hooks.maps(), this::report);
    }

    private boolean needsLookup() {
        return MapAdditions.areMadeAtLookup(grid) || grid.undeclaredMaps() == UndeclaredMaps.REFUSE;
    }

    /** Returns the maps that are refused although Hazelcast's configuration would keep them in memory. */
    List<String> undeclared() {
        Stream<String> inUse = settings.createdMaps().stream()
                .filter(map -> UndeclaredMapSettings.refusesDespite(settings.given(map), map, grid));
        return Stream.concat(onlyInHazelcast.stream(), inUse.sorted())
                .distinct()
                .limit(MOST_UNDECLARED)
                .toList();
    }

    private boolean hasPlainMaps() {
        return grid.tables().stream().anyMatch(GridMapConfig::isPlain);
    }

    private boolean holdsPlainObjects(String map) {
        return late.isPlain(map) && settings.given(map).getInMemoryFormat() == InMemoryFormat.OBJECT;
    }

    void start(List<ShardPool> shards) {
        log.info("The maps of this member (docs/guides/drop-in.md#map-settings):");
        MapReport.table(settings.ofStart(), grid).forEach(line -> log.info("{}", line));
        if (hasPlainMaps()) {
            member.repeat("compares the maps' lifetimes", this::compareLifetimes, Duration.ofSeconds(1));
            member.repeat("reports added indexes", this::reportAddedIndexes, Duration.ofSeconds(1));
        }
        grid.tables().stream()
                .filter(MapPatterns::yields)
                .forEach(all -> member.repeat(
                        "looks for unserved rows",
                        new UnservedRows(grid, settings, new SharedTable(all.schema()), shards),
                        Duration.ofSeconds(1)));
    }

    /** This only warns, because members differ during a rolling change. */
    private void compareLifetimes() {
        Set<Member> members = member.hazelcast().getCluster().getMembers();
        for (Member other : members) {
            List<String> differences =
                    compared.contains(other) ? List.of() : agreement.otherLifetimes(other.getAttributes());
            if (!differences.isEmpty()) {
                log.warn(
                        "The member {} configures other lifetimes: {}. Each write gets the lifetime of the member that owns its key. Unless this is a rolling change, give all members the same map settings",
                        GridMembers.text(other.getAddress()),
                        String.join("; ", differences));
            }
        }
        compared = members;
    }

    private void reportAddedIndexes() {
        Set<String> reported = indexed;
        indexed = settings.createdMaps().stream()
                .filter(settings::isIndexedByCall)
                .collect(Collectors.toSet());
        indexed.stream()
                .filter(map -> !reported.contains(map) && late.isPlain(map))
                .forEach(map -> log.warn(
                        "An index was added to map {}, but its queries scan the table and do not use it (docs/guides/whole-maps.md)",
                        map));
    }

    private void report(String map) {
        GridMapConfig declaration = grid.map(map).orElse(null);
        if (declaration != null && !declaration.isPlain()) {
            warnOfIgnoredSettings(declaration);
            return;
        }
        MapConfig entry = settings.given(map);
        if (declaration != null && GivenSettings.hasOwnStore(entry)) {
            log.warn(
                    "The store that was set at run time for map {} is not used, because {} in throughline.yaml stores the map. Remove one of them",
                    map,
                    declaration.setting());
        }
        if (!Structure.isHazelcasts(map)
                && !entry.getName().equals(GivenSettings.DEFAULT)
                && !entriesOfStart.contains(entry.getName())) {
            log.info("A map was configured at run time: {}", MapReport.of(map, entry, grid));
        }
    }

    /** Hazelcast does not tell the application that its settings are ignored. */
    private void warnOfIgnoredSettings(GridMapConfig map) {
        MapConfig entry = settings.given(map.name());
        if (MapAdditions.areMadeAtLookup(grid) && settings.wasAdded(entry.getName())) {
            log.warn(
                    "The settings that were added at run time for map {} have no effect, because {} has semantics: cache. Put them into hazelcast.yaml, or set semantics: plain",
                    map.name(),
                    map.setting());
        }
    }
}
