package io.throughline.mapstore.table.open;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.table.Table;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The tables of one member's maps. A map on a user's table is out of service until that table has passed its checks.
 *
 * <p>A map never goes out of service again, so an operation that was let in keeps one table to its end. If the table breaks later,
 * PostgreSQL refuses its statements. Each member decides for itself. One that refuses a map still keeps its backups and takes part in
 * its migrations, so the others lose nothing by that. Thread-safe.
 */
public final class MemberTables {

    private final Map<String, AtomicReference<Table>> ofUsers = new LinkedHashMap<>();
    private volatile GridConfig config;

    public MemberTables(GridConfig declared) {
        this.config = declared;
        declared.maps().stream()
                .filter(GridMapConfig::hasUserTable)
                .forEach(map -> ofUsers.put(
                        map.name(),
                        new AtomicReference<>(new UnusableTable(map, "Its table has not been checked yet"))));
    }

    /** Returns the configuration, with the shapes of the tables that are in service. */
    public GridConfig config() {
        return config;
    }

    /** The result gives the map's current table, and is quick enough for every operation. */
    public Supplier<Table> follow(GridMapConfig map) {
        if (map.hasUserTable()) {
            return placeOf(map.name())::get;
        }
        Table own = Tables.of(map);
        return () -> own;
    }

    public Table of(GridMapConfig map) {
        return follow(map).get();
    }

    public boolean isOutOfService(String map) {
        AtomicReference<Table> place = ofUsers.get(map);
        return place != null && place.get() instanceof UnusableTable;
    }

    /** Returns the cause and the way out for each map that is out of service. */
    public Map<String, String> outages() {
        Map<String, String> outages = new LinkedHashMap<>();
        ofUsers.forEach((map, place) -> {
            if (place.get() instanceof UnusableTable table) {
                outages.put(map, table.reason());
            }
        });
        return outages;
    }

    /** @param found a map that is out of service, completed with its table's shape */
    public synchronized void putInService(GridMapConfig found) {
        config = config.withMaps(config.maps().stream()
                .map(map -> map.name().equals(found.name()) ? found : map)
                .toList());
        placeOf(found.name()).set(Tables.of(found));
    }

    /** Records why a map stays out of service, and returns whether that reason is new. A map that is in service stays so. */
    public synchronized boolean explain(String map, String reason) {
        if (placeOf(map).get() instanceof UnusableTable table && !table.reason().equals(reason)) {
            placeOf(map).set(new UnusableTable(table.config(), reason));
            return true;
        }
        return false;
    }

    private AtomicReference<Table> placeOf(String map) {
        return Objects.requireNonNull(ofUsers.get(map));
    }
}
