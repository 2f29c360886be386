package io.throughline.mapstore.hazelcast;

import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.nio.NioOutboundPipeline;
import com.hazelcast.internal.util.counters.MwCounter;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Reads Hazelcast's count of the bytes in a connection's outgoing queue. It lacks the message that is being written. */
final class QueuedBytes {

    private static final @Nullable VarHandle COUNTER = find();

    private QueuedBytes() {}

    private static @Nullable VarHandle find() {
        try {
            return PrivateFields.handle(NioOutboundPipeline.class, "writeQueuePendingBytes", MwCounter.class);
        } catch (ReflectiveOperationException unknown) {
            LoggerFactory.getLogger(QueuedBytes.class)
                    .warn(
                            "this Hazelcast differs from 5.7.0 ({}), so small answers and events that are not read can fill the heap",
                            unknown.toString());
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
