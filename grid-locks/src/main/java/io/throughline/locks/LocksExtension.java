package io.throughline.locks;

import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.config.InvalidConfigurationException;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.internal.session.ProxySessionManager;
import com.hazelcast.cp.internal.session.StubProxySessionManager;
import com.hazelcast.instance.BuildInfoProvider;
import io.throughline.mapstore.hazelcast.locks.StoredSubsystem;
import io.throughline.tls.client.TlsExtension;

/**
 * Replaces a client's CP subsystem. Hazelcast takes only the first extension that it finds. So this one includes our TLS, and has a jar of
 * its own, which displaces nothing unless an application asks for it. Thread-safe.
 */
public final class LocksExtension extends TlsExtension {

    private volatile Runnable onShutdown = () -> {};

    /** Clients before 5.5 have locks of their own, which a grid does not serve, and no place to replace them. */
    @Override
    public void beforeStart(HazelcastClientInstanceImpl instance) {
        try {
            var unused = Class.forName("com.hazelcast.client.config.ClusterRoutingConfig");
        } catch (ClassNotFoundException older) {
            throw new InvalidConfigurationException(
                    "The jar grid-locks needs Hazelcast 5.5.0 or newer, and this client has "
                            + BuildInfoProvider.getBuildInfo().getVersion()
                            + ". Name a newer com.hazelcast:hazelcast in your build, or remove that jar.");
        }
        super.beforeStart(instance);
    }

    @Override
    public CPSubsystem createCPSubsystem(HazelcastClientInstanceImpl instance) {
        if (BuildInfoProvider.getBuildInfo().isEnterprise()) {
            throw new InvalidConfigurationException("The jar grid-locks would switch off the features of Hazelcast's"
                    + " Enterprise client, such as TLS. Remove that jar, or use the client of the community edition.");
        }
        StoredSubsystem subsystem = new StoredSubsystem(instance);
        onShutdown = subsystem::close;
        return subsystem.inPlaceOf(super.createCPSubsystem(instance));
    }

    /** This is the only hook of a shutdown that runs while the client can still send. */
    @Override
    public ProxySessionManager createProxySessionManager(HazelcastClientInstanceImpl instance) {
        return ShutdownHook.of(() -> onShutdown.run());
    }

    /** The JVM loads this class only when it is used, so an older client gets as far as {@link #beforeStart}. */
    private static final class ShutdownHook {

        private ShutdownHook() {}

        static ProxySessionManager of(Runnable hook) {
            return new StubProxySessionManager() {
                @Override
                public void shutdownAndAwait() {
                    hook.run();
                }
            };
        }
    }
}
