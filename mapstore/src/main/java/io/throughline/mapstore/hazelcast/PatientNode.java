package io.throughline.mapstore.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.EndpointConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.BuildInfoProvider;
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
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerContext;
import com.hazelcast.internal.server.tcp.ChannelInitializerFunction;
import com.hazelcast.internal.server.tcp.PacketDecoder;
import com.hazelcast.spi.properties.ClusterProperty;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A member that connects to a silent one without harm. Hazelcast 5.7.0 writes its handshake at once and holds it back
 * until the other side has said its protocol; for as long as it is held back the thread that writes does nothing but try
 * again ({@code UnifiedProtocolEncoder} answers CLEAN where {@code SingleProtocolEncoder} answers BLOCKED). A paused
 * process never says it, though its system accepts the connection: so one paused member cost the others a writing thread
 * each, healthy members heard nothing of each other any more and fenced each other, and migrations stood for minutes.
 * With {@code advanced-network} Hazelcast takes the handlers that wait; here they are taken for every connection to
 * another member.
 *
 * <p>Its connections also get {@link Corks}, {@link BackupAcks} and {@link HeldBackups}. Stateless.
 */
public final class PatientNode extends DefaultNodeContext {

    private PatientNode() {}

    /** As {@code Hazelcast.newHazelcastInstance}. An Enterprise member is started as it is: its connections may be encrypted. */
    public static HazelcastInstance start(Config config) {
        return HazelcastInstanceFactory.newHazelcastInstance(config, config.getInstanceName(), new PatientNode());
    }

    @Override
    public NodeExtension createNodeExtension(Node node) {
        return BuildInfoProvider.getBuildInfo().isEnterprise() ? super.createNodeExtension(node) : new Network(node);
    }

    /** To be called some times a second. A stock member has nothing to check. */
    static void checkProgress(Node node) {
        // Not by the node's extension, which JoinCheck wraps.
        Corks corks = node.getNodeEngine().getServiceOrNull(Corks.SERVICE_NAME);
        if (corks != null) {
            corks.checkProgress();
        }
    }

    private static final class Network extends DefaultNodeExtension {

        private final Corks corks;
        private final HeldBackups backups;
        private volatile boolean corked;

        Network(Node node) {
            super(node);
            this.corks = new Corks(node);
            this.backups = new HeldBackups(node);
        }

        @Override
        public void beforeJoin() {
            super.beforeJoin();
            node.partitionService.addLocalMigrationListener(new PromptMigrations(node));
        }

        @Override
        public Map<String, Object> createExtensionServices() {
            Map<String, Object> services = new HashMap<>(super.createExtensionServices());
            services.put(Corks.SERVICE_NAME, corks);
            services.put(HeldBackups.SERVICE_NAME, backups);
            return services;
        }

        @Override
        public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(ServerContext context) {
            corked = context.properties().getBoolean(ClusterProperty.IO_WRITE_THROUGH_ENABLED);
            return new Channels(context, node.getConfig()).andThen(initializer -> channel -> {
                cork(channel);
                initializer.initChannel(channel);
            });
        }

        private void cork(Channel channel) {
            try {
                if (corked) {
                    CorkedChannel.putInPlaceOf(channel, corks);
                }
            } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
                corked = false;
                logger.warning("this Hazelcast is built otherwise than 5.7.0 (" + unknown
                        + "), so each message is sent by itself, which is slower");
            }
        }

        /** A reading thread may answer on a corked channel only. */
        @Override
        @SuppressWarnings("rawtypes") // as Hazelcast's
        public InboundHandler[] createInboundHandlers(
                EndpointQualifier qualifier, ServerConnection connection, ServerContext context) {
            Consumer<Packet> packets = corked
                    ? new BackupAcks(node.getNodeEngine())
                    : node.getNodeEngine().getPacketDispatcher();
            return new InboundHandler[] {new PacketDecoder(connection, backups.before(packets))};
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
