package io.throughline.mapstore.hazelcast.correction.cluster;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerConnectionManager;
import com.hazelcast.map.impl.operation.KeyBasedMapOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.spi.exception.RetryableException;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.SpiDataSerializerHook;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import com.hazelcast.spi.impl.operationservice.NamedOperation;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.impl.Invocation;
import com.hazelcast.spi.impl.operationservice.impl.InvocationRegistry;
import com.hazelcast.spi.impl.operationservice.impl.OutboundOperationHandler;
import com.hazelcast.spi.impl.operationservice.impl.responses.CallTimeoutResponse;
import com.hazelcast.spi.impl.operationservice.impl.responses.ErrorResponse;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.hazelcast.hook.InvocationHooks;
import io.throughline.mapstore.hazelcast.shared.MessageHeaders;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a member from sending a call again that may have taken effect. That concerns the calls of an embedded application, and those that a
 * member passes on for a client.
 *
 * <p>When a call's target leaves, Hazelcast 5.7.0 sends the call to the next owner, once for each sign of that departure ({@code
 * InvocationMonitor}). Its {@code hazelcast.operation.fail.on.indeterminate.state} is no remedy. It also fails calls that were never
 * sent, and each write whose backup has left.
 *
 * <p><b>Invariant.</b> A call that must not run twice is sent again only if its last try was not sent, or was turned away. An owner turns
 * away only what it has not stored ({@code AtMostOnce}). Every retry begins by deregistering its invocation, and stops if that fails. So any
 * other retry is stopped there. If the target has left, the call ends as unknown, and otherwise its answer is still to come.
 *
 * <p>Thread-safe.
 */
public final class MemberRetries {

    private enum Try {
        SENT,
        LOST
    }

    private final NodeEngineImpl engine;
    private final InvocationRegistry hazelcasts;
    private final InvocationHooks hooks;
    private final Predicate<Operation> runsOnce;
    private final Consumer<KeyBasedMapOperation> evict;
    private final MessageHeaders headers;

    /** The calls that may have taken effect, until they end. Operations are equal only to themselves. */
    private final Map<Operation, Try> tries = new ConcurrentHashMap<>();

    private MemberRetries(NodeEngineImpl engine, Predicate<Operation> runsOnce, Consumer<KeyBasedMapOperation> evict)
            throws ReflectiveOperationException {
        this.engine = engine;
        this.hazelcasts = engine.getOperationService().getInvocationRegistry();
        this.hooks = new InvocationHooks(engine);
        this.runsOnce = runsOnce;
        this.evict = evict;
        this.headers = MessageHeaders.of(engine.getNode());
    }

    /**
     * @param runsOnce is true only of named operations
     * @param evict drops the key of a lost call at its next owner, whose copy may be older than the row
     * @throws ReflectiveOperationException if this Hazelcast has other fields
     */
    public static void putInto(
            NodeEngineImpl engine, Predicate<Operation> runsOnce, Consumer<KeyBasedMapOperation> evict)
            throws ReflectiveOperationException {
        MemberRetries retries = new MemberRetries(engine, runsOnce, evict);
        retries.hooks.install(retries.new Registry(), retries.new Sender(), retries::noteAnswer);
    }

    private void noteAnswer(Packet answer) {
        if (tries.isEmpty()) {
            return;
        }
        int type = headers.type(answer.toByteArray());
        if (type != SpiDataSerializerHook.ERROR_RESPONSE && type != SpiDataSerializerHook.CALL_TIMEOUT_RESPONSE) {
            return;
        }
        Invocation<?> call = hazelcasts.get(headers.callId(answer.toByteArray()));
        if (call != null && tries.containsKey(call.op)) {
            noteAnswer(call.op, read(answer));
        }
    }

    private @Nullable Object read(Packet answer) {
        try {
            return engine.toObject(answer);
        } catch (RuntimeException | LinkageError unreadable) {
            // A processor can throw a class that this member lacks. That must not close the connection.
            return null;
        }
    }

    private void noteAnswer(Operation operation, @Nullable Object answer) {
        Object cause = answer instanceof ErrorResponse error ? error.getCause() : answer;
        if (cause instanceof RetryableException || cause instanceof CallTimeoutResponse) {
            tries.remove(operation, Try.SENT);
        }
    }

    /** Does what {@code Invocation.doInvokeLocal} does, but sees the answer. A first try needs none of this, because its target cannot leave. */
    private void retryHere(Invocation<?> call) {
        Operation operation = call.op;
        tries.put(operation, Try.SENT);
        if (operation.getCallerUuid() == null) {
            operation.setCallerUuid(engine.getLocalMember().getUuid());
        }
        operation.setOperationResponseHandler((same, answer) -> {
            noteAnswer(operation, answer);
            hooks.answer(call, answer);
        });
        engine.getOperationService().execute(operation);
    }

    private void endIfLost(Invocation<?> call) {
        Member target = call.getTargetMember();
        if (target != null
                && engine.getClusterService().getMember(target.getUuid()) == null
                && tries.replace(call.op, Try.SENT, Try.LOST)) {
            // The thread that retries may not invoke an eviction.
            engine.getExecutionService().execute(ExecutionService.ASYNC_EXECUTOR, () -> end(call, target));
        }
    }

    private void end(Invocation<?> call, Member target) {
        Operation operation = call.op;
        boolean ofMap = operation instanceof MapOperation;
        UnknownOutcomeException unknown = new UnknownOutcomeException(
                ErrorCode.PARTITION_MOVED,
                "write to " + (ofMap ? "map '" : "'") + ((NamedOperation) operation).getName() + "' (partition "
                        + operation.getPartitionId() + "): its owner "
                        + target.getAddress() + " has left without an answer, and repeating this call could apply it"
                        + " twice. It may be stored, now or later. Read " + (ofMap ? "the key" : "the structure")
                        + " to see what became of it.",
                null);
        try {
            if (operation instanceof KeyBasedMapOperation ofKey) {
                evict.accept(ofKey);
            }
        } finally {
            hooks.answer(call, new IndeterminateOperationStateException(unknown.getMessage()));
        }
    }

    /** Only invocations use it, and they call nothing but these methods. */
    @SuppressWarnings("rawtypes") // as Hazelcast's
    private final class Registry extends InvocationRegistry {

        Registry() {
            super(engine.getLogger(InvocationRegistry.class), null, engine.getProperties());
        }

        /** Hazelcast sends the operation only if this returns true. */
        @Override
        public boolean register(Invocation call) {
            if (call.op.getCallId() == 0 || !runsOnce.test(call.op)) {
                return hazelcasts.register(call);
            }
            if (hooks.hasEnded(call) || !hazelcasts.register(call)) {
                return false;
            }
            if (!engine.getLocalMember().equals(call.getTargetMember())) {
                return true;
            }
            retryHere(call);
            return false;
        }

        @Override
        public boolean deregister(Invocation call) {
            if (!tries.isEmpty() && tries.containsKey(call.op)) {
                if (!hooks.hasEnded(call)) {
                    endIfLost(call);
                    return false;
                }
                tries.remove(call.op);
            }
            return hazelcasts.deregister(call);
        }

        @Override
        public void retire(Invocation call) {
            hazelcasts.retire(call);
        }
    }

    private final class Sender extends OutboundOperationHandler {

        Sender() {
            super(engine.getNode(), engine.getNode().getSerializationService());
        }

        @Override
        public boolean send(Operation operation, ServerConnection connection) {
            if (!runsOnce.test(operation)) {
                return super.send(operation, connection);
            }
            if (hazelcasts.get(operation.getCallId()) == null || tries.putIfAbsent(operation, Try.SENT) != null) {
                return true; // A retry has overtaken the caller's own thread.
            }
            boolean sent = false;
            try {
                sent = super.send(operation, connection);
                return sent;
            } finally {
                if (!sent) {
                    tries.remove(operation);
                }
            }
        }

        /** There is no connection yet. Hazelcast would keep the packet until there is one, and never tell whether it was sent. */
        @Override
        public boolean send(Operation operation, Address target, ServerConnectionManager connections) {
            return !runsOnce.test(operation) && super.send(operation, target, connections);
        }
    }
}
