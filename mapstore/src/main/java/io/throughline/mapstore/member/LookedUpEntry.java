package io.throughline.mapstore.member;

import com.hazelcast.config.MapConfig;
import io.throughline.mapstore.settings.GivenSettings;

/**
 * The entry that {@code getMapConfig} adds for a plain map without settings. It shows Hazelcast's own values, because the application may
 * copy it. The map keeps the backups of a map without an entry until somebody sets their number. Not thread-safe, like any entry.
 */
final class LookedUpEntry extends MapConfig {

    private volatile boolean hasOwnBackups;

    LookedUpEntry(String name, MapConfig unwritten) {
        super(unwritten);
        setName(name);
    }

    @Override
    public MapConfig setBackupCount(int backups) {
        hasOwnBackups = true;
        return super.setBackupCount(backups);
    }

    /** Hazelcast asks this entry, and not the map, whether a lost replica was the last one ({@code MapPartitionAwareService}). */
    @Override
    public int getTotalBackupCount() {
        return hasOwnBackups || GivenSettings.whyInMemory(this).isPresent()
                ? super.getTotalBackupCount()
                : ofStoredMap().getTotalBackupCount();
    }

    /** Returns the settings that apply to the map while it is stored. */
    MapConfig ofStoredMap() {
        return hasOwnBackups
                ? this
                : new MapConfig(this)
                        .setBackupCount(Math.min(
                                GivenSettings.blank(getName()).getBackupCount(),
                                MAX_BACKUP_COUNT - getAsyncBackupCount()));
    }
}
