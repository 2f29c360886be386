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
 * Ties a grid to its member's life. {@link Throughline#join} adds it by itself; a stock member names it under {@code
 * listeners:} in hazelcast.yaml, and sets the system property {@value #CONFIG_PROPERTY}: then everything is checked
 * when the member starts, and it refuses to start where the map store alone could only refuse the first operation.
 */
public final class ThroughlineListener implements LifecycleListener, HazelcastInstanceAware {

    /** Where throughline.yaml is: the map store's property, and the system property of the same name. */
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
            case STARTED -> Throughline.of(instance).ifPresent(Throughline::warnOfClock);
            case SHUTTING_DOWN, CLIENT_CONNECTED, CLIENT_DISCONNECTED, CLIENT_CHANGED_CLUSTER -> {}
        }
    }

    /** Hazelcast sends no SHUTDOWN after a failed start. */
    private static void start(HazelcastInstance instance) {
        try {
            openOnce(instance, System.getProperty(CONFIG_PROPERTY));
        } catch (StartRefusedException refusal) {
            close(instance);
            throw refusal;
        }
    }

    /** The grid of this member; opened and checked by whoever needs it first. */
    static Throughline openOnce(HazelcastInstance instance, @Nullable String configFile) {
        try {
            Throughline grid = (Throughline) instance.getUserContext()
                    .computeIfAbsent(Throughline.USER_CONTEXT_KEY, key -> open(instance, configFile));
            grid.attachOnce(instance);
            return grid;
        } catch (LinkageError e) {
            HazelcastBuild.check(e);
            throw e;
        }
    }

    private static Throughline open(HazelcastInstance instance, @Nullable String configFile) {
        if (configFile == null) {
            throw new StartRefusedException("the Throughline map store needs to know its configuration: set the map"
                    + " store's property or the system property " + CONFIG_PROPERTY
                    + " to the path of throughline.yaml");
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
        closeAtShutdownOf(instance);
        return grid;
    }

    private static void closeAtShutdownOf(HazelcastInstance instance) {
        ThroughlineListener listener = new ThroughlineListener();
        listener.setHazelcastInstance(instance);
        instance.getLifecycleService().addLifecycleListener(listener);
    }

    private static void close(HazelcastInstance instance) {
        if (instance.getUserContext().remove(Throughline.USER_CONTEXT_KEY) instanceof Throughline grid) {
            grid.close();
        }
    }
}
