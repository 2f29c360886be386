package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.util.scheduler.CoalescingDelayedTrigger;
import io.throughline.mapstore.hazelcast.hook.NodeHooks;
import io.throughline.mapstore.hazelcast.shared.PartitionOwners;
import java.util.concurrent.TimeUnit;

/**
 * Makes the master promote a lost member's backups without a pause. Hazelcast (5.7.0) promotes nobody while migrations are paused:
 *
 * <ul>
 *   <li>{@code MigrationManagerImpl} pauses for 3 s after a failed migration, so that failures do not repeat in a busy loop. A member that
 *       is lost during a migration causes such a failure. That one cannot repeat, because the next plan leaves the member out.
 *   <li>A member pauses briefly while it becomes the master. Its {@code MigrationThread} notices the end only after sleeping for 250 ms.
 * </ul>
 *
 * <p>As thread-safe as Hazelcast's trigger, which is called under the partition service's lock.
 */
public final class PromptPromotions extends CoalescingDelayedTrigger {

    private static final long USUAL_PAUSE_MILLIS = 3_000;
    private static final long SLEEP_MILLIS = 10;
    private static final long WATCH_MILLIS = 100;

    private final Node node;

    private PromptPromotions(Node node) {
        super(
                node.getNodeEngine().getExecutionService(),
                USUAL_PAUSE_MILLIS,
                2 * USUAL_PAUSE_MILLIS,
                node.partitionService::resumeMigration);
        this.node = node;
    }

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    public static void putInto(Node node) throws ReflectiveOperationException {
        NodeHooks.replaceMigrationPauses(node, new PromptPromotions(node), SLEEP_MILLIS);
    }

    @Override
    public void executeWithDelay() {
        super.executeWithDelay();
        watchPause();
    }

    /** A member can also be lost in the middle of the pause. */
    private void watchPause() {
        if (PartitionOwners.isPromotionDue(node)) {
            node.partitionService.resumeMigration();
        } else if (!node.partitionService.areMigrationTasksAllowed()) {
            var unused = node.getNodeEngine()
                    .getExecutionService()
                    .schedule(this::watchPause, WATCH_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}
