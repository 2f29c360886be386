package io.throughline.torture.clients;

import com.hazelcast.client.impl.spi.ClientProxy;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.nearcache.NearCache;
import com.hazelcast.internal.nearcache.impl.invalidation.RepairingHandler;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.proxy.NearCachedMapProxyImpl;
import io.throughline.torture.history.MapName;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Makes the Near Caches of a client or member lose the invalidations that arrive in the first 15 s of every 30 s. Hazelcast still counts
 * them as received, so its own repair finds no gap and only the time to live ends such a copy. A client's own writes drop its copies by
 * another way, which stays as it is.
 */
public final class InvalidationLoss {

    private static final long PHASE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private InvalidationLoss() {}

    /** @param hazelcast has a Near Cache for each of {@link MapName#nearCached} */
    public static void inject(HazelcastInstance hazelcast, RunClock clock) {
        try {
            for (MapName map : MapName.nearCached()) {
                RepairingHandler receiver = receiver(hazelcast.getMap(map.text()));
                Field copies = field(RepairingHandler.class, "nearCache");
                copies.set(receiver, lossy(copies.get(receiver), clock));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Hazelcast receives invalidations in another way", e);
        }
    }

    private static RepairingHandler receiver(IMap<Object, Object> map) throws ReflectiveOperationException {
        if (map instanceof ClientProxy client) {
            return Objects.requireNonNull(
                    client.getContext()
                            .getRepairingTask(map.getServiceName())
                            .getHandlers()
                            .get(map.getName()),
                    "the client has no Near Cache for " + map.getName());
        }
        return (RepairingHandler)
                field(NearCachedMapProxyImpl.class, "repairingHandler").get(map);
    }

    /** The receiver calls only {@code invalidate} and {@code clear}, which return nothing. */
    private static Object lossy(Object copies, RunClock clock) {
        InvocationHandler calls = (proxy, method, arguments) ->
                clock.now() / PHASE_NANOS % 2 == 0 ? null : method.invoke(copies, arguments);
        return Proxy.newProxyInstance(NearCache.class.getClassLoader(), new Class<?>[] {NearCache.class}, calls);
    }

    private static Field field(Class<?> declaring, String name) throws NoSuchFieldException {
        Field field = declaring.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
