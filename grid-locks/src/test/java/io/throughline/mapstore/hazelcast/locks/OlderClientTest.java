package io.throughline.mapstore.hazelcast.locks;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.locks.LocksExtension;
import io.throughline.tls.client.TlsExtension;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class OlderClientTest {

    @Test
    void a_client_of_5_3_is_told_which_version_it_needs() throws Exception {
        URL[] path = {
            Path.of("target/other-hazelcast/hazelcast-5.3.8.jar").toUri().toURL(),
            placeOf(LocksExtension.class),
            placeOf(TlsExtension.class),
            placeOf(StoredSubsystem.class),
            placeOf(LoggerFactory.class)
        };
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader older = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(older);
            // Its address has no listener, and the client must fail before it tries that.
            Class<?> type = older.loadClass("com.hazelcast.client.config.ClientConfig");
            Object config = type.getConstructor().newInstance();
            Object network = type.getMethod("getNetworkConfig").invoke(config);
            network.getClass().getMethod("addAddress", String[].class).invoke(network, (Object)
                    new String[] {"127.0.0.1:" + PortClaims.untilExit(1).get(0)});

            assertThatThrownBy(() -> older.loadClass("com.hazelcast.client.HazelcastClient")
                            .getMethod("newHazelcastClient", type)
                            .invoke(null, config))
                    .cause()
                    .hasMessageContaining("needs Hazelcast 5.5.0 or newer, and this client has 5.3.8");
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static URL placeOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
