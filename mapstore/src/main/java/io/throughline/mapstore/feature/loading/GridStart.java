package io.throughline.mapstore.feature.loading;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.InitialLoad;
import io.throughline.mapstore.table.open.MemberTables;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Has memory filled when a grid starts, as far as {@code initial-load} asks for it. A member that is the oldest when it hears a majority
 * for the first time has found no grid, so it loads for all. Who joins later finds what the others have.
 */
final class GridStart {

    private static final long LOOK_EVERY_NANOS = 100_000_000;

    /** What is loaded before they have come moves to them, and until then is more than its share of the memory. */
    private static final long OTHERS_AWAITED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final List<GridMapConfig> maps;
    private final MemberTables tables;
    private final MapLoads loads;
    private final BooleanSupplier serves;
    private final BooleanSupplier oldest;
    private final BooleanSupplier complete;

    /**
     * @param serves whether this member has joined, and hears a majority
     * @param complete whether all members have joined, and have their partitions
     */
    GridStart(
            List<GridMapConfig> maps,
            MemberTables tables,
            MapLoads loads,
            BooleanSupplier serves,
            BooleanSupplier oldest,
            BooleanSupplier complete) {
        this.maps = maps.stream()
                .filter(map -> map.initialLoad() != InitialLoad.NONE)
                .toList();
        this.tables = tables;
        this.loads = loads;
        this.serves = serves;
        this.oldest = oldest;
        this.complete = complete;
    }

    void watch() {
        if (!maps.isEmpty()) {
            Daemons.start("throughline-start", this::run);
        }
    }

    private void run() {
        await(serves, Long.MAX_VALUE);
        if (oldest.getAsBoolean()) {
            await(complete, OTHERS_AWAITED_NANOS);
            List<GridMapConfig> waiting = new ArrayList<>(maps);
            await(
                    () -> {
                        waiting.removeIf(this::loadIfInService);
                        return waiting.isEmpty();
                    },
                    Long.MAX_VALUE);
        }
    }

    private boolean loadIfInService(GridMapConfig map) {
        if (tables.isOutOfService(map.name())) {
            return false;
        }
        loads.loadAtStart(map.name(), map.initialLoad());
        return true;
    }

    private void await(BooleanSupplier condition, long patienceNanos) {
        long begin = System.nanoTime();
        while (!loads.isClosed() && !condition.getAsBoolean() && System.nanoTime() - begin < patienceNanos) {
            LockSupport.parkNanos(this, LOOK_EVERY_NANOS);
        }
    }
}
