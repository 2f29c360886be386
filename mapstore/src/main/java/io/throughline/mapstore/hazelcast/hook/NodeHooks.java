package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.cluster.Address;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.cluster.fd.ClusterFailureDetector;
import com.hazelcast.internal.cluster.impl.AbstractJoiner;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.partition.impl.MigrationManagerImpl;
import com.hazelcast.internal.partition.operation.MigrationRequestOperation;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.tcp.TcpServerConnection;
import com.hazelcast.internal.services.ManagedService;
import com.hazelcast.internal.util.executor.ManagedExecutorService;
import com.hazelcast.internal.util.scheduler.CoalescingDelayedTrigger;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import com.hazelcast.spi.impl.servicemanager.ServiceInfo;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The hooks into a member's joins, connections and thread pools. Each of them has one user. Stateless. */
public final class NodeHooks {

    private static final String CHANNEL = "channel";

    private NodeHooks() {}

    public static void replaceExtension(Node node, NodeExtension extension) throws ReflectiveOperationException {
        PrivateFields.set(Node.class, "nodeExtension", node, extension);
    }

    /** Puts a subclass in the place of one of Hazelcast's services, which nothing may have used yet. Registering it would log a warning. */
    @SuppressWarnings("unchecked") // Reflection loses the map's types.
    public static void replaceService(NodeEngineImpl engine, String name, ManagedService replacement)
            throws ReflectiveOperationException {
        Object registry = engine.getServiceManager();
        replacement.init(engine, new Properties());
        ((Map<String, ServiceInfo>) PrivateFields.get(registry.getClass(), "services", registry))
                .put(name, new ServiceInfo(name, replacement));
    }

    public static void wrapFailureDetector(Node node, UnaryOperator<ClusterFailureDetector> wrapper)
            throws ReflectiveOperationException {
        Object heartbeats = node.getClusterService().getClusterHeartbeatManager();
        String field = "heartbeatFailureDetector";
        Object detector = PrivateFields.get(heartbeats.getClass(), field, heartbeats);
        PrivateFields.set(heartbeats.getClass(), field, heartbeats, wrapper.apply((ClusterFailureDetector) detector));
    }

    public static void setMasterIfAbsent(ClusterServiceImpl cluster, Address master)
            throws ReflectiveOperationException {
        PrivateFields.handle(ClusterServiceImpl.class, "masterAddress", Address.class)
                .compareAndSet(cluster, (Address) null, master);
    }

    /**
     * @param resumption ends the pause after a failed migration
     * @param sleepMillis how often the migration thread looks whether a pause has ended
     */
    public static void replaceMigrationPauses(Node node, CoalescingDelayedTrigger resumption, long sleepMillis)
            throws ReflectiveOperationException {
        Object migrations = node.partitionService.getMigrationManager();
        Object thread = PrivateFields.get(MigrationManagerImpl.class, "migrationThread", migrations);
        PrivateFields.set(thread.getClass(), "sleepTime", thread, sleepMillis);
        PrivateFields.set(MigrationManagerImpl.class, "delayedResumeMigrationTrigger", migrations, resumption);
    }

    /** Returns what makes a migration send its whole partition in one message. */
    public static Consumer<MigrationRequestOperation> linkWholeMigrations() throws ReflectiveOperationException {
        var inFragments =
                PrivateFields.handle(MigrationRequestOperation.class, "fragmentedMigrationEnabled", boolean.class);
        return request -> inFragments.set(request, false);
    }

    /** Replaces the addresses that the joiner skips when it searches for other clusters. */
    public static void replaceSkippedAddresses(AbstractJoiner joiner, ConcurrentMap<Address, Boolean> addresses)
            throws ReflectiveOperationException {
        PrivateFields.set(AbstractJoiner.class, "blacklistedAddresses", joiner, addresses);
    }

    /** Checks at the member's start that {@link #replaceChannel} will work. */
    public static void linkChannel() throws ReflectiveOperationException {
        PrivateFields.require(TcpServerConnection.class, CHANNEL);
    }

    /** Replaces a channel in its connection. The channel must not have started yet. */
    public static void replaceChannel(Channel channel, Channel replacement) throws ReflectiveOperationException {
        Object connection = Objects.requireNonNull(channel.attributeMap().get(ServerConnection.class));
        PrivateFields.set(TcpServerConnection.class, CHANNEL, connection, replacement);
    }

    @SuppressWarnings("unchecked") // Reflection loses the map's types.
    public static void replacePool(ExecutionService pools, String name, ManagedExecutorService replacement)
            throws ReflectiveOperationException {
        ((Map<String, ManagedExecutorService>) PrivateFields.get(pools.getClass(), "executors", pools))
                .put(name, replacement);
    }

    /** Replaces the scheduler of the packets that have found no connection. The server shuts the replacement down. */
    public static void replaceSendScheduler(Node node, ScheduledExecutorService replacement)
            throws ReflectiveOperationException {
        Object server = node.getServer();
        ScheduledExecutorService earlier =
                (ScheduledExecutorService) PrivateFields.get(server.getClass(), "scheduler", server);
        PrivateFields.set(server.getClass(), "scheduler", server, replacement);
        earlier.shutdown();
    }
}
