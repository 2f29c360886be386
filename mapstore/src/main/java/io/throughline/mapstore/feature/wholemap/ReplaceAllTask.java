package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapReplaceAllCodec;
import com.hazelcast.client.impl.protocol.task.AbstractMessageTask;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.cluster.Member;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.spi.impl.PartitionSpecificRunnable;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.feature.wholemap.ReplaceAllMarks.Request;
import io.throughline.mapstore.hazelcast.hook.WatchedConnections;
import io.throughline.mapstore.store.ClientErrors;
import io.throughline.mapstore.writer.GridMembers;
import java.security.Permission;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client's {@code replaceAll} from running twice in a partition. The client sends one request for each partition, and sends it again
 * if it loses its connection before the answer (5.7.0, {@code MapReplaceAllCodec} calls it retryable).
 *
 * <p>The second copy differs from a new call only in that it comes through another connection. So a request first asks the {@link
 * ReplaceAllMarks} of every member, which outlive its own. If one objects, the request waits for the proof that it is of a new call, and
 * fails as unknown without it.
 */
final class ReplaceAllTask extends AbstractMessageTask<MapReplaceAllCodec.RequestParameters> {

    /** The proof is another request of the same call, which the client has sent at the same time. */
    private static final int TRIES = 20;

    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Function<Connection, MessageTask> replacing;
    private final Predicate<String> writable;

    /** @param replacing makes the task that checks the client's rights, does the work and answers */
    ReplaceAllTask(
            ClientMessage request,
            Node node,
            Connection connection,
            Function<Connection, MessageTask> replacing,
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
            replace(connection);
            return;
        }
        mark(request(), ReplaceAllMarks.of(nodeEngine).takeEarlier(request()), TRIES);
    }

    @SuppressWarnings("unchecked") // Hazelcast's map has a raw type.
    private Request request() {
        return new Request(
                endpoint.getUuid() + " " + parameters.function.hash64() + " " + parameters.name,
                clientMessage.getPartitionId(),
                (UUID) connection.attributeMap().computeIfAbsent(ReplaceAllTask.class, first -> UUID.randomUUID()),
                clientMessage.getCorrelationId());
    }

    private void mark(Request request, long earlier, int tries) {
        ExecutionService executors = nodeEngine.getExecutionService();
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (Member member : nodeEngine.getClusterService().getMembers()) {
            if (GridMembers.announcesProtocol(member)) {
                all = all.thenCombine(ask(member, new MarkReplaceAll(request, earlier)), Boolean::logicalAnd);
            }
        }
        var unused = all.whenCompleteAsync(
                (admitted, failure) -> {
                    if (failure == null && admitted) {
                        replace(noting(request));
                    } else if (tries > 1) {
                        var unusedRetry = executors.schedule(
                                () -> mark(request, earlier, tries - 1), PAUSE.toMillis(), TimeUnit.MILLISECONDS);
                    } else {
                        handleProcessingFailure(failure == null ? secondCopy() : failure);
                    }
                },
                executors.getExecutor(ExecutionService.ASYNC_EXECUTOR));
    }

    /** It fails if the member leaves, and the next try goes without that member. Only the methods of Hazelcast's future deserialize an answer. */
    private CompletableFuture<Boolean> ask(Member member, MarkReplaceAll marking) {
        return nodeEngine
                .getOperationService()
                .invokeOnTarget(MapService.SERVICE_NAME, marking, member.getAddress())
                .thenApply(Boolean.TRUE::equals);
    }

    /** Only success is noted, because a client sends a request again through the same connection after some errors. */
    private Connection noting(Request request) {
        return WatchedConnections.beforeEachWrite(connection, answer -> {
            if (answer.getMessageType() == MapReplaceAllCodec.RESPONSE_MESSAGE_TYPE) {
                ReplaceAllMarks.of(nodeEngine).answered(request);
            }
        });
    }

    private void replace(Connection answering) {
        MessageTask task = replacing.apply(answering);
        if (task instanceof PartitionSpecificRunnable ofPartition) {
            nodeEngine.getOperationService().execute(ofPartition);
        } else {
            task.run();
        }
    }

    private RuntimeException secondCopy() {
        return ClientErrors.of(new UnknownOutcomeException(
                ErrorCode.CALL_INCOMPLETE,
                "this client has sent the same replaceAll on map '" + parameters.name
                        + "' through another connection in the last " + ReplaceAllMarks.REMEMBERED.toMinutes()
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
