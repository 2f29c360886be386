package io.throughline.mapstore.direct;

import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.routing.Routes;
import io.throughline.mapstore.schema.SchemaCheck;
import io.throughline.mapstore.schema.UserTables;
import io.throughline.mapstore.table.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The shards of a grid as a client sees them. Thread-safe. */
public final class DirectGrid implements AutoCloseable {

    private final GridConfig config;
    private final Routes routes;
    private final Map<String, DirectShard> shards = new LinkedHashMap<>();

    private final Map<String, GridMapConfig> userTables = new ConcurrentHashMap<>();

    private DirectGrid(GridConfig config, Routes routes, MeterRegistry meters) {
        this.config = config;
        this.routes = routes;
        for (ShardConfig shard : config.shards()) {
            shards.put(shard.name(), new DirectShard(config, shard, meters));
        }
    }

    /**
     * Asks one shard which of them owns what; the connections to each are opened in the background, and one is kept.
     *
     * @throws io.throughline.mapstore.StartRefusedException if no shard answers within {@code connections.start-timeout}, or
     *     what it says isn't what the file says
     */
    public static DirectGrid open(GridConfig config, MeterRegistry meters) {
        return new DirectGrid(
                config, new Routes(SchemaCheck.shardMapOfAnyShard(config), config.shardsOfUserTables()), meters);
    }

    public GridConfig config() {
        return config;
    }

    public List<String> shards() {
        return List.copyOf(shards.keySet());
    }

    /**
     * The first call for a map on a user's table asks its shard for the table's columns.
     *
     * @throws GridConfigException if throughline.yaml has no such map, or its keys have another class
     * @throws io.throughline.mapstore.StartRefusedException if that table cannot be looked up or used
     */
    public DirectMap map(String name, Class<?> keyClass) {
        GridMapConfig declared = config.map(name).orElseThrow(() -> new GridConfigException(missing(name)));
        GridMapConfig map = declared.hasUserTable()
                ? userTables.computeIfAbsent(
                        name,
                        absent -> UserTables.lookUp(
                                config, declared, config.connections().startTimeout()))
                : declared;
        Table table = Table.of(map);
        Class<?> expected = table.keyType().javaType();
        if (keyClass != expected && !table.keyType().isSerialized()) {
            throw new GridConfigException("map '" + name + "' has key-format "
                    + map.keyFormat().name().toLowerCase(Locale.ROOT) + " in " + config.file() + ", so its keys are "
                    + expected.getSimpleName() + " and not " + keyClass.getSimpleName() + ". Open it with map(\"" + name
                    + "\", " + expected.getSimpleName() + ".class).");
        }
        return new DirectMap(table, this);
    }

    private String missing(String name) {
        return config.patterns().isEmpty()
                ? config.file() + " has no map '" + name + "' under maps: it has "
                        + config.maps().stream().map(GridMapConfig::name).toList()
                : config.missing(name);
    }

    Routes routes() {
        return routes;
    }

    DirectShard shard(String name) {
        DirectShard shard = shards.get(name);
        if (shard == null) {
            throw new IllegalStateException("the shard map was checked against the file");
        }
        return shard;
    }

    @Override
    public void close() {
        shards.values().forEach(DirectShard::close);
    }
}
