package io.throughline.mapstore.hazelcast.node;

import com.hazelcast.internal.services.GracefulShutdownAwareService;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import java.util.concurrent.TimeUnit;

/**
 * Records whether this member is shutting down gracefully. Hazelcast calls this kind of service only in a graceful shutdown (5.7,
 * {@code Node.shutdown}). Thread-safe.
 */
public final class OrderedLeave implements GracefulShutdownAwareService {

    private static final String SERVICE_NAME = "throughline:ordered-leave";

    private volatile boolean begun;

    private OrderedLeave() {}

    public static OrderedLeave watch(MemberInternals member) {
        OrderedLeave leave = new OrderedLeave();
        member.register(SERVICE_NAME, leave);
        return leave;
    }

    /** It begins here, and stores go on: partitions are handed over meanwhile. */
    @Override
    public boolean onShutdown(long timeout, TimeUnit unit) {
        begun = true;
        return true;
    }

    /** Once Hazelcast has shut down: whether that was in order. */
    public boolean begun() {
        return begun;
    }
}
