package io.throughline.mapstore.hazelcast.lease;

import com.hazelcast.cluster.Member;
import com.hazelcast.internal.services.ServiceNamespaceAware;
import com.hazelcast.internal.services.SplitBrainProtectionAwareService;
import com.hazelcast.map.impl.operation.steps.engine.StepRunner;
import com.hazelcast.spi.exception.RetryableHazelcastException;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.MutatingOperation;
import com.hazelcast.spi.impl.operationservice.NamedOperation;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.ReadonlyOperation;
import com.hazelcast.spi.impl.operationservice.SplitBrainProtectionCheckAwareOperation;
import com.hazelcast.splitbrainprotection.SplitBrainProtection;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionOn;
import com.hazelcast.splitbrainprotection.impl.SplitBrainProtectionServiceImpl;
import io.throughline.mapstore.writer.Membership;
import org.jspecify.annotations.Nullable;

/**
 * Makes the lease a condition of every operation that the grid's split-brain protection covers, which includes queries and locks.
 *
 * <p>A split-brain function cannot do that. Hazelcast 5.7.0 asks it about once a second and keeps the answer, so a member that resumes would
 * serve the calls in its sockets first. Thread-safe.
 */
final class LeaseGate extends SplitBrainProtectionServiceImpl {

    private final NodeEngineImpl engine;
    private final SplitBrainProtectionServiceImpl hazelcasts;
    private final MemberLease lease;

    LeaseGate(NodeEngineImpl engine, MemberLease lease) {
        super(engine);
        this.engine = engine;
        this.hazelcasts = engine.getSplitBrainProtectionService();
        this.lease = lease;
    }

    /** Hazelcast also calls this before each step of an operation. That operation has arrived under the lease, and may go on. */
    @Override
    public void ensureNoSplitBrain(Operation operation) {
        // Hazelcast protects no others, such as backups, but would look up their map's protection first.
        if (!(operation instanceof ReadonlyOperation || operation instanceof MutatingOperation)) {
            return;
        }
        hazelcasts.ensureNoSplitBrain(operation);
        if (!lease.isHeld()
                && !StepRunner.isStepRunnerCurrentlyExecutingOnPartitionThread()
                && isProtected(operation)
                && !lease.await()) {
            throw new RetryableHazelcastException(
                    "The member " + engine.getThisAddress()
                            + " has no recent answer from a majority of the members, which may have replaced it. It has not run this call.");
        }
    }

    @Override
    public void ensureNoSplitBrain(@Nullable String protection, SplitBrainProtectionOn access) {
        hazelcasts.ensureNoSplitBrain(protection, access);
    }

    private boolean isProtected(Operation operation) {
        if (!(operation instanceof NamedOperation named)
                || (operation instanceof SplitBrainProtectionCheckAwareOperation aware
                        && !aware.shouldCheckSplitBrainProtection())) {
            return false;
        }
        Object service = operation instanceof ServiceNamespaceAware ofNamespace
                ? engine.getService(ofNamespace.getServiceNamespace().getServiceName())
                : operation.getService();
        return service instanceof SplitBrainProtectionAwareService structures
                && Membership.MAJORITY.equals(structures.getSplitBrainProtectionName(named.getName()));
    }

    @Override
    public SplitBrainProtection getSplitBrainProtection(String name) {
        return hazelcasts.getSplitBrainProtection(name);
    }

    @Override
    public void onHeartbeat(Member member, long timestamp) {
        hazelcasts.onHeartbeat(member, timestamp);
    }

    @Override
    public void onPingLost(Member member) {
        hazelcasts.onPingLost(member);
    }

    @Override
    public void onPingRestored(Member member) {
        hazelcasts.onPingRestored(member);
    }
}
