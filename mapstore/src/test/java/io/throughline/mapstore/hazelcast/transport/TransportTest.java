package io.throughline.mapstore.hazelcast.transport;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.tls.GridTls.DEFAULT_MEMBER_NAME;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.RoutingMode;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.PatchStatus;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.config.reader.LiveSecurity;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.FaultProxy;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SecureDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.PatchedNode;
import io.throughline.mapstore.heap.HeapLimits;
import io.throughline.mapstore.internal.MemberSecurity;
import io.throughline.tls.GridTls;
import io.throughline.tls.issuing.Authority;
import io.throughline.tls.pem.PemFile;
import io.throughline.tls.pem.TlsFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** One secure member, and the members, clients and sockets that come to it. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class TransportTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration DAY = Duration.ofDays(1);

    private final Authority ours = Authority.create();
    private final Authority foreign = Authority.create();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private GridDatabase database;
    private SecureDatabase secure;
    private EmbeddedGrid grid;
    private Path folder;
    private Path own;
    private String user;

    @BeforeAll
    void start(GridDatabase given) throws IOException {
        database = given;
        folder = Objects.requireNonNull(database.settings().getParent());
        secure = new SecureDatabase(database);
        own = files(ours, DEFAULT_MEMBER_NAME, DAY, ours);
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + security(own, "require"));
        user = secure.addUser("transported", "throughline_admins");
        grid.kv().set("first", "1");
    }

    @AfterEach
    void the_grid_still_writes() throws Exception {
        Collections.reverse(opened);
        for (AutoCloseable one : opened) {
            one.close();
        }
        opened.clear();
        grid.kv().set("last", "1");
    }

    @AfterAll
    void stop() {
        grid.close();
        secure.close();
    }

    @Test
    void neither_a_password_nor_a_value_nor_its_backup_is_on_the_wire() throws IOException {
        FaultProxy wire = open(FaultProxy.to(this::address));
        ByteArrayOutputStream carried = wire.record();
        HazelcastInstance second = join(security(own, "require"), wire.address());
        await().until(second.getPartitionService()::isClusterSafe);
        IMap<String, String> kv = client(wire.address(), own).getMap("kv");
        String key = grid.keyOn(second, "shard-1");
        String value = "confidential".repeat(80_000);

        kv.set(key, value);

        assertThat(value.equals(kv.get(key))).isTrue();
        assertThat(carried.size()).as("the members' traffic is recorded too").isGreaterThan(3 * value.length());
        assertThat(List.of("confidential", user)).noneMatch(carried.toString(ISO_8859_1)::contains);
    }

    @Test
    void the_heap_limits_see_the_requests_inside_tls() {
        IMap<String, String> kv = client(hostAndPort(), own).getMap("kv");
        grid.kv().lock("waiting");

        CompletionStage<Void> put = kv.setAsync("waiting", "x".repeat(100_000));

        assertThat(Throughline.of(grid.member(0)).orElseThrow().patches())
                .noneMatch(patch -> patch.state() == PatchStatus.State.MISSING);
        await().until(() -> held("requests") > 100_000);
        grid.kv().unlock("waiting");
        put.toCompletableFuture().join();
        assertThat(kv.get("waiting")).hasSize(100_000);
        await().until(() -> held("requests") + held("answers") == 0);
    }

    @Test
    @Tag("soak")
    void a_client_is_slowed_down_while_its_requests_fill_their_share_of_the_heap() {
        IMap<String, String> kv = client(hostAndPort(), own).getMap("kv");
        String value = "x".repeat(1_000_000);
        long share = HeapLimits.ofThisJvm(1 << 20).requests() / 2;
        grid.kv().lock("held");

        List<CompletableFuture<String>> outcomes = LongStream.range(0, share / value.length() + 3)
                .mapToObj(put -> kv.setAsync("held", value)
                        .handle((done, failure) -> failure == null ? "" : failure.toString())
                        .toCompletableFuture())
                .toList();
        await().until(() -> grid.meters().counter("throughline.heap.pauses").count() > 0);
        grid.kv().unlock("held");

        assertThat(outcomes)
                .map(CompletableFuture::join)
                .allMatch(outcome -> outcome.isEmpty() || outcome.contains("Slow down"));
        assertThat(value.equals(kv.get("held"))).isTrue();
    }

    @Test
    void only_a_members_certificate_gets_a_members_greeting() throws Exception {
        double before = refused("certificate");

        assertThat(greet(tls(context(own, DEFAULT_MEMBER_NAME)))).isEqualTo("HZC");
        assertThat(greet(tls(TlsFiles.ofCaller(own.resolve("ca.pem"), DEFAULT_MEMBER_NAME)
                        .context())))
                .isEmpty();
        // Our contexts expect their own name from the server, so for a moment the member has the application's name
        // too.
        renew(DAY.multipliedBy(2), DEFAULT_MEMBER_NAME, "shop");
        assertThat(greet(tls(context(files(ours, "shop", DAY, ours), "shop")))).isEmpty();

        assertThat(refused("certificate")).isEqualTo(before + 2);
    }

    @Test
    void a_member_of_another_authority_or_without_tls_stops_and_explains() throws IOException {
        // The shards would refuse the member before it tries to join.
        database.hosts().keySet().forEach(shard -> database.execute(shard, "DELETE FROM throughline.secured"));
        assertCannotJoin("", hostAndPort(), "requires TLS");
        assertCannotJoin(
                security(files(foreign, DEFAULT_MEMBER_NAME, DAY, foreign, ours), "require"),
                hostAndPort(),
                "member certificate");
    }

    @Test
    void a_neighbour_with_another_cluster_name_stops_neither_a_plain_nor_a_secure_member() throws IOException {
        HazelcastInstance plain = PatchedNode.start(config("plain", hostAndPort()), Set.of());
        opened.add(plain::shutdown);
        String plainAddress =
                "127.0.0.1:" + plain.getCluster().getLocalMember().getAddress().getPort();

        Path file = Files.writeString(
                folder.resolve("other.yaml"),
                yaml(security(files(foreign, DEFAULT_MEMBER_NAME, DAY, foreign), "require")));
        Transport transport = new Transport(
                new LiveSecurity(file, Objects.requireNonNull(GridConfigReader.readSecurity(file))),
                new SimpleMeterRegistry());
        HazelcastInstance third = PatchedNode.start(config("third", hostAndPort(), plainAddress), Set.of(), transport);
        opened.add(third::shutdown);

        assertThat(List.of(plain, third))
                .allMatch(member -> member.getCluster().getMembers().size() == 1);
    }

    @Test
    void nobody_talks_to_a_server_with_an_applications_or_a_foreign_certificate() throws IOException {
        ServerSocket impostor = open(context(files(ours, "shop", DAY, ours), "shop")
                .getServerSocketFactory()
                .createServerSocket(0, 5, InetAddress.getLoopbackAddress()));
        Queue<Object> heard = new ConcurrentLinkedQueue<>();
        new Thread(() -> {
                    while (!impostor.isClosed()) {
                        try (Socket caller = impostor.accept()) {
                            heard.add(caller.getInputStream().read());
                        } catch (IOException refusal) {
                            heard.add(refusal);
                        }
                    }
                })
                .start();
        String address = "127.0.0.1:" + impostor.getLocalPort();

        assertCannotJoin(security(own, "require"), address, "lacks the DNS name throughline-member");
        assertThatThrownBy(() -> client(address, own, Duration.ZERO)).hasMessageContaining("Unable to connect");
        assertThat(heard).isNotEmpty().allMatch(IOException.class::isInstance);
        Path distrustful = files(foreign, "any", DAY, foreign);
        assertThatThrownBy(() -> client(hostAndPort(), distrustful, Duration.ZERO))
                .hasMessageContaining("Unable to connect");
    }

    @Test
    void a_renewal_needs_no_restart_and_a_removed_authority_admits_no_resumed_session() throws Exception {
        Authority retiring = Authority.create();
        SSLContext caller = context(files(retiring, DEFAULT_MEMBER_NAME, DAY, retiring, ours), DEFAULT_MEMBER_NAME);
        IMap<String, String> kv = client(hostAndPort(), own).getMap("kv");
        Files.writeString(own.resolve("ca.pem"), pem(ours) + pem(retiring));
        await().until(() -> greet(tls(caller)).equals("HZC"));

        Files.writeString(own.resolve("ca.pem"), pem(ours));
        X509Certificate renewed = renew(DAY.multipliedBy(3), DEFAULT_MEMBER_NAME);

        assertThat(greet(tls(caller))).isEmpty();
        assertThat(tls(context(own, DEFAULT_MEMBER_NAME)).getSession().getPeerCertificates()[0])
                .isEqualTo(renewed);
        assertThat(kv.get("first")).isEqualTo("1");
    }

    /** These cases share one test because each has to wait. */
    @Test
    void time_ends_a_handshake_a_connection_without_login_and_the_session_of_an_expired_certificate() throws Exception {
        HazelcastInstance client = client(hostAndPort(), own);
        List<LifecycleEvent> events = new CopyOnWriteArrayList<>();
        client.getLifecycleService().addLifecycleListener(events::add);
        Socket member = tls(context(own, DEFAULT_MEMBER_NAME));
        assertThat(greet(member)).isEqualTo("HZC");
        Path expiring = files(ours, DEFAULT_MEMBER_NAME, Duration.ofSeconds(10), ours);
        SSLContext resuming = context(expiring, DEFAULT_MEMBER_NAME);
        assertThat(greet(tls(resuming))).isEqualTo("HZC");
        double before = refused("timeout");

        List<Socket> lingering =
                List.of(plain(), send(plain(), "\026\003\001\001\000\001"), send(tls(resuming), "CP2"));

        for (Socket socket : lingering) {
            assertThat(answer(socket)).isEmpty();
        }
        assertThat(refused("timeout")).isEqualTo(before + lingering.size());
        assertThat(events)
                .extracting(LifecycleEvent::getState)
                .doesNotContain(LifecycleEvent.LifecycleState.CLIENT_DISCONNECTED);
        await().until(() -> greet(tls(resuming)).isEmpty());
        assertThatThrownBy(() -> join(security(expiring, "require"), hostAndPort()))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContainingAll(expiring.toString(), "expired at", "Renew it");
    }

    @Test
    void a_crowd_of_silent_connections_is_bounded_and_keeps_no_user_out() throws IOException {
        for (int count = 0; count < Newcomers.LIMIT; count++) {
            plain();
        }
        await().until(() -> plain().isConnected() && refused("crowded") > 0);

        assertThat(client(hostAndPort(), own).getMap("kv").get("first")).isEqualTo("1");
    }

    @Test
    void the_mode_require_closes_plain_connections() throws IOException {
        database.settings(yaml(security(own, "accept")));
        await().until(() -> status().mode() == Mode.ACCEPT);
        Socket member = plain();
        assertThat(greet(member)).isEqualTo("HZC");
        assertThat(status().plainMembers()).isOne();

        database.settings(yaml(security(own, "require")));

        assertThat(answer(member)).isEmpty();
        assertThat(greet(plain())).isEqualTo("TLS");
        assertThat(answer(send(plain(), "GET / HTTP/1.1\r\n\r\n"))).isEmpty();
        assertThat(refused("protocol")).isOne();
    }

    private X509Certificate renew(Duration validity, String... names) {
        ours.issue(List.of(names), validity).write(own.resolve("member.pem"), own.resolve("member.key"));
        X509Certificate renewed =
                PemFile.read(own.resolve("member.pem")).certificates().get(0);
        await().until(() ->
                status().certificatesEnd().equals(renewed.getNotAfter().toInstant()));
        return renewed;
    }

    private Path files(Authority issuer, String name, Duration validity, Authority... trusted) throws IOException {
        Path files = Files.createTempDirectory(folder, "tls");
        Files.writeString(
                files.resolve("ca.pem"),
                Arrays.stream(trusted).map(TransportTest::pem).collect(Collectors.joining()));
        issuer.issue(List.of(name), validity).write(files.resolve("member.pem"), files.resolve("member.key"));
        return files;
    }

    private static String pem(Authority authority) {
        return authority.own().certificatePem();
    }

    private static SSLContext context(Path files, String name) {
        return TlsFiles.ofMember(
                        files.resolve("ca.pem"), files.resolve("member.pem"), files.resolve("member.key"), name)
                .context();
    }

    private String security(Path files, String mode) {
        return secure.yaml(
                "mode: " + mode,
                "tls: {authority: %1$s/ca.pem, certificate: %1$s/member.pem, key: %1$s/member.key}".formatted(files));
    }

    private String yaml(String security) {
        return "members: 1\n" + database.yaml().replaceFirst("migration:\n.*\n", "") + security;
    }

    private Config config(String clusterName, String... addresses) {
        Config config = new Config().setClusterName(clusterName);
        config.getProperties().putAll(grid.member(0).getConfig().getProperties());
        config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).setMembers(List.of(addresses));
        return config;
    }

    private HazelcastInstance join(String security, String address) throws IOException {
        Config config = config(grid.member(0).getConfig().getClusterName(), address);
        HazelcastInstance member = Throughline.open(
                        Files.writeString(folder.resolve("other.yaml"), yaml(security)), new SimpleMeterRegistry())
                .join(config);
        opened.add(member::shutdown);
        return member;
    }

    private void assertCannotJoin(String security, String address, String cause) {
        long writers = database.sum("SELECT count(*) FROM throughline.writer");
        assertThatThrownBy(() -> join(security, address))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContainingAll("cannot join [127.0.0.1]", cause);
        assertThat(database.sum("SELECT count(*) FROM throughline.writer")).isLessThanOrEqualTo(writers);
    }

    private HazelcastInstance client(String address, Path files) {
        return client(address, files, TIMEOUT);
    }

    private HazelcastInstance client(String address, Path files, Duration patience) {
        ClientConfig config =
                new ClientConfig().setClusterName(grid.member(0).getConfig().getClusterName());
        config.getNetworkConfig()
                .addAddress(address)
                .getClusterRoutingConfig()
                .setRoutingMode(RoutingMode.SINGLE_MEMBER);
        config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
        config.getConnectionStrategyConfig()
                .getConnectionRetryConfig()
                .setClusterConnectTimeoutMillis(patience.toMillis());
        HazelcastInstance client = HazelcastClient.newHazelcastClient(
                GridTls.login(config, files.resolve("ca.pem"), user, SecureDatabase.passwordOf(user)));
        opened.add(client::shutdown);
        return client;
    }

    private InetSocketAddress address() {
        return grid.member(0).getCluster().getLocalMember().getSocketAddress();
    }

    private String hostAndPort() {
        return "127.0.0.1:" + address().getPort();
    }

    private Socket plain() throws IOException {
        Socket socket = open(new Socket(address().getAddress(), address().getPort()));
        socket.setSoTimeout((int) PATIENCE.toMillis());
        return socket;
    }

    /** Sockets of one context resume their sessions. */
    private SSLSocket tls(SSLContext context) throws IOException {
        return (SSLSocket) context.getSocketFactory()
                .createSocket(plain(), "127.0.0.1", address().getPort(), true);
    }

    private static Socket send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        return socket;
    }

    private static String greet(Socket socket) throws IOException {
        try {
            return answer(send(socket, "HZC"));
        } catch (SSLException | SocketException closed) {
            return "";
        }
    }

    /** Returns an empty text if the member closes the connection. */
    private static String answer(Socket socket) throws IOException {
        try {
            return new String(socket.getInputStream().readNBytes(3), ISO_8859_1);
        } catch (SSLException | SocketException closed) {
            return "";
        }
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.add(resource);
        return resource;
    }

    private MemberSecurity.Status status() {
        return MemberSecurity.of(grid.member(0)).orElseThrow().status();
    }

    private double held(String by) {
        return grid.meters().get("throughline.heap.held").tag("by", by).gauge().value();
    }

    private double refused(String reason) {
        return grid.meters()
                .counter("throughline.connections.refused", "reason", reason)
                .count();
    }
}
