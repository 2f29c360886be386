package io.throughline.mapstore.hazelcast;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.MessageTaskFactory;
import com.hazelcast.client.impl.protocol.codec.MapIsLockedCodec;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapIsLockedMessageTask;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.StorageQuestion;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;

/** Answers the {@link StorageQuestion}. No member would read a direct write to a map that stays in memory. Thread-safe. */
public final class StorageAnswers implements ClientMessages.Link, StorageQuestion.Answer {

    private final Node node;
    private final GridConfig grid;

    public StorageAnswers(MemberInternals member, GridConfig grid) {
        this.node = member.engine().getNode();
        this.grid = grid;
    }

    @Override
    public void requireStored(String map) {
        if (grid.whyLeftInMemory(map).isPresent()) {
            throw refusal(grid.missing(map));
        }
        if (grid.patterns().excludes(map) && grid.map(map).isEmpty()) {
            throw refusal("map '" + map + "' stays in memory, because the members list it under excluded-maps");
        }
    }

    private static HazelcastException refusal(String reason) {
        return new HazelcastException(new RefusedException(
                        ErrorCode.ENVELOPE_INVALID, "A resilient client needs a stored map, but " + reason + ".", null)
                .getMessage());
    }

    @Override
    public MessageTask taskFor(ClientMessage message, Connection connection, MessageTaskFactory next) {
        return message.getMessageType() == MapIsLockedCodec.REQUEST_MESSAGE_TYPE
                ? new Task(message, node, connection, this)
                : next.create(message, connection);
    }

    private static final class Task extends MapIsLockedMessageTask {

        private final StorageQuestion.Answer answer;

        Task(ClientMessage message, Node node, Connection connection, StorageQuestion.Answer answer) {
            super(message, node, connection);
            this.answer = answer;
        }

        @Override
        protected Operation prepareOperation() {
            if (serializationService.toData(StorageQuestion.KEY).equals(parameters.key)) {
                answer.requireStored(parameters.name);
            }
            return super.prepareOperation();
        }
    }
}
