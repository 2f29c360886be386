package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.AbstractSerializationService;
import com.hazelcast.internal.util.Clock;
import com.hazelcast.internal.util.HashUtil;
import com.hazelcast.internal.util.ThreadUtil;
import com.hazelcast.jet.datamodel.Tuple2;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.spi.impl.SerializationServiceSupport;
import io.throughline.mapstore.attempt.AttemptHook;
import java.nio.ByteOrder;

/** Internal functions of Hazelcast that have no public counterpart. Stateless. */
public final class HazelcastRuntime {

    /** Hazelcast's {@code SerializerHookConstants.TUPLE2}. */
    private static final int TUPLE2_TYPE = -310;

    private HazelcastRuntime() {}

    public static boolean isRunningOnPartitionThread() {
        return ThreadUtil.isRunningOnPartitionThread();
    }

    /** Returns the time by which Hazelcast expires entries. */
    public static long clockMillis() {
        return Clock.currentTimeMillis();
    }

    /** Returns the byte order in which a client or a member serializes. The public API does not show a client's. */
    public static ByteOrder byteOrderOf(HazelcastInstance hazelcast) {
        return hazelcast instanceof SerializationServiceSupport support
                ? ((InternalSerializationService) support.getSerializationService()).getByteOrder()
                : ByteOrder.BIG_ENDIAN;
    }

    /**
     * Gives a running client or member the serializer of envelopes, whose service file a fat jar may have lost. Hazelcast keeps the
     * serializer that it has already.
     */
    public static void registerEnvelopes(HazelcastInstance hazelcast) {
        if (hazelcast instanceof SerializationServiceSupport support
                && support.getSerializationService() instanceof AbstractSerializationService service) {
            AttemptHook hook = new AttemptHook();
            hook.setHazelcastInstance(hazelcast);
            service.register(hook.getSerializationType(), hook.createSerializer());
        }
    }

    /** Tells whether a fat jar has lost Hazelcast's service file of serializers. That of {@code Tuple2} cannot be overridden. */
    public static boolean lacksOwnSerializers(HazelcastInstance hazelcast) {
        Object pair = Tuple2.tuple2(0, 0);
        try {
            return hazelcast instanceof SerializationServiceSupport support
                    && support.getSerializationService().toData(pair).getType() != TUPLE2_TYPE;
        } catch (HazelcastSerializationException refusedByGlobalSerializer) {
            return true;
        }
    }

    /** @param serializedKey the key as Hazelcast serializes it, without the header that holds its type */
    public static int partitionOf(byte[] serializedKey, int partitionCount) {
        return partitionOfHash(HashUtil.MurmurHash3_x86_32(serializedKey, 0, serializedKey.length), partitionCount);
    }

    public static int partitionOfHash(int hash, int partitionCount) {
        return HashUtil.hashToIndex(hash, partitionCount);
    }
}
