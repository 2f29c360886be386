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
        return new StubProxySessionManager() {
            @Override
            public void shutdownAndAwait() {
                onShutdown.run();
            }
        };
    }
}
