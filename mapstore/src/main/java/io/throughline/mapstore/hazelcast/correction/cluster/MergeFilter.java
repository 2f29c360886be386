package io.throughline.mapstore.hazelcast.correction.cluster;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.cluster.impl.SplitBrainJoinMessage;
import com.hazelcast.internal.cluster.impl.TcpIpJoiner;
import com.hazelcast.internal.cluster.impl.operations.SplitBrainMergeValidationOp;
import io.throughline.mapstore.hazelcast.hook.NodeHooks;
import io.throughline.mapstore.writer.GridMembers;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member from merging with another grid that has the same cluster name. Hazelcast merges with any cluster of that name, and for
 * hours it asks at every address where a member has been. Another grid that takes over such a port would be merged into this one.
 *
 * <p>The joiner has no hook for a check. But before each search it iterates over a map of addresses to skip (5.7, {@code
 * TcpIpJoiner.getFilteredPossibleAddresses}), and this class replaces that map. Whenever it is iterated, it first asks who is at each
 * address, and adds the addresses of those that are not known to write to this grid's shards.
 */
public final class MergeFilter extends ConcurrentHashMap<Address, Boolean> {

    private static final long serialVersionUID = 1;

    private static final long CONNECTS_WITHIN_MILLIS = 2_000;
    private static final long ANSWERS_WITHIN_SECONDS = 10;

    private static final Logger log = LoggerFactory.getLogger(MergeFilter.class);

    private final transient Node node;
    private final transient TcpIpJoiner joiner;
    private final transient GridMembers members;
    private final transient Set<Address> passedOver = new HashSet<>();
    /** Those that the log has named. */
    private final transient Set<UUID> named = new HashSet<>();

    private transient boolean asking;

    private MergeFilter(Node node, TcpIpJoiner joiner, GridMembers members) {
        this.node = node;
        this.joiner = joiner;
        this.members = members;
    }

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    public static void putInto(Node node, TcpIpJoiner joiner, GridMembers members) throws ReflectiveOperationException {
        NodeHooks.replaceSkippedAddresses(joiner, new MergeFilter(node, joiner, members));
    }

    /** Also called by whoever prints this map, and before the member has joined: then nobody is asked. */
    @Override
    public Set<Map.Entry<Address, Boolean>> entrySet() {
        if (node.getClusterService().isJoined()) {
            askAround();
        }
        return super.entrySet();
    }

    private synchronized void askAround() {
        if (asking) {
            return;
        }
        asking = true;
        try {
            passedOver.forEach(this::remove);
            passedOver.clear();
            for (Address address : joiner.getFilteredPossibleAddresses()) {
                if (!isOfThisGrid(address) && putIfAbsent(address, true) == null) {
                    passedOver.add(address);
                }
            }
        } finally {
            asking = false;
        }
    }

    private boolean isOfThisGrid(Address address) {
        Optional<UUID> oldest = ask(address);
        Optional<Boolean> writes = oldest.flatMap(members::writes);
        if (writes.isPresent() && !writes.get() && named.add(oldest.get())) {
            log.error(
                    "not merging with the cluster of member {}: it has this one's name, but writes to none of its shards, so it is"
                            + " another grid's, or without Throughline. Give each grid a cluster-name of its own",
                    GridMembers.text(address));
        }
        return writes.orElse(false);
    }

    /** The UUID of the oldest member of another cluster of this name, if it is the one at this address. */
    private Optional<UUID> ask(Address address) {
        try {
            if (!connected(address)) {
                return Optional.empty();
            }
            Object answer = node.getNodeEngine()
                    .getOperationService()
                    .createInvocationBuilder(
                            ClusterServiceImpl.SERVICE_NAME,
                            new SplitBrainMergeValidationOp(node.createSplitBrainJoinMessage()),
                            address)
                    .setTryCount(1)
                    .invoke()
                    .get(ANSWERS_WITHIN_SECONDS, TimeUnit.SECONDS);
            return answer instanceof SplitBrainJoinMessage oldest ? Optional.of(oldest.getUuid()) : Optional.empty();
        } catch (ExecutionException | TimeoutException | HazelcastException e) {
            log.debug("asking {} who it is: {}", address, e.toString());
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private boolean connected(Address address) throws InterruptedException {
        var connections = node.getServer().getConnectionManager(EndpointQualifier.MEMBER);
        if (connections.getOrConnect(address, true) == null) {
            connections.blockOnConnect(address, CONNECTS_WITHIN_MILLIS, 0);
        }
        return connections.get(address) != null;
    }
}
