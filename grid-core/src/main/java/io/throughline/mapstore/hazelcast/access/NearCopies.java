package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.map.impl.nearcache.NearCachedClientMapProxy;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.nearcache.NearCache;
import com.hazelcast.internal.nearcache.NearCacheManager;
import com.hazelcast.internal.nearcache.NearCacheRecord;
import com.hazelcast.internal.nearcache.impl.DefaultNearCache;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.proxy.NearCachedMapProxyImpl;
import com.hazelcast.spi.impl.SerializationServiceSupport;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.internal.NearCacheRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The Near Cache of one map, for the resilient map, which shares it with the application's {@code IMap}. That proxy's own {@code
 * getAsync} would not do, because it cannot tell a hit before a timeout has been set up for it. Thread-safe.
 *
 * <p><b>Invariant.</b> An answer becomes a copy only if the key was not invalidated since its get was sent. A get reserves the key first,
 * and an invalidation removes the reservation. The copy's time to live also counts from the reservation.
 */
public final class NearCopies {

    /** @param value deserialized, or null if the key is absent */
    public record Copy(@Nullable Object value) {}

    /** The place for a copy. It never expires, so it must be ended. */
    @FunctionalInterface
    interface Reservation {
        Reservation NONE = (answered, value) -> {};

        void end(boolean answered, @Nullable Object value);
    }

    private final NearCacheManager nearCaches;
    private final String map;
    private final SerializationService serialization;
    private final CacheReader owners;

    private NearCopies(HazelcastInstance hazelcast, String map, NearCacheManager nearCaches) {
        this.nearCaches = nearCaches;
        this.map = map;
        this.serialization = ((SerializationServiceSupport) hazelcast).getSerializationService();
        this.owners = CacheReader.ofSerialized(hazelcast, map);
    }

    /**
     * Returns null unless the application has opted in. A client does that with a label, because the resilient map otherwise
     * skips any Near Cache.
     *
     * @param overlay for how long the caller reads a key from its shard after it has written it there
     * @throws GridConfigException if the Near Cache's settings are not supported
     */
    public static @Nullable NearCopies of(HazelcastInstance hazelcast, IMap<Object, Object> map, Duration overlay) {
        String name = map.getName();
        if (hazelcast instanceof HazelcastClientProxy client
                && map instanceof NearCachedClientMapProxy
                && NearCacheRules.isDeclared(client.getClientConfig().getLabels(), name)) {
            check(name, client.getClientConfig().getNearCacheConfig(name), overlay);
            return new NearCopies(
                    hazelcast,
                    name,
                    client.client.getProxyManager().getContext().getNearCacheManager(MapService.SERVICE_NAME));
        }
        if (map instanceof NearCachedMapProxyImpl<Object, Object> proxy) {
            NearCacheConfig settings = hazelcast.getConfig().findMapConfig(name).getNearCacheConfig();
            if (!NearCacheRules.faults(settings).isEmpty()) {
                return null; // Only a plain map can have these settings, and they are meant for the application's IMap.
            }
            check(name, settings, overlay);
            return new NearCopies(
                    hazelcast, name, proxy.getService().getMapServiceContext().getMapNearCacheManager());
        }
        return null;
    }

    private static void check(String map, NearCacheConfig settings, Duration overlay) {
        List<String> faults = new ArrayList<>(NearCacheRules.faults(settings));
        if (faults.isEmpty() && settings.getTimeToLiveSeconds() > overlay.toSeconds()) {
            faults.add("time-to-live-seconds is " + settings.getTimeToLiveSeconds()
                    + " and should be at most fallback.overlay, which is " + overlay.toSeconds()
                    + " s: an old entry could outlast this client's direct write");
        }
        if (!faults.isEmpty()) {
            throw new GridConfigException(
                    "the resilient map cannot use the Near Cache of " + map + ": " + String.join("; ", faults));
        }
    }

    /** Destroying a map removes its Near Cache, and the next {@code getMap} makes another. */
    private @Nullable NearCache<Object, Object> current() {
        return nearCaches.getNearCache(map);
    }

    /**
     * Returns null on a miss. It deserializes the value and may wait for a Compact schema, so call it on the application's thread.
     *
     * @param fits null, or a check of the value against its bytes. A copy that fails it is a miss
     */
    public @Nullable Copy find(Object key, @Nullable BiPredicate<byte[], Object> fits) {
        NearCache<Object, Object> copies = current();
        Object value;
        try {
            value = copies == null ? null : copies.get(serialization.toData(key));
            if (fits != null && copies != null && value != null && value != NearCache.CACHED_AS_NULL) {
                NearCacheRecord<?> record = ((DefaultNearCache<Object, Object>) copies)
                        .getNearCacheRecordStore()
                        .getRecord(serialization.toData(key));
                if (record == null || !(record.getValue() instanceof Data bytes)) {
                    return null;
                }
                // The record may have been replaced since the first look.
                value = serialization.toObject(bytes);
                return fits.test(bytes.toByteArray(), value) ? new Copy(value) : null;
            }
        } catch (RuntimeException unreadable) {
            return null; // The ordinary read meets the same value, and reports the failure.
        }
        return value == null ? null : new Copy(value == NearCache.CACHED_AS_NULL ? null : value);
    }

    /** Asks the key's owner as {@link CacheReader#ofSerialized} does, and keeps a copy of the answer. */
    public CompletableFuture<Object> load(Object key) {
        Data data = serialization.toData(key);
        Reservation copy = reserve(data);
        try {
            return owners.get(data)
                    .whenCompleteAsync((value, failure) -> copy.end(failure == null, value), Runnable::run);
        } catch (RuntimeException notSent) {
            copy.end(false, null);
            throw notSent;
        }
    }

    /** Must be called before the key's read is sent. */
    Reservation reserve(Data key) {
        NearCache<Object, Object> copies = current();
        if (copies == null) {
            return Reservation.NONE;
        }
        long reservation = copies.tryReserveForUpdate(key, key, NearCache.UpdateSemantic.READ_UPDATE);
        if (reservation == NearCacheRecord.NOT_RESERVED) {
            return Reservation.NONE;
        }
        return (answered, value) -> {
            if (answered) {
                copies.tryPublishReserved(
                        key, value == null ? null : Serialization.forHazelcast(value), reservation, false);
            } else {
                copies.invalidate(key);
            }
        };
    }

    public void drop(Object key) {
        NearCache<Object, Object> copies = current();
        if (copies != null) {
            copies.invalidate(serialization.toData(key));
        }
    }
}
