package io.throughline.mapstore.feature.nearcache;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.MessageTaskFactory;
import com.hazelcast.client.impl.protocol.codec.MapAddNearCacheInvalidationListenerCodec;
import com.hazelcast.client.impl.protocol.codec.builtin.StringCodec;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.internal.nio.ConnectionType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.hook.WatchedConnections;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Drops a key from a client's Near Cache just ahead of the answer that gives it the key's lock, so that the holder's get reaches the owner.
 * Only that helps against a copy that the owner knows nothing of, such as the absence of a row that SQL has inserted. Thread-safe.
 */
final class LockAnswers implements ClientMessages.Link {

    /** The message types of a map's {@code lock} and {@code tryLock}. Both have the map's name and then the key. */
    private static final int LOCK = 0x011000;

    private static final int TRY_LOCK = 0x011100;

    /** Under this, a connection's attributes have the correlation id to which the invalidations of a map are addressed. */
    private record ListenerOf(String map) {}

    private final NodeEngineImpl engine;
    private final Predicate<String> storedMaps;

    LockAnswers(NodeEngineImpl engine, Predicate<String> storedMaps) {
        this.engine = engine;
        this.storedMaps = storedMaps;
    }

    @Override
    @SuppressWarnings("unchecked") // Hazelcast's map has a raw type.
    public MessageTask taskFor(ClientMessage message, Connection connection, MessageTaskFactory next) {
        int type = message.getMessageType();
        boolean listens = type == MapAddNearCacheInvalidationListenerCodec.REQUEST_MESSAGE_TYPE;
        if (!listens && type != LOCK && type != TRY_LOCK) {
            return next.create(message, connection);
        }
        ClientMessage.ForwardFrameIterator frames = message.frameIterator();
        frames.next();
        String map = frames.hasNext() ? StringCodec.decode(frames) : null;
        if (map != null && listens && storedMaps.test(map)) {
            connection.attributeMap().put(new ListenerOf(map), message.getCorrelationId());
        } else if (map != null
                && frames.hasNext()
                && connection.attributeMap().get(new ListenerOf(map)) instanceof Long listener) {
            byte[] key = frames.next().content;
            return next.create(
                    message,
                    WatchedConnections.beforeEachWrite(
                            connection, answer -> invalidate(connection, listener, new HeapData(key))));
        }
        return next.create(message, connection);
    }

    /**
     * The event takes none of the map's sequence numbers. A flag, for which the C++ client would drop it, makes the Java client handle it as it does answers, and not on its
     * event threads. A busy one gives answers to two threads in turn, so each gets a copy (5.7.0, {@code ClientResponseHandlerSupplier}).
     */
    private void invalidate(Connection connection, long listener, Data key) {
        // Any other UUID makes a Near Cache drop the whole partition.
        UUID ofPartition = engine.<MapService>getService(MapService.SERVICE_NAME)
                .getMapServiceContext()
                .getMapNearCacheManager()
                .getInvalidator()
                .getMetaDataGenerator()
                .getOrCreateUuid(engine.getPartitionService().getPartitionId(key));
        boolean java = ConnectionType.JAVA_CLIENT.equals(((ServerConnection) connection).getConnectionType());
        for (int copies = java ? 2 : 1; copies > 0; copies--) {
            ClientMessage event = MapAddNearCacheInvalidationListenerCodec.encodeIMapInvalidationEvent(
                    key, PromptInvalidator.NOBODY, ofPartition, 1);
            if (java) {
                event.getStartFrame().flags |= ClientMessage.BACKUP_EVENT_FLAG;
            }
            connection.write(event.setCorrelationId(listener));
        }
    }
}
