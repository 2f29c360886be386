package io.throughline.mapstore.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.EndpointConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.nio.IOUtil;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.serialization.impl.compact.schema.MemberSchemaService;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerContext;
import com.hazelcast.internal.server.tcp.ChannelInitializerFunction;
import com.hazelcast.internal.server.tcp.PacketDecoder;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.properties.ClusterProperty;
import io.throughline.mapstore.PatchStatus.State;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.hazelcast.correction.cluster.ForgottenMaster;
import io.throughline.mapstore.hazelcast.correction.cluster.HeldBackups;
import io.throughline.mapstore.hazelcast.hook.BackupHooks;
import io.throughline.mapstore.hazelcast.hook.DurableSchemas;
import io.throughline.mapstore.hazelcast.hook.MapHooks;
import io.throughline.mapstore.hazelcast.lease.MemberLease;
import io.throughline.mapstore.hazelcast.locks.StoredSubsystem;
import io.throughline.mapstore.hazelcast.shared.PatchStates;
import io.throughline.mapstore.hazelcast.speedup.BackupAcks;
import io.throughline.mapstore.hazelcast.speedup.BatchReceiver;
import io.throughline.mapstore.hazelcast.speedup.CoalescingChannel;
import io.throughline.mapstore.hazelcast.speedup.MigrationsInTurn;
import io.throughline.mapstore.hazelcast.speedup.PromptMigrations;
import io.throughline.mapstore.hazelcast.speedup.PromptPromotions;
import io.throughline.mapstore.hazelcast.speedup.WriteCoalescer;
import io.throughline.mapstore.hazelcast.transport.JoinAttempts;
import io.throughline.mapstore.hazelcast.transport.Transport;
import io.throughline.mapstore.hazelcast.view.InterimOwners;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Starts a member with the patches that must be in place before its network starts. A stock member cannot have these.
 *
 * <p>One of them corrects how a member connects to a paused one. Hazelcast 5.7.0 queues its handshake at once, but holds it back until the
 * other side has named its protocol. Meanwhile the output thread spins, because {@code UnifiedProtocolEncoder} answers CLEAN where {@code
 * SingleProtocolEncoder} answers BLOCKED. A paused process never answers, although its operating system accepts the connection. Each healthy
 * member then loses an output thread, and they stop hearing each other. With {@code advanced-network} Hazelcast uses handlers that wait
 * properly, and this class uses them for every connection to another member.
 *
 * <p>The others are {@link MemberLease}, {@link ForgottenMaster},
 * {@link HeldBackups}, {@link BatchReceiver}, {@link BackupHooks}, {@link WriteCoalescer}, {@link BackupAcks}, {@link DurableSchemas},
 * {@link InterimOwners}, {@link MigrationsInTurn} and {@link PromptMigrations}. Immutable.
 */
public final class PatchedNode extends DefaultNodeContext {

    private final Set<Patch> switchedOff;

    private final @Nullable Transport transport;

    private PatchedNode(Set<Patch> switchedOff, @Nullable Transport transport) {
        this.transport = transport;
        this.switchedOff = Set.copyOf(switchedOff);
    }

    /** Replaces {@code Hazelcast.newHazelcastInstance}. */
    public static HazelcastInstance start(Config config, Set<Patch> switchedOff) {
        return start(config, switchedOff, null);
    }

    /** @param transport null for a grid without TLS and logins */
    public static HazelcastInstance start(Config config, Set<Patch> switchedOff, @Nullable Transport transport) {
        ServiceFiles.restore(config);
        return HazelcastInstanceFactory.newHazelcastInstance(
                config, config.getInstanceName(), new PatchedNode(switchedOff, transport));
    }

    @Override
    public NodeExtension createNodeExtension(Node node) {
        return new Network(node, new PatchStates(switchedOff), transport);
    }

    /** To be called some times a second. A stock member has nothing to check. */
    public static void checkProgress(Node node) {
        // Not by the node's extension, which JoinCheck wraps.
        WriteCoalescer coalescer = node.getNodeEngine().getServiceOrNull(WriteCoalescer.SERVICE_NAME);
        if (coalescer != null) {
            coalescer.checkProgress();
            ForgottenMaster.restore(node);
        }
    }

    private static final class Network extends DefaultNodeExtension {

        private final WriteCoalescer coalescer;
        private final HeldBackups backups;
        private final BatchReceiver batches;
        private final MemberLease lease;
        private final BackupHooks backupHooks = new BackupHooks();
        private final PatchStates states;
        private final @Nullable Transport transport;
        private final JoinAttempts joinAttempts;
        private final boolean announcesMigrations;
        private final StoredSubsystem locks;
        private volatile boolean coalescing;

        Network(Node node, PatchStates states, @Nullable Transport transport) {
            super(node);
            this.transport = transport;
            states.mark(State.ACTIVE, "", Patch.SECURITY);
            this.states = states;
            this.joinAttempts = new JoinAttempts(node);
            this.coalescer = new WriteCoalescer(node);
            this.backups = new HeldBackups(node);
            this.batches = new BatchReceiver(node, backups);
            this.lease = new MemberLease(node);
            this.locks = new StoredSubsystem(node.hazelcastInstance);
            states.install(HeldBackups::link, Patch.MIGRATION_BACKUPS);
            this.announcesMigrations = states.install(
                    () -> {
                        PromptMigrations.link();
                        InterimOwners.link();
                    },
                    Patch.PROMPT_MIGRATIONS);
        }

        @Override
        public MemberSchemaService createSchemaService() {
            return states.install(MapHooks::linkDataStore, Patch.SERIALIZED_ENTRIES)
                    ? new DurableSchemas(node)
                    : super.createSchemaService();
        }

        @Override
        public CPSubsystem createCPSubsystem(NodeEngine engine) {
            return locks.inPlaceOf(super.createCPSubsystem(engine));
        }

        @Override
        public void beforeShutdown(boolean terminate) {
            super.beforeShutdown(terminate);
            if (!terminate) {
                lease.announceLeaving();
                locks.close();
            }
        }

        /** A hung member that has been expelled finds itself alone. Its clients would then forget the members that serve. */
        @Override
        public void onMemberListChange() {
            if (lease.hang().isPresent()) {
                return;
            }
            if (announcesMigrations && lease.isHeld()) {
                InterimOwners.announce(node);
            }
            super.onMemberListChange();
        }

        @Override
        public void beforeJoin() {
            super.beforeJoin();
            if (transport != null) {
                transport.start(node);
            }
            if (announcesMigrations) {
                node.partitionService.addLocalMigrationListener(new PromptMigrations(node));
                states.install(() -> PromptPromotions.putInto(node), Patch.PROMPT_MIGRATIONS);
            }
        }

        /** Until then, Hazelcast admits no client and no member, and assigns no partition. */
        @Override
        public boolean isStartCompleted() {
            return super.isStartCompleted() && !joinAttempts.isShutOut();
        }

        @Override
        public void afterStart() {
            ForgottenMaster.restore(node);
            joinAttempts.end();
            super.afterStart();
        }

        @Override
        public Map<String, Object> createExtensionServices() {
            Map<String, Object> services = new HashMap<>(super.createExtensionServices());
            services.put(WriteCoalescer.SERVICE_NAME, coalescer);
            services.put(PatchStates.SERVICE_NAME, states);
            services.put(HeldBackups.SERVICE_NAME, backups);
            services.put(MemberLease.SERVICE_NAME, lease);
            services.put(BackupHooks.SERVICE_NAME, backupHooks);
            if (transport != null) {
                services.put(Transport.SERVICE_NAME, transport);
            }
            return services;
        }

        @Override
        public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(ServerContext context) {
            if (!context.properties().getBoolean(ClusterProperty.IO_WRITE_THROUGH_ENABLED)) {
                states.mark(State.SWITCHED_OFF, "hazelcast.io.write.through is false", Patch.COALESCED_WRITES);
            }
            if (states.isSwitchedOff(Patch.COALESCED_WRITES)) {
                states.mark(
                        State.SWITCHED_OFF,
                        "it needs coalesced-writes, which is switched off",
                        Patch.INLINE_BACKUP_ACKS);
            }
            coalescing = states.install(CoalescingChannel::link, Patch.COALESCED_WRITES, Patch.INLINE_BACKUP_ACKS);
            states.mark(State.ACTIVE, "", Patch.MEMBER_CONNECTIONS);
            return new Channels(context, node.getConfig()).andThen(initializer -> channel -> {
                coalesceWrites(channel);
                ChannelInitializer plain = same -> {
                    joinAttempts.watch(same);
                    initializer.initChannel(same);
                };
                if (transport == null) {
                    plain.initChannel(channel);
                } else {
                    transport.initialize(channel, node.getConfig().getClusterName(), plain);
                }
            });
        }

        private void coalesceWrites(Channel channel) {
            try {
                if (coalescing) {
                    CoalescingChannel.putInPlaceOf(channel, coalescer);
                }
            } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
                coalescing = false;
                states.failed(unknown, Patch.COALESCED_WRITES, Patch.INLINE_BACKUP_ACKS);
            }
        }

        /** An input thread may answer only on a coalescing channel. */
        @Override
        @SuppressWarnings("rawtypes") // as Hazelcast's
        public InboundHandler[] createInboundHandlers(
                EndpointQualifier qualifier, ServerConnection connection, ServerContext context) {
            Consumer<Packet> packets = !states.isSwitchedOff(Patch.INLINE_BACKUP_ACKS) && coalescing
                    ? new BackupAcks(node.getNodeEngine())
                    : node.getNodeEngine().getPacketDispatcher();
            if (announcesMigrations) {
                packets = new MigrationsInTurn(node.getNodeEngine(), packets);
            }
            return new InboundHandler[] {
                new PacketDecoder(connection, lease.before(batches.before(backups.before(backupHooks.before(packets)))))
            };
        }
    }

    private static final class Channels extends ChannelInitializerFunction {

        Channels(ServerContext context, Config config) {
            super(context, config);
            init();
        }

        /** Who accepts a connection learns the protocol before it writes anything: that side doesn't spin. */
        @Override
        protected ChannelInitializer provideUnifiedChannelInitializer() {
            ChannelInitializer accepting = super.provideUnifiedChannelInitializer();
            EndpointConfig defaults = new ServerSocketEndpointConfig();
            ChannelInitializer connecting = provideMemberChannelInitializer(defaults);
            return channel -> {
                if (channel.isClientMode()) {
                    IOUtil.setChannelOptions(channel, defaults);
                    connecting.initChannel(channel);
                } else {
                    accepting.initChannel(channel);
                }
            };
        }
    }
}
