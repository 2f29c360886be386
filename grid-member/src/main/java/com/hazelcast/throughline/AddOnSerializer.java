package com.hazelcast.throughline;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.ByteArraySerializer;
import com.hazelcast.nio.serialization.Serializer;
import com.hazelcast.nio.serialization.SerializerHook;
import com.hazelcast.nio.serialization.StreamSerializer;
import java.io.IOException;

/**
 * Stands in for the serializer of one of Hazelcast's add-ons in {@code member-jars}, and writes the same bytes.
 *
 * <p>Those serializers have negative type ids. Hazelcast accepts such an id only from a class below {@code com.hazelcast} that its own
 * class loader has loaded ({@code ClassLoaderUtil.isInternalType}). The add-on has another loader, which is why this class is in this
 * package. It is as thread-safe as the serializer.
 */
@SuppressWarnings("unchecked") // Hazelcast passes only objects of the hook's type.
public record AddOnSerializer(SerializerHook<?> hook, Serializer serializer)
        implements StreamSerializer<Object>, HazelcastInstanceAware {

    @Override
    public int getTypeId() {
        return serializer.getTypeId();
    }

    @Override
    public void write(ObjectDataOutput out, Object value) throws IOException {
        if (serializer instanceof StreamSerializer) {
            ((StreamSerializer<Object>) serializer).write(out, value);
        } else {
            out.writeByteArray(((ByteArraySerializer<Object>) serializer).write(value));
        }
    }

    @Override
    public Object read(ObjectDataInput in) throws IOException {
        if (serializer instanceof StreamSerializer<?> stream) {
            return stream.read(in);
        }
        byte[] bytes = in.readByteArray();
        return bytes == null ? null : ((ByteArraySerializer<?>) serializer).read(bytes);
    }

    @Override
    public void setHazelcastInstance(HazelcastInstance member) {
        if (hook instanceof HazelcastInstanceAware aware) {
            aware.setHazelcastInstance(member);
        }
    }

    @Override
    public void destroy() {
        serializer.destroy();
    }
}
