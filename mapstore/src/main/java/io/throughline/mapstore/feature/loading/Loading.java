package io.throughline.mapstore.feature.loading;

import io.throughline.mapstore.LoadProgress;
import io.throughline.mapstore.hazelcast.entries.EntryRecordStore;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.store.RouteFollower;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Connects {@link MapLoads} with every map's {@code loadAll}, and with the grid's start. Thread-safe. */
public final class Loading implements Feature, MapFeature {

    private final MemberCore core;
    private final BooleanSupplier entriesStay;
    private final MapLoads loads;

    /**
     * @param evictsSoon tells whether more entries would only push others out
     * @param entriesStay tells whether the grid's start is so far along that loaded entries are not dropped again
     */
    public Loading(MemberCore core, BooleanSupplier evictsSoon, BooleanSupplier entriesStay) {
        this.core = core;
        this.entriesStay = entriesStay;
        this.loads = new MapLoads(
                core.member(),
                map -> core.tables().of(core.config().map(map).orElseThrow()),
                new KeySources(core.connected().pools(), core.liveRoutes(), new RouteFollower(core)::follow),
                core.config().read().timeout(),
                SpareMemory.of(core.member(), evictsSoon));
    }

    @Override
    public void start() {
        new GridStart(
                        core.config().maps(),
                        core.tables(),
                        loads,
                        core::serves,
                        core.membership()::isMaster,
                        this::isGridComplete)
                .watch();
    }

    private boolean isGridComplete() {
        return core.member().clusterSize() >= core.config().members()
                && !core.member().hasOngoingMigration()
                && entriesStay.getAsBoolean();
    }

    @Override
    public MapFeature forMap(MapWiring map) {
        return this;
    }

    @Override
    public void prepare(EntryRecordStore records) {
        records.setWholeMaps(loads);
    }

    /** Returns the progress of the initial loads that this member runs. */
    public List<LoadProgress> progress() {
        return loads.progress();
    }

    @Override
    public void close() {
        loads.close();
    }
}
