package io.throughline.mapstore.feature.heap;

import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.nio.NioOutboundPipeline;
import com.hazelcast.internal.util.counters.MwCounter;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/** Reads Hazelcast's count of the bytes in a connection's outgoing queue. It lacks the message that is being written. */
final class QueuedBytes {

    private static final @Nullable VarHandle COUNTER = find();

    private QueuedBytes() {}

    /** @throws ReflectiveOperationException if this Hazelcast keeps no such count */
    static VarHandle link() throws ReflectiveOperationException {
        return PrivateFields.handle(NioOutboundPipeline.class, "writeQueuePendingBytes", MwCounter.class);
    }

    private static @Nullable VarHandle find() {
        try {
            return link();
        } catch (ReflectiveOperationException reportedByHeapGuard) {
            return null;
        }
    }

    /** Returns 0 on a Hazelcast that keeps no such count. */
    static long of(Channel channel) {
        return COUNTER != null && channel.outboundPipeline() instanceof NioOutboundPipeline pipeline
                ? ((MwCounter) COUNTER.get(pipeline)).get()
                : 0;
    }
}
