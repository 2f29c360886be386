package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapReplaceAllCodec;
import com.hazelcast.client.impl.protocol.task.AbstractMessageTask;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.locksupport.LockSupportService;
import com.hazelcast.internal.locksupport.operations.LockOperation;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.spi.impl.PartitionSpecificRunnable;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.hazelcast.correction.record.LockedRows;
import io.throughline.mapstore.store.ClientErrors;
import java.nio.ByteBuffer;
import java.security.Permission;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client's {@code replaceAll} from running twice in a partition. The client sends one request for each partition, and sends it again
 * if it loses its connection before the answer (5.7.0, {@code MapReplaceAllCodec} calls it retryable).
 *
 * <p>The second copy differs from a new call only in that it comes through another connection. So a request first leaves a mark that names
 * its client, its function and its connection, and it fails as unknown if it finds the mark of another connection. The mark is a lock with
 * a lease, on a key that no entry has. Hazelcast backs it up and moves it with the partition, so it outlives its owner.
 */
final class ReplaceAllTask extends AbstractMessageTask<MapReplaceAllCodec.RequestParameters> {

    /** A client sends nothing again after its invocation timeout, which is two minutes by default. */
    private static final Duration REMEMBERED = Duration.ofMinutes(3);

    private final MessageTask replacing;
    private final Predicate<String> writable;

    /** @param replacing checks the client's rights, does the work and answers */
    ReplaceAllTask(
            ClientMessage request,
            Node node,
            Connection connection,
            MessageTask replacing,
            Predicate<String> writable) {
        super(request, node, connection);
        this.replacing = replacing;
        this.writable = writable;
    }

    @Override
    protected MapReplaceAllCodec.RequestParameters decodeClientMessage(ClientMessage request) {
        return MapReplaceAllCodec.decodeRequest(request);
    }

    @Override
    protected void processMessage() {
        int partition = clientMessage.getPartitionId();
        int partitions = nodeEngine.getPartitionService().getPartitionCount();
        if (partition < 0 || partition >= partitions || !writable.test(parameters.name)) {
            replace();
            return;
        }
        var unused = nodeEngine
                .getOperationService()
                .<Boolean>invokeOnPartition(LockSupportService.SERVICE_NAME, marking(partition, partitions), partition)
                .whenCompleteAsync(
                        (marked, failure) -> {
                            if (failure == null && marked) {
                                replace();
                            } else {
                                handleProcessingFailure(failure == null ? secondCopy() : failure);
                            }
                        },
                        nodeEngine.getExecutionService().getExecutor(ExecutionService.ASYNC_EXECUTOR));
    }

    private void replace() {
        if (replacing instanceof PartitionSpecificRunnable ofPartition) {
            nodeEngine.getOperationService().execute(ofPartition);
        } else {
            replacing.run();
        }
    }

    /** The holder is the connection, because a client's own locks end when it has no connection left. */
    @SuppressWarnings("unchecked") // Hazelcast's map has a raw type.
    private Operation marking(int partition, int partitions) {
        LockSupportService locks = getService(LockSupportService.SERVICE_NAME);
        return new LockOperation(
                        MapService.getObjectNamespace(parameters.name),
                        mark(partition, partitions),
                        LockedRows.THREAD_OF_MARKS,
                        Math.min(REMEMBERED.toMillis(), locks.getMaxLeaseTimeInMillis()),
                        0,
                        clientMessage.getCorrelationId(),
                        false)
                .setCallerUuid((UUID)
                        connection.attributeMap().computeIfAbsent(ReplaceAllTask.class, first -> UUID.randomUUID()));
    }

    /** A serialized key begins with the hash that chooses its partition, unless that is zero. */
    private Data mark(int partition, int partitions) {
        byte[] key = serializationService
                .toData("replaceAll " + endpoint.getUuid() + " " + parameters.function.hash64() + " " + partition)
                .toByteArray();
        return new HeapData(ByteBuffer.wrap(key).putInt(partitions + partition).array());
    }

    private RuntimeException secondCopy() {
        return ClientErrors.of(new UnknownOutcomeException(
                ErrorCode.CALL_INCOMPLETE,
                "this client has sent the same replaceAll on map '" + parameters.name
                        + "' through another connection in the last " + REMEMBERED.toMinutes()
                        + " minutes, as it does when it loses a connection during the call. Some entries may be replaced, and none twice."
                        + " Do not repeat the call at once, because that would replace those entries again."
                        + " Read the entries. To apply the function again, wait that long or use executeOnEntries.",
                null));
    }

    @Override
    protected ClientMessage encodeResponse(@Nullable Object answer) {
        return MapReplaceAllCodec.encodeResponse();
    }

    @Override
    public String getServiceName() {
        return MapService.SERVICE_NAME;
    }

    @Override
    public @Nullable Permission getRequiredPermission() {
        return null;
    }

    @Override
    public String getDistributedObjectName() {
        return parameters.name;
    }

    @Override
    public @Nullable String getMethodName() {
        return null;
    }

    @Override
    public Object @Nullable [] getParameters() {
        return null;
    }
}
