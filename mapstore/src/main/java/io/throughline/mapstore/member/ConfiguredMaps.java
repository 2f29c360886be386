package io.throughline.mapstore.member;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.hazelcast.Patches;
import io.throughline.mapstore.hazelcast.access.MapConfigs;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.hook.ConfigHooks;
import io.throughline.mapstore.hazelcast.hook.Hooks;
import io.throughline.mapstore.settings.MapAdditions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the application's own settings to a member's maps, and logs what becomes of them (docs/guides/map-settings.md). Thread-safe. */
final class ConfiguredMaps {

    private static final Logger log = LoggerFactory.getLogger(ConfiguredMaps.class);

    private final MemberInternals member;
    private final GridConfig grid;
    private final MapConfigs settings;
    private final MapLookup lookup;

    ConfiguredMaps(MemberInternals member, GridConfig grid) {
        this.member = member;
        this.grid = grid;
        this.settings = new MapConfigs(member);
        this.lookup = new MapLookup(settings, grid);
    }

    /** @throws StartRefusedException if maps would stay in memory because the patch does not fit */
    void install(Patches patches) {
        if (!patches.install(Patch.MAP_SETTINGS, this::putInto) && MapAdditions.areMadeAtLookup(grid)) {
            throw new StartRefusedException(grid.file()
                    + " has a pattern or a map with semantics: plain, which needs the patch " + Patch.MAP_SETTINGS.key()
                    + ", but this Hazelcast differs from 5.7.0. See docs/guides/stock-member.md");
        }
    }

    private void putInto(Hooks hooks) throws ReflectiveOperationException {
        if (MapAdditions.areMadeAtLookup(grid)) {
            new ConfigHooks(member).replaceLookup(lookup);
        }
        if (!grid.patterns().isEmpty()) {
            grid.patterns().leaveInMemory(lookup::whyInMemory);
        }
    }

    /** Hazelcast does not tell the application that its settings are ignored. */
    void wired(GridMapConfig map) {
        if (!map.isPlain() && settings.added(map.name()) != null) {
            log.warn(
                    "The settings that were added at run time for map {} have no effect, because {} writes it through.",
                    map.name(),
                    map.setting());
        }
    }
}
