package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.partition.impl.MigrationManagerImpl;
import com.hazelcast.partition.MigrationListener;
import com.hazelcast.partition.MigrationState;
import com.hazelcast.partition.ReplicaMigrationEvent;
import java.lang.reflect.Method;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the master announce each migration as soon as it has finished. Hazelcast waits until it has ten (5.7.0, {@code
 * MigrationManagerImpl}), and a partition's owner refuses every operation until the announcement arrives. Thread-safe.
 */
public final class PromptMigrations implements MigrationListener {

    private static final Logger log = LoggerFactory.getLogger(PromptMigrations.class);

    private final Node node;
    private volatile boolean warned;

    public PromptMigrations(Node node) {
        this.node = node;
    }

    /** @throws ReflectiveOperationException if this Hazelcast has other methods */
    public static Method link() throws ReflectiveOperationException {
        Method publish = MigrationManagerImpl.class.getDeclaredMethod("publishCompletedMigrations");
        publish.setAccessible(true);
        return publish;
    }

    @Override
    public void replicaMigrationCompleted(ReplicaMigrationEvent event) {
        var migrations = node.partitionService.getMigrationManager();
        if (migrations.getCompletedMigrationsCopy().isEmpty()) {
            return;
        }
        try {
            link().invoke(migrations); // It has an effect only on the master.
        } catch (ReflectiveOperationException e) {
            if (!warned && node.isRunning()) {
                warned = true;
                log.warn("members hear of migrations ten at a time, so migrating partitions stand still for longer", e);
            }
        }
    }

    @Override
    public void replicaMigrationFailed(ReplicaMigrationEvent event) {}

    @Override
    public void migrationStarted(MigrationState state) {}

    @Override
    public void migrationFinished(MigrationState state) {}
}
