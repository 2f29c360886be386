package io.throughline.torture.clients;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.torture.format.ValueTexts;
import io.throughline.torture.history.MapName;
import java.util.List;

/** The application that adds the interceptor of {@link MapName#MASKED}. Thread-safe. */
public record InterceptorClient(HazelcastInstance client, ValueTexts values) implements AutoCloseable {

    /** Adds the interceptor, which changes nothing on a member that has it. Returns why that has failed, or an empty list. */
    public List<String> add() {
        try {
            client.getMap(MapName.MASKED.text()).addInterceptor(new MaskInterceptor(values));
            return List.of();
        } catch (RuntimeException e) {
            return List.of("the interceptor cannot be added: " + e);
        }
    }

    @Override
    public void close() {
        client.shutdown();
    }
}
