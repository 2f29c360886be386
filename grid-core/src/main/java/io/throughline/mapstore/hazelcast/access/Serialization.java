package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.internal.serialization.impl.compact.FieldDescriptor;
import com.hazelcast.internal.serialization.impl.compact.Schema;
import com.hazelcast.internal.serialization.impl.compact.SchemaService;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.proxy.MapProxyImpl;
import com.hazelcast.nio.serialization.FieldKind;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.partition.PartitioningStrategy;
import com.hazelcast.spi.impl.SerializationServiceSupport;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.internal.Serialized;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between an application's objects and {@link Serialized}, with the serializers of one client or member. Thread-safe. */
public final class Serialization {

    private final HazelcastInstance hazelcast;
    private final @Nullable PartitioningStrategy<?> strategy;

    private Serialization(HazelcastInstance hazelcast, @Nullable PartitioningStrategy<?> strategy) {
        this.hazelcast = hazelcast;
        this.strategy = strategy;
    }

    public static Serialization of(HazelcastInstance hazelcast) {
        return new Serialization(hazelcast, null);
    }

    /** As {@link #of(HazelcastInstance)}, with the partitioning strategy that a member has for this map. Clients have none by map. */
    public static Serialization of(HazelcastInstance hazelcast, IMap<?, ?> map) {
        return new Serialization(hazelcast, map instanceof MapProxyImpl<?, ?> own ? own.getPartitionStrategy() : null);
    }

    private SerializationService service() {
        return ((SerializationServiceSupport) hazelcast).getSerializationService();
    }

    /** The first object of a Compact class waits until the cluster has registered its schema. */
    public Serialized serialize(Object object) {
        return fromHazelcast(service().<Data>toData(object));
    }

    /** As {@link #serialize}, with the partition hash that the map gives this key. */
    public Serialized serializeKey(Object key) {
        return strategy == null ? serialize(key) : fromHazelcast(service().<Data>toData(key, strategy));
    }

    public Object deserialize(Serialized object) {
        return service().toObject(forHazelcast(object));
    }

    /** Returns the fields of a Compact object as a record. Any other object is returned as it is. */
    public Object asRecord(Object object) {
        Data data = service().toData(object);
        return data.isCompact() ? asRecord(service(), data) : object;
    }

    /** Reads a Compact object as a record, also if this client or member has its class. */
    public static GenericRecord asRecord(SerializationService service, Data compact) {
        try {
            return ((InternalSerializationService) service).readAsInternalGenericRecord(compact);
        } catch (IOException e) {
            throw new HazelcastSerializationException(e);
        }
    }

    /** Turns a {@link Serialized} into what Hazelcast passes through unchanged. Any other object is returned as it is. */
    public static Object forHazelcast(Object object) {
        return object instanceof Serialized serialized ? new HeapData(serialized.bytes()) : object;
    }

    public static Serialized fromHazelcast(Data data) {
        // Hazelcast also knows data without any bytes, which stands for null. The type id of null is 0.
        return data.totalSize() == 0 ? Serialized.of(0, new byte[0]) : new Serialized(data.toByteArray());
    }

    /**
     * Registers schemas with the cluster, and returns when it has stored them.
     *
     * @throws IllegalArgumentException if one is not {@linkplain #isIntact intact}
     */
    public void register(Collection<CompactSchema> schemas) {
        SchemaService service = hazelcast instanceof HazelcastClientProxy client
                ? client.client.getSchemaService()
                : MemberInternals.of(hazelcast).engine().getNode().getSchemaService();
        schemas.stream().map(Serialization::toHazelcast).toList().forEach(service::put);
    }

    /** Tells whether a schema's id is the fingerprint of its names and kinds. */
    public static boolean isIntact(CompactSchema schema) {
        try {
            toHazelcast(schema);
            return true;
        } catch (IllegalArgumentException damaged) {
            return false;
        }
    }

    /** @throws IllegalArgumentException if the schema is not {@linkplain #isIntact intact} */
    public static Schema toHazelcast(CompactSchema stored) {
        List<String> names = stored.fieldNames();
        List<FieldDescriptor> fields = new ArrayList<>();
        for (int index = 0; index < Math.min(names.size(), stored.fieldKinds().size()); index++) {
            FieldKind kind = FieldKind.valueOf(stored.fieldKinds().get(index));
            if (kind != FieldKind.NOT_AVAILABLE) {
                fields.add(new FieldDescriptor(names.get(index), kind));
            }
        }
        Schema schema = new Schema(stored.typeName(), fields);
        if (schema.getSchemaId() != stored.id()) {
            throw new IllegalArgumentException(
                    "the Compact schema of " + stored.typeName() + " does not match its id " + stored.id());
        }
        return schema;
    }

    public static CompactSchema fromHazelcast(Schema schema) {
        Collection<FieldDescriptor> fields = schema.getFields();
        return new CompactSchema(
                schema.getSchemaId(),
                schema.getTypeName(),
                fields.stream().map(FieldDescriptor::getFieldName).toList(),
                fields.stream().map(field -> field.getKind().name()).toList());
    }
}
