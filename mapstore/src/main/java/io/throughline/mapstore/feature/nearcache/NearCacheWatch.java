package io.throughline.mapstore.feature.nearcache;

import com.hazelcast.client.impl.ClientEndpoint;
import com.hazelcast.cluster.Member;
import com.hazelcast.internal.nearcache.NearCache;
import com.hazelcast.internal.nearcache.impl.invalidation.SingleNearCacheInvalidation;
import com.hazelcast.map.impl.EventListenerFilter;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.nearcache.invalidation.UuidFilter;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.eventservice.impl.EventServiceImpl;
import com.hazelcast.spi.impl.eventservice.impl.EventServiceSegment;
import com.hazelcast.spi.impl.eventservice.impl.Registration;
import io.throughline.mapstore.internal.NearCacheRules;
import io.throughline.mapstore.writer.GridMembers;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Empties, every five seconds, each Near Cache of a stored map that is not known to have a time to live. No invalidation could end all its
 * old answers: SQL can insert a row that it remembers as absent, and a member can die with the entries whose expiry it waits for.
 *
 * <p>A member sees neither the settings of a client nor those of a member without Throughline. A client's label declares them, and spares
 * its Near Cache. Only the members that a client is connected to see its labels, so each member looks after its own clients. They all go by
 * the cluster's time, so a client of many members is emptied by all of them within one second. Thread-safe.
 */
final class NearCacheWatch {

    private static final long PERIOD_MILLIS = TimeUnit.SECONDS.toMillis(NearCacheRules.TTL_SECONDS);

    private final NodeEngineImpl engine;
    private final Predicate<String> storedMaps;

    /** Has the listeners of the clients' undeclared Near Caches. Destroying a map removes them from Hazelcast, but not from here. */
    private final Map<Registration, ClientEndpoint> undeclared = new ConcurrentHashMap<>();

    /** Only {@link #checkProgress} uses this. */
    private long emptiedInPeriod;

    NearCacheWatch(NodeEngineImpl engine, Predicate<String> storedMaps) {
        this.engine = engine;
        this.storedMaps = storedMaps;
    }

    int undeclaredCount() {
        return undeclared.size();
    }

    /** Must be called every second, by one thread at a time. */
    void checkProgress() {
        findClients();
        Set<Registration> registered = registrations();
        undeclared
                .entrySet()
                .removeIf(cache -> !registered.contains(cache.getKey()) && !listens(cache.getValue(), cache.getKey()));
        long period = engine.getClusterService().getClusterTime() / PERIOD_MILLIS;
        if (period != emptiedInPeriod) {
            emptiedInPeriod = period;
            undeclared.keySet().forEach(this::empty);
            registered.stream().filter(this::isOfStockMember).forEach(this::empty);
            emptyOwn();
        }
    }

    /** Must also be called before a map is destroyed, because the Near Caches of other clients outlive that. */
    void findClients() {
        for (Registration listener : registrations()) {
            if (!undeclared.containsKey(listener)) {
                engine.getNode().getClientEngine().getEndpointManager().getEndpoints().stream()
                        .filter(client -> listener.getFilter() instanceof EventListenerFilter filter
                                && filter.getEventFilter().eval(client.getUuid()))
                        .filter(client -> !NearCacheRules.isDeclared(client.getLabels(), listener.getTopic()))
                        .forEach(client -> undeclared.put(listener, client));
            }
        }
    }

    /** Returns the listeners of the stored maps' Near Caches. Each has a filter for the UUID of its client or member. */
    private Set<Registration> registrations() {
        EventServiceSegment<?> maps =
                ((EventServiceImpl) engine.getEventService()).getSegment(MapService.SERVICE_NAME, false);
        return maps == null
                ? Set.of()
                : maps.getRegistrationIdMap().values().stream()
                        .filter(listener -> listener.getFilter() instanceof EventListenerFilter filter
                                && filter.getEventFilter() instanceof UuidFilter
                                && storedMaps.test(listener.getTopic()))
                        .collect(Collectors.toSet());
    }

    /**
     * Tells whether a client still has a listener that Hazelcast has dropped. Its endpoint keeps an action for each listener until the
     * client removes that or disconnects (5.7.0, {@code ClientEndpointImpl}), and only removing the action shows whether it is there.
     */
    private static boolean listens(ClientEndpoint client, Registration listener) {
        boolean listens = client.removeDestroyAction(listener.getId());
        if (listens) {
            client.addDestroyAction(listener.getId(), () -> true);
        }
        return listens;
    }

    private boolean isOfStockMember(Registration listener) {
        Member subscriber = engine.getClusterService().getMember(listener.getSubscriber());
        return subscriber != null && !GridMembers.namesItsGrid(subscriber);
    }

    /** The message takes none of the map's sequence numbers, because the other Near Caches would take the gap for a lost invalidation. */
    private void empty(Registration listener) {
        String map = listener.getTopic();
        engine.getEventService()
                .publishEvent(
                        MapService.SERVICE_NAME,
                        listener,
                        new SingleNearCacheInvalidation(
                                null, map, PromptInvalidator.NOBODY, PromptInvalidator.NOBODY, 1),
                        map.hashCode());
    }

    private void emptyOwn() {
        for (NearCache<?, ?> own : engine.<MapService>getService(MapService.SERVICE_NAME)
                .getMapServiceContext()
                .getMapNearCacheManager()
                .listAllNearCaches()) {
            if (storedMaps.test(own.getName()) && own.getNearCacheConfig().getTimeToLiveSeconds() == 0) {
                own.clear();
            }
        }
    }
}
