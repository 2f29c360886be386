package io.throughline.mapstore.feature.events;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.EntryEventType;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.event.EntryEventData;
import com.hazelcast.map.impl.event.MapEventPublisherImpl;
import com.hazelcast.spi.impl.eventservice.EventRegistration;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.shared.EndingValue;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.internal.RowChange;
import io.throughline.mapstore.internal.RowChange.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The events of one notice.
 *
 * <p><b>Invariant.</b> When the writes of a key have ended, its last event matches its row.
 *
 * <p><b>Why it holds.</b> The owner's own writes publish in their turn, and each direct write is followed by a notice. A notice may come
 * late, so it reads the rows in its turn. If its last event of a key differs from the row, that key is {@linkplain MapNotices#doubt in
 * doubt} until a later notice ends with the row's value.
 *
 * <p>A client's value reaches listeners only where that client could have put it into the row as it is. A user's table may change a value or
 * grant only some columns, and an interceptor must see every value. There, each key gets one event with its row.
 *
 * <p>For one thread at a time.
 */
final class Announcement {

    /** @param value null for a removal, and if the event is to show the row */
    private record Event(
            long id,
            Kind kind,
            boolean showsRow,
            @Nullable Data value,
            @Nullable Data oldValue) {}

    /** A query cache could not tell a late event from a current one. The eviction before the notice has it corrected. */
    private static class ListenersOnly extends MapEventPublisherImpl {

        ListenersOnly(MapServiceContext context) {
            super(context);
        }

        @Override
        protected void postPublishEvent(Collection<EntryEventData> withValues, Collection<EntryEventData> without) {}
    }

    private static final class RemovalPublisher extends ListenersOnly {

        private final RemovalAudience audience;

        RemovalPublisher(MapContainer map, Data key) {
            super(map.getMapServiceContext());
            this.audience = new RemovalAudience(map, key);
        }

        @Override
        protected Collection<EventRegistration> getRegistrations(String mapName) {
            return super.getRegistrations(mapName).stream().map(audience::admit).toList();
        }
    }

    private final MapContainer map;
    private final MapServiceContext context;
    private final int partition;
    private final Map<Data, List<Event>> events = new LinkedHashMap<>();

    /** It lacks the keys that could not be read, and has null for those without an entry. */
    private final Map<Data, @Nullable Data> rows = new HashMap<>();

    Announcement(MapContainer map, int partition) {
        this.map = map;
        this.context = map.getMapServiceContext();
        this.partition = partition;
    }

    /** Waits for the shard. */
    void read(MapNotices notices, List<RowChange> changes) {
        StoreArguments arguments = StoreArguments.of(map);
        boolean trusted = !arguments.store().readsBack()
                && map.getInterceptorRegistry().getInterceptors().isEmpty();
        Map<Object, Data> keys = new HashMap<>();
        for (RowChange change : changes) {
            Data key = (Data) change.key();
            if (context.getNodeEngine().getPartitionService().getPartitionId(key) != partition) {
                throw new IllegalArgumentException("a notice for partition " + partition + " has another's key");
            }
            Object stored = arguments.key(key);
            if (!notices.hasPublished(change.id()) && notices.isKey(stored, partition)) {
                keys.put(stored, key);
                Data value = trusted ? data(notices.valueOf(stored, partition, change.value())) : null;
                Data old = trusted ? data(notices.valueOf(stored, partition, change.oldValue())) : null;
                boolean removes = change.kind() == Kind.REMOVED;
                boolean showsRow = !trusted || change.kind() == Kind.UNKNOWN || (value == null && !removes);
                events.computeIfAbsent(key, first -> new ArrayList<>())
                        .add(new Event(change.id(), change.kind(), showsRow, removes ? null : value, old));
            }
        }
        try {
            readRows(arguments, keys);
        } catch (HazelcastException unread) {
            // The keys stay in doubt. A damaged row must not keep the events of others from the listeners.
            rows.clear();
        }
    }

    private void readRows(StoreArguments arguments, Map<Object, Data> keys) {
        Set<Object> unknown = keys.keySet().stream()
                .filter(key -> Objects.requireNonNull(events.get(keys.get(key))).stream()
                        .anyMatch(event -> event.kind() == Kind.UNKNOWN))
                .collect(Collectors.toSet());
        arguments.store().awaitOpenWrites(unknown);
        arguments.store().read(keys.keySet()).forEach((key, row) -> {
            Object loaded = row.loaded();
            rows.put(
                    keys.get(key),
                    loaded == null ? null : data(EndingValue.of(loaded).value()));
        });
    }

    private @Nullable Data data(@Nullable Object value) {
        return value == null ? null : context.toData(Serialization.forHazelcast(value));
    }

    /** Runs on the partition thread. */
    void publish(MapNotices notices, Address caller) {
        ListenersOnly publisher = new ListenersOnly(context);
        events.forEach((key, ofKey) -> {
            Data row = rows.get(key);
            boolean isRead = rows.containsKey(key);
            Kind owed = null;
            boolean showsRowLast = false;
            for (Event event : ofKey) {
                notices.notePublished(event.id());
                if (event.showsRow() && (!isRead || showsRowLast)) {
                    owed = isRead || owed != null ? owed : event.kind();
                    continue;
                }
                Data value = event.showsRow() ? row : event.value();
                Data old = event.showsRow() || value == null ? null : event.oldValue();
                ListenersOnly chosen = value == null ? new RemovalPublisher(map, key) : publisher;
                chosen.publishEvent(caller, map.getName(), typeOf(event.kind(), value), key, old, value);
                showsRowLast = event.showsRow();
                boolean matches = isRead && Objects.equals(value, row);
                owed = matches ? null : (value == null ? Kind.ADDED : Kind.UPDATED);
            }
            if (owed == null) {
                notices.settle(key);
            } else {
                notices.doubt(key, partition, owed, ofKey.get(0).id());
            }
        });
    }

    private static EntryEventType typeOf(Kind kind, @Nullable Data value) {
        if (value == null) {
            return EntryEventType.REMOVED;
        }
        // An entry that follows a removal is new.
        return kind == Kind.ADDED || kind == Kind.REMOVED ? EntryEventType.ADDED : EntryEventType.UPDATED;
    }
}
