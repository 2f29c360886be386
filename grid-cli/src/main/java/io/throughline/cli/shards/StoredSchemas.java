package io.throughline.cli.shards;

import io.throughline.admin.CurrentShards;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.compact.SchemaRows;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.Serialized;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The Compact schemas that the shards have stored. Thread-safe. */
public final class StoredSchemas {

    private static final int ANSWER_SECONDS = 30;

    /** Reads the stored schemas, and passes each of them on. */
    @FunctionalInterface
    public interface Origin {
        void read(Consumer<CompactSchema> found) throws SQLException;
    }

    private final Origin origin;
    private final Map<Long, CompactSchema> schemas = new LinkedHashMap<>();

    public StoredSchemas(GridConfig config) {
        this(() -> config);
    }

    /** @param current gives the shards of the moment */
    public StoredSchemas(Supplier<GridConfig> current) {
        this(found -> readShards(current.get(), found));
    }

    private StoredSchemas(Origin origin) {
        this.origin = origin;
    }

    public static StoredSchemas from(Origin origin) {
        return new StoredSchemas(origin);
    }

    /** Asks every shard, because a member accepts objects as soon as one shard has their schema. */
    private static void readShards(GridConfig config, Consumer<CompactSchema> found) throws SQLException {
        for (ShardConfig shard : config.shards()) {
            try (Connection connection = NodeConnections.of(config).primary(shard, ANSWER_SECONDS)) {
                SchemaRows.read(connection).forEach(found);
            } catch (SQLException e) {
                // A lost shard has no partitions, and members never rely on such a shard for a schema.
                if (CurrentShards.withoutLost(config).shardNames().contains(shard.name())) {
                    throw e;
                }
            }
        }
    }

    /** Adds the schemas that were stored since the last call. A damaged schema is left out, as members do. */
    public void refresh() throws SQLException {
        origin.read(schema -> {
            if (Serialization.isIntact(schema)) {
                add(schema);
            }
        });
    }

    private synchronized void add(CompactSchema schema) {
        schemas.putIfAbsent(schema.id(), schema);
    }

    private synchronized boolean has(long id) {
        return schemas.containsKey(id);
    }

    /** Returns the schemas in the order in which they were found, without the first few. */
    public synchronized List<CompactSchema> after(int first) {
        return schemas.values().stream().skip(first).toList();
    }

    /** Returns the ids of the schemas that an entry needs, and that no shard has. Nested objects are not looked at. */
    public List<Long> missingFor(Object key, Object value) {
        if (!(key instanceof Serialized || value instanceof Serialized)) {
            return List.of();
        }
        return Stream.of(key, value)
                .filter(Serialized.class::isInstance)
                .flatMap(
                        object -> ((Serialized) object).compactSchema().stream().boxed())
                .filter(id -> !has(id))
                .toList();
    }
}
