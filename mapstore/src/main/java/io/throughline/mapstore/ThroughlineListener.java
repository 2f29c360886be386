package io.throughline.mapstore;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import io.throughline.mapstore.hazelcast.ServiceFiles;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.hook.DurableSchemas;
import io.throughline.mapstore.hazelcast.transport.Transport;
import io.throughline.mapstore.settings.HazelcastBuild;
import io.throughline.mapstore.settings.HazelcastSettings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Ties a grid to its member's life. {@link Throughline#join} adds it by itself; a stock member must name it under {@code
 * listeners:} in hazelcast.yaml, and set the system property {@value #CONFIG_PROPERTY}. The listener checks and patches the member
 * before it joins a cluster.
 */
public final class ThroughlineListener implements LifecycleListener, HazelcastInstanceAware {

    /** The property that says where throughline.yaml is. */
    public static final String CONFIG_PROPERTY = "throughline.config";

    private @Nullable HazelcastInstance hazelcast;

    @Override
    public void setHazelcastInstance(HazelcastInstance instance) {
        hazelcast = instance;
    }

    @Override
    public void stateChanged(LifecycleEvent event) {
        HazelcastInstance instance = hazelcast;
        if (instance == null) {
            return;
        }
        switch (event.getState()) {
            case STARTING -> start(instance);
            case SHUTDOWN -> close(instance);
            case MERGING -> Throughline.of(instance).ifPresent(Throughline::mergeBegins);
            case MERGED -> Throughline.of(instance).ifPresent(grid -> grid.merged(instance));
            case MERGE_FAILED -> Throughline.of(instance).ifPresent(grid -> grid.endAfterMerge(instance));
            case STARTED -> Throughline.of(instance).ifPresent(grid -> grid.joined(instance));
            case SHUTTING_DOWN, CLIENT_CONNECTED, CLIENT_DISCONNECTED, CLIENT_CHANGED_CLUSTER -> {}
        }
    }

    /** {@link Throughline#join} has opened the grid already. Hazelcast sends no SHUTDOWN after a failed start. */
    private static void start(HazelcastInstance instance) {
        try {
            Throughline grid = (Throughline)
                    instance.getUserContext().computeIfAbsent(Throughline.USER_CONTEXT_KEY, key -> open(instance));
            grid.attachOnce(instance);
        } catch (StartRefusedException refusal) {
            close(instance);
            throw refusal;
        } catch (LinkageError e) {
            close(instance);
            HazelcastBuild.check(e);
            throw e;
        }
    }

    private static Throughline open(HazelcastInstance instance) {
        String configFile = System.getProperty(CONFIG_PROPERTY);
        if (configFile == null) {
            throw new StartRefusedException(
                    "the ThroughlineListener does not know where throughline.yaml is. Set the system property "
                            + CONFIG_PROPERTY + " to the path of that file");
        }
        Throughline grid = Throughline.open(Path.of(configFile));
        try {
            ServiceFiles.require(instance.getConfig());
            if (grid.config().security() != null) {
                Transport.of(MemberInternals.of(instance), grid.config().file()); // refuses a stock member
            }
            if (grid.config().hasSerializedMaps()) {
                DurableSchemas.of(MemberInternals.of(instance)); // refuses a stock member
            }
            HazelcastSettings.check(instance.getConfig(), grid.config());
        } catch (StartRefusedException e) {
            grid.close();
            throw e;
        }
        return grid;
    }

    private static void close(HazelcastInstance instance) {
        if (instance.getUserContext().remove(Throughline.USER_CONTEXT_KEY) instanceof Throughline grid) {
            grid.close();
        }
    }
}
