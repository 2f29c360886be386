package io.throughline.mapstore.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MapStoreConfig;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.servicemanager.ServiceDescriptor;
import com.hazelcast.spi.impl.servicemanager.ServiceDescriptorProvider;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.ThroughlineListener;
import io.throughline.mapstore.ThroughlineMapStoreFactory;
import org.jspecify.annotations.Nullable;

/**
 * Stops a stock member that has our map store but no {@link ThroughlineListener}, and would therefore serve without the corrections. Hazelcast
 * finds this class through META-INF/services, in every member that has our jar. It announces STARTING before it takes connections, and
 * terminates the member if a listener throws (5.7.0, {@code Node.start}). Stateless.
 */
public final class StockMemberCheck implements ServiceDescriptorProvider, ServiceDescriptor {

    @Override
    public ServiceDescriptor[] createServiceDescriptors() {
        return new ServiceDescriptor[] {this};
    }

    @Override
    public String getServiceName() {
        return "throughline:stock-member-check";
    }

    @Override
    public Object getService(NodeEngine engine) {
        engine.getHazelcastInstance().getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleState.STARTING && !hasListener(engine.getConfig())) {
                for (MapConfig map : engine.getConfig().getMapConfigs().values()) {
                    if (isOurs(map.getMapStoreConfig())) {
                        throw refusal(map.getName());
                    }
                }
            }
        });
        return this;
    }

    private static boolean hasListener(Config config) {
        return config.getListenerConfigs().stream()
                .anyMatch(listener -> listener.getImplementation() instanceof ThroughlineListener
                        || ThroughlineListener.class.getName().equals(listener.getClassName()));
    }

    private static boolean isOurs(@Nullable MapStoreConfig store) {
        return store != null
                && store.isEnabled()
                && (store.getFactoryImplementation() instanceof ThroughlineMapStoreFactory
                        || ThroughlineMapStoreFactory.class.getName().equals(store.getFactoryClassName()));
    }

    public static StartRefusedException refusal(String map) {
        return new StartRefusedException("map " + map + " has Throughline's map store, but this member has no"
                + " ThroughlineListener, so it lacks the corrections that stored maps need. Start the member with"
                + " Throughline.newHazelcastInstance. Or add " + ThroughlineListener.class.getName()
                + " to the listeners in its Hazelcast configuration, and set the system property "
                + ThroughlineListener.CONFIG_PROPERTY + " (docs/guides/embedded.md#a-stock-member)");
    }
}
