package io.throughline.mapstore.feature.security;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.ClientMessage.Frame;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.DataSerializable;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The predicate of a {@code ReplicatedMap}'s listener, for which an entry that it fails on does not match. Hazelcast applies it inside the
 * write (5.7.0, {@code PutAllOperation}), so a reader could otherwise fail a writer's call before the other members have its entries. Such a
 * listener stays on the member that was asked, so no other member needs this class. Thread-safe once it is deserialized.
 */
final class ListenerPredicate implements Predicate<Object, Object>, DataSerializable {

    private static final long serialVersionUID = 1;
    private static final Logger log = LoggerFactory.getLogger(ListenerPredicate.class);

    /** These two add such a listener, to a key or to the whole map. The predicate is their last frame. */
    private static final int TO_KEY = 0x0d0a00;

    private static final int TO_MAP = 0x0d0b00;

    private final AtomicBoolean warned = new AtomicBoolean();
    private Predicate<Object, Object> given = Predicates.alwaysFalse();

    /** Returns a task that wraps the request's predicate, if it is one of these, and then runs Hazelcast's task. */
    static MessageTask guard(ClientMessage request, MessageTask hazelcasts, SerializationService serialization) {
        if (request.getMessageType() != TO_KEY && request.getMessageType() != TO_MAP) {
            return hazelcasts;
        }
        return (Answers.Task) () -> {
            try {
                Frame before = request.getStartFrame();
                while (before.next.next != null) {
                    before = before.next;
                }
                ListenerPredicate wrapper = new ListenerPredicate();
                wrapper.given = Objects.requireNonNull(serialization.toObject(new HeapData(before.next.content)));
                before.next = new Frame(serialization.toData(wrapper).toByteArray(), before.next.flags);
            } catch (RuntimeException | LinkageError unreadable) {
                // Hazelcast's task meets the same fault, and tells the client.
            }
            hazelcasts.run();
        };
    }

    @Override
    public boolean apply(Map.Entry<Object, Object> entry) {
        try {
            return given.apply(entry);
        } catch (RuntimeException | LinkageError failure) {
            if (warned.compareAndSet(false, true)) {
                log.warn(
                        "The predicate of a ReplicatedMap's listener has failed on an entry: {}. Such entries count as not matching.",
                        failure.toString());
            }
            return false;
        }
    }

    @Override
    public void writeData(ObjectDataOutput out) throws IOException {
        out.writeObject(given);
    }

    @Override
    public void readData(ObjectDataInput in) throws IOException {
        given = Objects.requireNonNull(in.readObject());
    }
}
