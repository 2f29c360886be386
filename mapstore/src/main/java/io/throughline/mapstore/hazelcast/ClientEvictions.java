package io.throughline.mapstore.hazelcast;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.MessageTaskFactory;
import com.hazelcast.client.impl.protocol.codec.MapEvictCodec;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapEvictMessageTask;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.map.impl.operation.EvictOperation;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.hazelcast.access.CopyEviction;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.node.RawEntries;

/** Tells the evictions that only drop a copy from those of an application, which delete the row of a plain map. Thread-safe. */
record ClientEvictions(Node node) implements ClientMessages.Link {

    @Override
    public MessageTask taskFor(ClientMessage message, Connection connection, MessageTaskFactory next) {
        return message.getMessageType() == MapEvictCodec.REQUEST_MESSAGE_TYPE
                ? new Task(message, node, connection)
                : next.create(message, connection);
    }

    private static final class Task extends MapEvictMessageTask {

        Task(ClientMessage message, Node node, Connection connection) {
            super(message, node, connection);
        }

        @Override
        protected Operation prepareOperation() {
            if (!CopyEviction.isMarked(clientMessage) && !endpoint.getLabels().contains(RawEntries.MEMORY_LABEL)) {
                return super.prepareOperation();
            }
            if (!CopyEviction.isMarked(clientMessage)) {
                EvictOperation eviction = CopyEviction.operation(parameters.name, parameters.key);
                eviction.setThreadId(CopyEviction.OF_TOOL);
                return eviction;
            }
            return parameters.threadId == CopyEviction.WHOLE_PARTITION
                    ? CopyEviction.operationOnPartition(parameters.name, parameters.key)
                    : CopyEviction.operation(parameters.name, parameters.key);
        }
    }
}
