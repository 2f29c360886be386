package io.throughline.mapstore.hazelcast;

import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.partition.impl.MigrationManagerImpl;
import com.hazelcast.partition.MigrationListener;
import com.hazelcast.partition.MigrationState;
import com.hazelcast.partition.ReplicaMigrationEvent;
import java.lang.reflect.Method;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the master tell of each migration when it is done. Hazelcast (5.7.0, {@code MigrationManagerImpl}) waits until it has ten, and
 * the partition's owner refuses every operation until it is told: one at a time, a partition would stand still for ten migrations.
 * Thread-safe.
 */
final class PromptMigrations implements MigrationListener {

    private static final Logger log = LoggerFactory.getLogger(PromptMigrations.class);

    private final Node node;
    private volatile boolean warned;

    PromptMigrations(Node node) {
        this.node = node;
    }

    @Override
    public void replicaMigrationCompleted(ReplicaMigrationEvent event) {
        var migrations = node.partitionService.getMigrationManager();
        if (migrations.getCompletedMigrationsCopy().isEmpty()) {
            return;
        }
        try {
            Method publish = MigrationManagerImpl.class.getDeclaredMethod("publishCompletedMigrations");
            publish.setAccessible(true);
            publish.invoke(migrations); // does nothing but on the master
        } catch (ReflectiveOperationException e) {
            if (!warned && node.isRunning()) {
                warned = true;
                log.warn("members hear of migrations ten at a time, so partitions that move stand still for longer", e);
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
