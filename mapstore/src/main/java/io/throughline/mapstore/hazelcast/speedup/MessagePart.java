package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapGetAllCodec;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapGetAllMessageTask;
import com.hazelcast.spi.impl.NodeEngineImpl;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;

/** One partition thread's part of one of our own messages. Hazelcast checks its connection and login as those of a getAll. */
final class MessagePart extends MapGetAllMessageTask {

    /**
     * @param serve gets a part's keys and the client's id
     * @param refuse gets the keys and the error of a part that has failed
     */
    record Service(
            String map, BiConsumer<List<MessageKey>, UUID> serve, BiConsumer<List<MessageKey>, ClientMessage> refuse) {}

    private final Service service;
    private final List<MessageKey> keys;

    private MessagePart(NodeEngineImpl engine, ClientMessage message, Service service, List<MessageKey> keys) {
        super(message, engine.getNode(), message.getConnection());
        this.service = service;
        this.keys = keys;
    }

    /** Queues all parts but one, and returns that one for Hazelcast to queue. */
    static MessageTask start(
            NodeEngineImpl engine, ClientMessage message, Collection<List<MessageKey>> byThread, Service service) {
        List<MessagePart> parts = new ArrayList<>();
        byThread.forEach(keys -> parts.add(new MessagePart(engine, message, service, keys)));
        parts.subList(1, parts.size()).forEach(engine.getOperationService()::execute);
        return parts.getFirst();
    }

    @Override
    public int getPartitionId() {
        return keys.getFirst().partition();
    }

    @Override
    protected MapGetAllCodec.RequestParameters decodeClientMessage(ClientMessage message) {
        MapGetAllCodec.RequestParameters getAll = new MapGetAllCodec.RequestParameters();
        getAll.name = service.map();
        getAll.keys = List.of();
        return getAll;
    }

    /** Hazelcast sends only errors this way. */
    @Override
    protected void sendClientMessage(ClientMessage error) {
        service.refuse().accept(keys, error);
    }

    @Override
    protected void processMessage() {
        service.serve().accept(keys, endpoint.getUuid());
    }
}
