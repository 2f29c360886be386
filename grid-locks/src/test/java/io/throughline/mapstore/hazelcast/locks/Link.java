package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.config.LocksMap;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A caller on a real grid, whose calls of the map a test can delay, drop or answer falsely. */
final class Link implements AutoCloseable {

    interface Fault {
        @Nullable
        Object inPlaceOf(Callable<Object> call) throws Exception;
    }

    final Map<String, Fault> faults = new ConcurrentHashMap<>();
    final StoredSubsystem objects;

    Link(HazelcastInstance instance, Duration patience) {
        Object map = disturbed(IMap.class, instance.getMap(LocksMap.NAME));
        faults.put("getMap", call -> map);
        objects = new StoredSubsystem(disturbed(HazelcastInstance.class, instance), patience);
    }

    @SuppressWarnings("DoNotCallSuggester")
    static Object lose() {
        throw new HazelcastException("The connection was lost.");
    }

    void once(String method, Fault fault) {
        faults.put(method, call -> {
            faults.remove(method);
            return fault.inPlaceOf(call);
        });
    }

    private <T> T disturbed(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> faults.getOrDefault(method.getName(), Callable::call)
                        .inPlaceOf(() -> method.invoke(target, arguments))));
    }

    @Override
    public void close() {
        objects.close();
    }
}
