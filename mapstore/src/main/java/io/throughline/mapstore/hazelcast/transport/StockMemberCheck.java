package io.throughline.mapstore.hazelcast.transport;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.servicemanager.ServiceDescriptor;
import com.hazelcast.spi.impl.servicemanager.ServiceDescriptorProvider;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.ThroughlineListener;
import io.throughline.mapstore.ThroughlineMapStoreFactory;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Stops a stock member without {@link ThroughlineListener} before it takes connections, if its maps belong to a secure grid. Hazelcast
 * finds this class through META-INF/services, in every member that has our jar. Stateless.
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
        HazelcastInstance member = engine.getHazelcastInstance();
        member.getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleState.STARTING && !hasListener(engine.getConfig())) {
                gridFiles(engine.getConfig())
                        .filter(StockMemberCheck::isSecure)
                        .forEach(file -> Transport.of(MemberInternals.of(member), file));
            }
        });
        return this;
    }

    /** The listener checks its own file, which need not be the one that the maps name. */
    private static boolean hasListener(Config config) {
        return config.getListenerConfigs().stream()
                .anyMatch(listener -> listener.getImplementation() instanceof ThroughlineListener
                        || ThroughlineListener.class.getName().equals(listener.getClassName()));
    }

    private static Stream<Path> gridFiles(Config config) {
        String key = ThroughlineListener.CONFIG_PROPERTY;
        return config.getMapConfigs().values().stream()
                .map(MapConfig::getMapStoreConfig)
                .filter(store -> store != null && store.isEnabled())
                .filter(store -> store.getFactoryImplementation() instanceof ThroughlineMapStoreFactory
                        || ThroughlineMapStoreFactory.class.getName().equals(store.getFactoryClassName()))
                .map(store -> store.getProperties().getProperty(key, System.getProperty(key)))
                .filter(Objects::nonNull)
                .distinct()
                .map(Path::of);
    }

    private static boolean isSecure(Path file) {
        try {
            return GridConfigReader.readSecurity(file) != null;
        } catch (GridConfigException unusable) {
            return false; // Such a member opens no map, and tells the first caller why.
        }
    }
}
