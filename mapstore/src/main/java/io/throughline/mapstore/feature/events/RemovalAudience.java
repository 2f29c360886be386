package io.throughline.mapstore.feature.events;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.EventListenerFilter;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.query.QueryEventFilter;
import com.hazelcast.query.impl.CachedQueryEntry;
import com.hazelcast.spi.impl.eventservice.EventRegistration;
import com.hazelcast.spi.impl.eventservice.impl.Registration;
import org.jspecify.annotations.Nullable;

/**
 * Decides who hears a removal whose old value nobody has read.
 *
 * <p>Hazelcast would test a listener's predicate on null, so a listener that has heard of the entry would never hear that it is gone. Here a
 * predicate that asks for the value counts as met. A listener's key, and a predicate that decides by the key alone, still apply. Thread-safe.
 */
final class RemovalAudience {

    private final MapContainer map;
    private final Data key;

    RemovalAudience(MapContainer map, Data key) {
        this.map = map;
        this.key = key;
    }

    /** Returns the listener without its filter if that needs the old value, and otherwise as it is. */
    EventRegistration admit(EventRegistration listener) {
        if (listener instanceof Registration registered
                && listener.getFilter() instanceof EventListenerFilter filter
                && filter.eval(EntryEventType.REMOVED.getType())
                && filter.getEventFilter() instanceof QueryEventFilter query
                && asksForTheValue(query)) {
            return new Registration(
                    registered.getId(),
                    registered.getServiceName(),
                    map.getName(),
                    new EventListenerFilter(),
                    registered.getSubscriber(),
                    registered.getListener(),
                    registered.isLocalOnly());
        }
        return listener;
    }

    private boolean asksForTheValue(QueryEventFilter query) {
        EntryWithoutValue entry = new EntryWithoutValue();
        try {
            query.eval(entry);
        } catch (RuntimeException failed) {
            // A predicate may fail on the null. If it has failed earlier, Hazelcast tries it again and logs that.
        }
        return entry.asked;
    }

    private final class EntryWithoutValue extends CachedQueryEntry<Object, Object> {

        private boolean asked;

        EntryWithoutValue() {
            super(map.getMapServiceContext().getNodeEngine().getSerializationService(), map.getExtractors());
            init(RemovalAudience.this.key, null);
        }

        @Override
        public @Nullable Object getValue() {
            asked = true;
            return null;
        }

        @Override
        protected @Nullable Object getTargetObject(boolean ofKey) {
            return ofKey ? super.getTargetObject(true) : getValue();
        }
    }
}
