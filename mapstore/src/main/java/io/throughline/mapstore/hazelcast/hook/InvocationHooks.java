package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.internal.nio.Packet;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.impl.Invocation;
import com.hazelcast.spi.impl.operationservice.impl.InvocationFuture;
import com.hazelcast.spi.impl.operationservice.impl.InvocationRegistry;
import com.hazelcast.spi.impl.operationservice.impl.OperationServiceImpl;
import com.hazelcast.spi.impl.operationservice.impl.OutboundOperationHandler;
import java.lang.invoke.VarHandle;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The hooks into the operations that a member invokes, and into their answers. Thread-safe. */
public final class InvocationHooks {

    private final NodeEngineImpl engine;
    private final VarHandle future;
    private final VarHandle responseReceived;

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    public InvocationHooks(NodeEngineImpl engine) throws ReflectiveOperationException {
        this.engine = engine;
        this.future = PrivateFields.handle(Invocation.class, "future", InvocationFuture.class);
        this.responseReceived = PrivateFields.handle(Invocation.class, "responseReceived", Boolean.class);
    }

    /**
     * @param registry is what invocations register with, and must pass their calls on to Hazelcast's
     * @param sender sends the invoked operations to other members
     * @param onAnswer sees each answer of another member before Hazelcast does, on the thread that has read it
     */
    public void install(InvocationRegistry registry, OutboundOperationHandler sender, Consumer<Packet> onAnswer)
            throws ReflectiveOperationException {
        Object dispatcher = engine.getPacketDispatcher();
        Object context =
                PrivateFields.get(OperationServiceImpl.class, "invocationContext", engine.getOperationService());
        PrivateFields.require(context.getClass(), "invocationRegistry", "outboundOperationHandler");
        PrivateFields.<Consumer<Packet>>wrap(dispatcher.getClass(), "responseHandler", dispatcher, onAnswer::andThen);
        PrivateFields.set(context.getClass(), "invocationRegistry", context, registry);
        PrivateFields.set(context.getClass(), "outboundOperationHandler", context, sender);
    }

    /** Tells whether the caller has its answer, or has cancelled the call. */
    public boolean hasEnded(Invocation<?> invocation) {
        return ((InvocationFuture<?>) future.get(invocation)).isDone();
    }

    /** Gives an invocation an answer from this member, whatever its earlier tries were answered. */
    public void answer(Invocation<?> invocation, @Nullable Object response) {
        responseReceived.setVolatile(invocation, Boolean.FALSE);
        invocation.sendResponse(invocation.op, response);
    }
}
