package io.throughline.mapstore.feature.objects;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.compact.SchemaRows;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.table.RowAddress;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Refuses a Compact key or value whose schema no shard has, because no client could read its row after a restart. Thread-safe. */
public final class StoredObjects implements Feature, MapFeature {

    private final SchemaKeeper schemas;

    private StoredObjects(SchemaKeeper schemas) {
        this.schemas = schemas;
    }

    /**
     * Reads the shards' schemas if any map has the format {@code any}.
     *
     * @throws io.throughline.mapstore.StartRefusedException if the member cannot keep schemas, or a shard in use cannot be read
     */
    public static Feature open(MemberInternals member, GridConfig config, List<ShardPool> pools, Placement routes) {
        return config.hasSerializedMaps()
                ? new StoredObjects(SchemaKeeper.start(member, config, pools, routes))
                : new Feature() {};
    }

    @Override
    public void beforeRouting(Placement next) {
        schemas.followShards(next);
    }

    @Override
    public @Nullable MapFeature forMap(MapWiring map) {
        return map.table().config().isSerialized() ? this : null;
    }

    @Override
    public void check(Verb verb, RowAddress row, Object value) {
        requireSchema(verb, row, "key", row.key().toObject());
        requireSchema(verb, row, "value", value);
    }

    private void requireSchema(Verb verb, RowAddress row, String part, Object object) {
        OptionalLong id = object instanceof Serialized serialized ? serialized.compactSchema() : OptionalLong.empty();
        if (id.isPresent() && !schemas.isStored(id.getAsLong())) {
            throw row.operation(verb)
                    .refused(
                            ErrorCode.SCHEMA_MISSING,
                            "the " + part + " needs the Compact schema with id " + id.getAsLong() + ", which is not in "
                                    + SchemaRows.TABLE,
                            "Restore that table from a backup, or let a client write an object of the same version of the class. Then try again.",
                            null);
        }
    }

    @Override
    public void close() {
        schemas.close();
    }
}
