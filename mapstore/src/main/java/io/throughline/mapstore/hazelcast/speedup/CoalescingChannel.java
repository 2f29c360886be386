package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelCloseListener;
import com.hazelcast.internal.networking.ChannelOptions;
import com.hazelcast.internal.networking.InboundPipeline;
import com.hazelcast.internal.networking.OutboundFrame;
import com.hazelcast.internal.networking.OutboundPipeline;
import com.hazelcast.internal.networking.nio.NioOutboundPipeline;
import com.hazelcast.internal.networking.nio.NioOutboundPipeline.State;
import com.hazelcast.internal.networking.nio.NioThread;
import com.hazelcast.internal.util.counters.MwCounter;
import io.throughline.mapstore.hazelcast.hook.NodeHooks;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReference;

/** Wraps a connection's channel so that queueing a frame and writing it are separate steps ({@link WriteCoalescer}). Thread-safe. */
public final class CoalescingChannel implements Channel {

    private final Channel channel;
    private final WriteCoalescer coalescer;
    private final NioOutboundPipeline pipeline;
    private final AtomicReference<State> state;
    private final MwCounter queuedBytes;

    @SuppressWarnings("unchecked")
    private CoalescingChannel(Channel channel, WriteCoalescer coalescer) throws ReflectiveOperationException {
        this.channel = channel;
        this.coalescer = coalescer;
        this.pipeline = (NioOutboundPipeline) channel.outboundPipeline();
        this.state = (AtomicReference<State>) PrivateFields.get(NioOutboundPipeline.class, "scheduled", pipeline);
        this.queuedBytes = (MwCounter) PrivateFields.get(NioOutboundPipeline.class, "writeQueuePendingBytes", pipeline);
    }

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    public static void link() throws ReflectiveOperationException {
        PrivateFields.require(NioOutboundPipeline.class, "scheduled", "writeQueuePendingBytes");
        NodeHooks.linkChannel();
    }

    /**
     * Takes the place of a channel that hasn't started yet, in its connection.
     *
     * @throws ReflectiveOperationException if this Hazelcast has other fields
     */
    public static void putInPlaceOf(Channel channel, WriteCoalescer coalescer) throws ReflectiveOperationException {
        NodeHooks.replaceChannel(channel, new CoalescingChannel(channel, coalescer));
    }

    @Override
    public boolean write(OutboundFrame frame) {
        WriteCoalescer.PendingWrites pending = coalescer.before(frame);
        if (pending == null || channel.isClosed()) {
            return channel.write(frame);
        }
        queuedBytes.inc(frame.getFrameLength());
        pipeline.writeQueue.add(frame);
        pending.add(this);
        return true;
    }

    /**
     * Writes what the socket takes without waiting, as Hazelcast's own write-through does. Where another thread has the pipeline, that
     * looks at the queue once more after it has let go.
     */
    void flush() {
        if (pipeline.writeQueue.isEmpty() || !state.compareAndSet(State.UNSCHEDULED, State.SCHEDULED)) {
            return;
        }
        try {
            pipeline.process();
        } catch (Throwable failure) {
            pipeline.onError(failure);
        }
        // The rest is left to the writing thread. Hazelcast takes a reading one for that, and would let it sleep for 5
        // s.
        NioThread writing = pipeline.owner();
        if (writing != null && state.get() != State.UNSCHEDULED) {
            writing.getSelector().wakeup();
        }
    }

    @Override
    public ChannelOptions options() {
        return channel.options();
    }

    @Override
    public ConcurrentMap<?, ?> attributeMap() {
        return channel.attributeMap();
    }

    @Override
    public InboundPipeline inboundPipeline() {
        return channel.inboundPipeline();
    }

    @Override
    public OutboundPipeline outboundPipeline() {
        return channel.outboundPipeline();
    }

    @Override
    public Socket socket() {
        return channel.socket();
    }

    @Override
    public SocketAddress remoteSocketAddress() {
        return channel.remoteSocketAddress();
    }

    @Override
    public SocketAddress localSocketAddress() {
        return channel.localSocketAddress();
    }

    @Override
    public long lastReadTimeMillis() {
        return channel.lastReadTimeMillis();
    }

    @Override
    public long lastWriteTimeMillis() {
        return channel.lastWriteTimeMillis();
    }

    @Override
    public void start() {
        channel.start();
    }

    @Override
    public void connect(InetSocketAddress address, int timeoutMillis) throws IOException {
        channel.connect(address, timeoutMillis);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    @Override
    public boolean isClosed() {
        return channel.isClosed();
    }

    @Override
    public void addCloseListener(ChannelCloseListener listener) {
        channel.addCloseListener(listener);
    }

    @Override
    public boolean isClientMode() {
        return channel.isClientMode();
    }

    @Override
    public long bytesRead() {
        return channel.bytesRead();
    }

    @Override
    public long bytesWritten() {
        return channel.bytesWritten();
    }

    @Override
    public String toString() {
        return channel.toString();
    }
}
