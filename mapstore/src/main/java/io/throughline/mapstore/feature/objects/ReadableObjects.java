package io.throughline.mapstore.feature.objects;

import com.hazelcast.config.InMemoryFormat;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.table.RowAddress;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a value that a map with {@code in-memory-format: OBJECT} could not hold. Hazelcast deserializes it only after the store, when
 * its row would have replaced a readable one.
 */
public record ReadableObjects(MemberInternals member) implements Feature, MapFeature {

    @Override
    public @Nullable MapFeature forMap(MapWiring map) {
        InMemoryFormat format =
                member.engine().getConfig().findMapConfig(map.table().map()).getInMemoryFormat();
        return format == InMemoryFormat.OBJECT && map.table().config().isSerialized() ? this : null;
    }

    @Override
    public void check(Verb verb, RowAddress row, Object value) {
        if (verb == Verb.LOAD) {
            return;
        }
        try {
            member.engine().toObject(Serialization.forHazelcast(value));
        } catch (RuntimeException | LinkageError failure) {
            throw row.operation(verb)
                    .refused(
                            ErrorCode.VALUE_TYPE,
                            "the map has in-memory-format: OBJECT, and this member cannot deserialize the value ("
                                    + failure.getMessage() + ")",
                            "Give the members its class, with member-jars and allowed-packages, or use in-memory-format: BINARY.",
                            failure);
        }
    }
}
