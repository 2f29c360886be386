package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.map.impl.EventListenerFilter;
import com.hazelcast.map.impl.MapPartitionLostEventFilter;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.eventservice.EventFilter;
import com.hazelcast.spi.impl.eventservice.EventRegistration;

/** Looks at the listeners that this member's events of a map would reach. Any thread may ask. */
public final class MapListeners {

    private static final int WRITES =
            EntryEventType.ADDED.getType() | EntryEventType.UPDATED.getType() | EntryEventType.REMOVED.getType();

    private MapListeners() {}

    /** Tells whether a listener or a query cache hears added, updated or removed entries. Near Caches listen too, but not to these. */
    public static boolean hearWrites(NodeEngine engine, String map) {
        for (EventRegistration listener : engine.getEventService().getRegistrations(MapService.SERVICE_NAME, map)) {
            EventFilter filter = listener.getFilter();
            if (filter instanceof EventListenerFilter
                    ? filter.eval(WRITES)
                    : !(filter instanceof MapPartitionLostEventFilter)) {
                return true;
            }
        }
        return false;
    }
}
