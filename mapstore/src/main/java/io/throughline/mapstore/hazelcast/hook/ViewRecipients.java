package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.client.impl.AbstractListenerService;
import com.hazelcast.client.impl.ClientEndpoint;
import com.hazelcast.client.impl.ClusterViewListenerService;
import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The clients that get a member's cluster view, each with the id of its request. Hazelcast 5.7.0 only puts and removes them, and goes
 * through {@link #entrySet} for each event. Thread-safe.
 */
public final class ViewRecipients extends AbstractMap<ClientEndpoint, Long> {

    private final Map<ClientEndpoint, Long> all;
    private final Predicate<ClientEndpoint> admitted;

    private ViewRecipients(Map<ClientEndpoint, Long> all, Predicate<ClientEndpoint> admitted) {
        this.all = all;
        this.admitted = admitted;
    }

    /** Has each event go only to the clients that are admitted at that moment. */
    public static void filter(ClusterViewListenerService views, Predicate<ClientEndpoint> admitted)
            throws ReflectiveOperationException {
        PrivateFields.<Map<ClientEndpoint, Long>>wrap(
                AbstractListenerService.class,
                "clientListeningEndpoints",
                views,
                all -> new ViewRecipients(all, admitted));
    }

    @Override
    public @Nullable Long put(ClientEndpoint client, Long request) {
        return all.put(client, request);
    }

    @Override
    public @Nullable Long remove(Object client) {
        return all.remove(client);
    }

    @Override
    public Set<Map.Entry<ClientEndpoint, Long>> entrySet() {
        return all.entrySet().stream()
                .filter(entry -> admitted.test(entry.getKey()))
                .collect(Collectors.toSet());
    }
}
