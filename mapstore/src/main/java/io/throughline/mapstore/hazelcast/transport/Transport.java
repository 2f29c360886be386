package io.throughline.mapstore.hazelcast.transport;

import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.internal.server.ServerConnection;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.config.reader.LiveSecurity;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.tls.channel.TlsChannel;
import io.throughline.tls.pem.TlsFileException;
import io.throughline.tls.pem.TlsFiles;
import java.io.EOFException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The connections of a secure member.
 *
 * <p><b>Invariant.</b> With {@code mode: require}, this member decodes and sends packets only where the other side has shown a member's
 * certificate.
 *
 * <p><b>Why it holds.</b> Every channel is initialized here before it starts. On one that this member opens, the handshake checks the
 * certificate, and nothing passes before that. On one that it accepts, Hazelcast chooses a decoder by the first three bytes, and gets
 * those only through {@link Entrance}. Plain connections of an earlier mode are closed within a second. They are not replaced under
 * {@code prefer}, because backups and events on a new connection could overtake those on the old one.
 *
 * <p>Thread-safe.
 */
public final class Transport {

    public static final String SERVICE_NAME = "throughline:transport";

    private final LiveSecurity settings;
    private final TlsFiles files;
    private final RefusedConnections refused;
    private final Newcomers newcomers;
    private final Executor handshakes = TlsChannel.handshakeThreads("throughline");
    private final Set<Channel> plainMembers = ConcurrentHashMap.newKeySet();

    /** @throws StartRefusedException if the member's certificate, key or authority cannot be used */
    public Transport(LiveSecurity settings, MeterRegistry meters) {
        try {
            this.files = settings.current().tls().open();
        } catch (TlsFileException e) {
            throw new StartRefusedException("security.tls: " + e.getMessage(), e);
        }
        this.settings = settings;
        this.refused = new RefusedConnections(meters);
        this.newcomers = new Newcomers(refused);
    }

    /** @throws StartRefusedException if the member was started in a way that leaves its connections unprotected */
    public static Transport of(MemberInternals member, Path file) {
        Transport transport = member.engine().getServiceOrNull(SERVICE_NAME);
        if (transport == null) {
            throw new StartRefusedException(file + " has the block security, which a stock member cannot enforce."
                    + " Start the member with grid-member or Throughline.newHazelcastInstance");
        }
        return transport;
    }

    /** The tasks are separate, so that a file system that hangs delays no time-out. */
    @SuppressWarnings("FutureReturnValueIgnored") // They end with the member.
    public void start(Node node) {
        WaitingPackets.putInto(node);
        for (Runnable task : List.of(
                new PeriodicTask("reloads the certificates").around(files::reload),
                new PeriodicTask("times out new connections").around(newcomers::countSecond),
                new PeriodicTask("reviews the members without TLS").around(this::reviewPlainMembers))) {
            node.getNodeEngine().getExecutionService().scheduleWithRepetition(task, 1, 1, TimeUnit.SECONDS);
        }
    }

    /** Puts this member's checks around the handlers that {@code plain} gives to a channel. */
    public void initialize(Channel channel, String clusterName, ChannelInitializer plain) throws Exception {
        if (channel.isClientMode() && settings.current().mode() == Mode.ACCEPT) {
            plain.initChannel(channel);
            plainMembers.add(channel);
            return;
        }
        TlsChannel tls =
                new TlsChannel(channel, handshakes, failure -> refused.tlsFailed(connectionOf(channel), failure));
        if (channel.isClientMode()) {
            tls.connect(files.newEngine(), plain);
        } else {
            Entrance entrance = new Entrance(tls, files, clusterName, refused, () -> admitPlainMember(channel));
            channel.inboundPipeline().addLast(entrance);
            plain.initChannel(channel);
            tls.holdOutput();
            newcomers.add(connectionOf(channel), entrance);
        }
    }

    static ServerConnection connectionOf(Channel channel) {
        return (ServerConnection) Objects.requireNonNull(channel.attributeMap().get(ServerConnection.class));
    }

    private boolean admitPlainMember(Channel channel) {
        return !settings.current().isRequired() && plainMembers.add(channel);
    }

    private void reviewPlainMembers() {
        if (settings.current().isRequired()) {
            // Hazelcast connects again at once only if there is a cause.
            plainMembers.forEach(
                    channel -> connectionOf(channel).close("the grid now requires TLS", new EOFException()));
        }
        plainMembers.removeIf(Channel::isClosed);
    }

    public LiveSecurity settings() {
        return settings;
    }

    public boolean isEncrypted(Connection connection) {
        return connection.attributeMap().get(TlsChannel.class) instanceof TlsChannel tls && tls.session() != null;
    }

    /** Counts the connections to other members that lack TLS. */
    public int plainMembers() {
        return (int)
                plainMembers.stream().filter(channel -> !channel.isClosed()).count();
    }

    /** Returns when the first of the certificates in use expires. */
    public Instant certificatesEnd() {
        return files.end();
    }
}
