package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapAddEntryListenerToKeyWithPredicateMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapAddEntryListenerWithPredicateMessageTask;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.spi.impl.eventservice.EventFilter;

/** Has the predicate of a client's new listener {@linkplain StoredCalls#checkListener checked}. */
final class ListenerPredicates {

    private ListenerPredicates() {}

    /** Returns any task that adds no such listener as it is. */
    static MessageTask checking(
            MessageTask task, ClientMessage message, Node node, Connection connection, StoredCalls calls) {
        if (task instanceof MapAddEntryListenerWithPredicateMessageTask) {
            return new MapAddEntryListenerWithPredicateMessageTask(message, node, connection) {
                @Override
                protected EventFilter getEventFilter() {
                    calls.checkListener(parameters.name, parameters.predicate);
                    return super.getEventFilter();
                }
            };
        }
        if (task instanceof MapAddEntryListenerToKeyWithPredicateMessageTask) {
            return new MapAddEntryListenerToKeyWithPredicateMessageTask(message, node, connection) {
                @Override
                protected EventFilter getEventFilter() {
                    calls.checkListener(parameters.name, parameters.predicate);
                    return super.getEventFilter();
                }
            };
        }
        return task;
    }
}
