package io.throughline.mapstore.member;

import com.hazelcast.config.MapConfig;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.config.MapPattern;
import io.throughline.mapstore.settings.GivenSettings;
import java.util.Optional;

/** Refuses an {@code addMapConfig} that gives a cache map a lifetime. Only a plain map's configured times end its entries. */
record AddedLifetimes(GridConfig grid) {

    /** Every cache map keeps its copies in memory for this long at most, so such an entry asks for nothing. */
    private static final int SECONDS_IN_MEMORY = (int) GridMapConfig.PLAIN_COPY_TTL.toSeconds();

    void check(MapConfig entry) {
        boolean asInForce = entry.getTimeToLiveSeconds() == SECONDS_IN_MEMORY && entry.getMaxIdleSeconds() == 0;
        if (!GivenSettings.hasLifetime(entry) || asInForce) {
            return;
        }
        declarationFor(entry.getName()).filter(map -> !map.isPlain()).ifPresent(map -> {
            throw new RefusedException(
                    ErrorCode.EXPIRY_UNSUPPORTED,
                    "addMapConfig gives '" + entry.getName() + "' " + GivenSettings.lifetime(entry) + ", but "
                            + map.setting()
                            + " in throughline.yaml declares a cache map, whose configured times end no entry. "
                            + wayOut(map),
                    null);
        });
    }

    /** A wildcard that no declaration covers may still match some stored maps. */
    private Optional<GridMapConfig> declarationFor(String name) {
        if (!MapPattern.isPattern(name)) {
            return grid.map(name);
        }
        MapPattern added = MapPattern.of(name);
        return grid.map(name)
                .or(() -> grid.tables().stream()
                        .filter(map -> !map.isPlain() && !map.name().equals(LocksMap.NAME))
                        .filter(map ->
                                map.pattern() == null ? added.matches(map.name()) : added.overlaps(map.pattern()))
                        .findFirst());
    }

    private static String wayOut(GridMapConfig map) {
        if (map.hasUserTable()) {
            return map.wayToExpiry();
        }
        return "Give the map semantics: plain, or give each put its own time"
                + (map.rowsExpire() ? "." : ". For the latter: " + map.wayToExpiry());
    }
}
