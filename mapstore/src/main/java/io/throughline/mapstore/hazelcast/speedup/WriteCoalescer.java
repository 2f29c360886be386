package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.networking.OutboundFrame;
import com.hazelcast.internal.networking.nio.NioThread;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.spi.impl.operationexecutor.impl.PartitionOperationThread;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Sends the messages that a member's thread produces in a row with one write to each socket.
 *
 * <p>A batch ends with many backups, acknowledgements and answers at once. For each of them Hazelcast writes to the socket or wakes a thread
 * that does (5.7.0, {@code NioOutboundPipeline.write}), and the receiver wakes as often. Here they stay in their connection's queue until
 * the thread has finished the work that it had when the first one was queued. A thread with nothing else to do writes at once.
 *
 * <p><b>Invariants.</b> (1) Frames keep their order, because they are in Hazelcast's own queue from the start. (2) Urgent frames, such as
 * heartbeats, are never delayed. Neither is a frame whose answer the thread might wait for. (3) {@link #checkProgress} writes what a stuck
 * thread has left behind.
 *
 * <p>Thread-safe.
 */
public final class WriteCoalescer {

    public static final String SERVICE_NAME = "throughline:write-coalescer";

    private final Node node;
    private final List<PendingWrites> all = new CopyOnWriteArrayList<>();

    // Of a member's own threads, which end with it.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<PendingWrites> own = ThreadLocal.withInitial(this::newPendingWrites);

    public WriteCoalescer(Node node) {
        this.node = node;
    }

    private PendingWrites newPendingWrites() {
        PendingWrites pending = new PendingWrites();
        all.add(pending);
        return pending;
    }

    /** This thread's, where the frame may wait for it. */
    @Nullable
    PendingWrites before(OutboundFrame frame) {
        Thread thread = Thread.currentThread();
        return (thread instanceof PartitionOperationThread || thread instanceof NioThread) && mayWait(frame)
                ? own.get()
                : null;
    }

    /** Answers, and operations on partitions, such as backups: for those no such thread may wait. */
    private static boolean mayWait(OutboundFrame frame) {
        return frame instanceof Packet packet
                ? !packet.isUrgent()
                        && packet.getPacketType() == Packet.Type.OPERATION
                        && (packet.isFlagRaised(Packet.FLAG_OP_RESPONSE) || packet.getPartitionId() >= 0)
                : frame instanceof ClientMessage;
    }

    /** To be called some times a second. */
    public void checkProgress() {
        all.forEach(PendingWrites::flush);
    }

    /** The channels that one thread has yet to write, and the last of its tasks, which does so. */
    final class PendingWrites implements Runnable {

        private final Thread thread = Thread.currentThread();
        private final Queue<CoalescingChannel> channels = new ConcurrentLinkedQueue<>();
        private volatile boolean queued;

        /** On its own thread. */
        void add(CoalescingChannel channel) {
            channels.add(channel);
            if (queued) {
                return;
            }
            queued = true;
            if (thread instanceof NioThread reading) {
                reading.addTask(this); // run before it waits for its sockets again
            } else {
                // Partitions are dealt out to the threads in turn (OperationExecutorImpl).
                int partition = ((PartitionOperationThread) thread).getThreadId();
                node.getNodeEngine().getOperationService().execute(new PartitionTask(partition, this));
            }
        }

        @Override
        public void run() {
            queued = false;
            flush();
        }

        private void flush() {
            for (CoalescingChannel channel = channels.poll(); channel != null; channel = channels.poll()) {
                channel.flush();
            }
        }
    }
}
