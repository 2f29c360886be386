package io.throughline.mapstore.hazelcast;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.networking.OutboundFrame;
import com.hazelcast.internal.networking.nio.NioThread;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.spi.impl.operationexecutor.impl.PartitionOperationThread;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Has what a member's thread sends in a row go out together. A batch ends with many backups, acknowledgements and answers at once. For
 * each Hazelcast (5.7.0, {@code NioOutboundPipeline.write}) either writes to the socket or wakes a thread that does, and the receiver is
 * woken as often. Here they stay in their connection's queue until the thread has done the work that it had when the first one came; then
 * it writes each socket once. A thread with nothing else to do writes at once.
 *
 * <p><b>Invariants.</b> (1) Frames keep their order: they are in Hazelcast's own queue from the start, and whoever writes next takes them
 * along. (2) Nothing waits that its thread could wait for, nor what is urgent, as heartbeats are. (3) What a thread that hangs has left is
 * written by {@link #checkProgress}.
 *
 * <p>Thread-safe.
 */
final class Corks {

    static final String SERVICE_NAME = "throughline:corks";

    private final Node node;
    private final List<Cork> all = new CopyOnWriteArrayList<>();

    // Of a member's own threads, which end with it.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<Cork> own = ThreadLocal.withInitial(this::newCork);

    Corks(Node node) {
        this.node = node;
    }

    private Cork newCork() {
        Cork cork = new Cork();
        all.add(cork);
        return cork;
    }

    /** This thread's, where the frame may wait for it. */
    @Nullable
    Cork before(OutboundFrame frame) {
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
    void checkProgress() {
        all.forEach(Cork::flush);
    }

    /** The channels that one thread has yet to write, and the last of its tasks, which does so. */
    final class Cork implements Runnable {

        private final Thread thread = Thread.currentThread();
        private final Queue<CorkedChannel> channels = new ConcurrentLinkedQueue<>();
        private volatile boolean queued;

        /** On its own thread. */
        void add(CorkedChannel channel) {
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
            for (CorkedChannel channel = channels.poll(); channel != null; channel = channels.poll()) {
                channel.flush();
            }
        }
    }
}
