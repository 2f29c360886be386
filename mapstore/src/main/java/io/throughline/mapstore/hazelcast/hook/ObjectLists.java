package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.client.impl.client.DistributedObjectInfo;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.ClientGetDistributedObjectsCodec;
import com.hazelcast.client.impl.protocol.task.BlockingMessageTask;
import com.hazelcast.client.impl.protocol.task.GetDistributedObjectsMessageTask;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.internal.server.ServerConnection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The answer to a client's {@code getDistributedObjects}. A client makes a proxy of every object in it, and the whole call fails if it
 * cannot make one of them.
 */
public final class ObjectLists {

    /** Tells whether a client's list has an object. It must be thread-safe. */
    @FunctionalInterface
    public interface Filter {
        boolean shows(ServerConnection client, String service, String name);
    }

    private final Node node;
    private final ClientMessages messages;
    private final List<Runnable> preparations = new CopyOnWriteArrayList<>();
    private final List<Filter> filters = new CopyOnWriteArrayList<>();
    private boolean linked;

    ObjectLists(Node node, ClientMessages messages) {
        this.node = node;
        this.messages = messages;
    }

    /** Runs before each list is made, and may block. */
    public void prepareWith(Runnable preparation) throws ReflectiveOperationException {
        link();
        preparations.add(preparation);
    }

    public void filterWith(Filter filter) throws ReflectiveOperationException {
        link();
        filters.add(filter);
    }

    private void link() throws ReflectiveOperationException {
        if (!linked) {
            messages.add(
                    ClientMessages.Stage.OBJECT_LISTS,
                    (message, connection, next) ->
                            message.getMessageType() == ClientGetDistributedObjectsCodec.REQUEST_MESSAGE_TYPE
                                    ? new Listing(message, connection)
                                    : next.create(message, connection));
            linked = true;
        }
    }

    private final class Listing extends GetDistributedObjectsMessageTask implements BlockingMessageTask {

        Listing(ClientMessage request, Connection connection) {
            super(request, node, connection);
        }

        @Override
        protected Object call() throws Exception {
            preparations.forEach(Runnable::run);
            return ((List<?>) super.call())
                    .stream()
                            .map(DistributedObjectInfo.class::cast)
                            .filter(this::shows)
                            .toList();
        }

        private boolean shows(DistributedObjectInfo object) {
            return filters.stream()
                    .allMatch(filter -> filter.shows(connection, object.getServiceName(), object.getName()));
        }
    }
}
