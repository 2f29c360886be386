package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.admin.GridUsers;
import io.throughline.admin.users.UserRight;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SecureDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.ServiceFiles;
import io.throughline.mapstore.hazelcast.access.HazelcastRuntime;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.tls.GridTls;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** An application whose build has kept only one service file of each name joins a secure grid, as a member and as a resilient client. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class FatJarTest {

    private static final String USER = "fat_jar_writer";
    private static final int KEYS = 50;
    private static final String SETTINGS = "  carts: {value-format: text, semantics: plain}\npartitions: 11\n";

    @ParameterizedTest(name = "Hazelcast comes first: {0}")
    @ValueSource(booleans = {true, false})
    void a_member_and_a_resilient_client_work_over_tls(boolean hazelcastFirst, GridDatabase database) throws Exception {
        try (SecureDatabase secure = new SecureDatabase(database);
                EmbeddedGrid grid = EmbeddedGrid.start(
                        database, 1, yaml -> yaml + SETTINGS + secure.yaml("mode: require") + TestClient.PATIENT)) {
            HazelcastInstance member = grid.member(0);
            GridConfig config = Throughline.of(member).orElseThrow().config();
            Credentials postgres = new Credentials(
                    "postgres", PasswordFile.read(database.shards().secrets().postgres()));
            new GridUsers(config, shard -> new Administrator(postgres, null))
                    .add(
                            secure.addUser(USER),
                            null,
                            List.of(UserRight.on(Right.WRITE, "kv"), UserRight.on(Right.DELETE, "kv")));
            IMap<String, String> carts = member.getMap("carts");
            IntStream.range(0, KEYS).forEach(key -> carts.set("key-" + key, "tea"));
            Runnable deleteAll = () -> {
                await().until(() -> IntStream.range(0, KEYS)
                        .anyMatch(key -> grid.ownersOf("key-" + key).isEmpty()));
                grid.awaitSafe();
                IntStream.range(0, KEYS).forEach(key -> carts.delete("key-" + key));
            };

            new FatJar(hazelcastFirst)
                    .run(
                            config.file(),
                            secure.authority(),
                            member.getConfig().getClusterName(),
                            "127.0.0.1:"
                                    + member.getCluster()
                                            .getLocalMember()
                                            .getAddress()
                                            .getPort(),
                            deleteAll,
                            hazelcastFirst);

            assertThat(database.sum("SELECT count(value) FROM carts.entries")).isZero();
            assertThat(database.sum("SELECT count(value) FROM kv.entries")).isEqualTo(KEYS);
        }
    }

    /** Runs inside a {@link FatJar}, and so shares only the JDK's classes with the test. */
    public record Application(
            Path settings, Path authority, String cluster, String address, Runnable afterJoin, boolean hazelcastFirst)
            implements Runnable {

        @Override
        public void run() {
            assertThatThrownBy(() -> ServiceFiles.require(new Config()))
                    .as("the check of a stock member")
                    .hasMessageContainingAll("META-INF/services", "ServicesResourceTransformer");
            HazelcastInstance member = Throughline.open(settings).join(memberConfig());
            try {
                assertThat(HazelcastRuntime.lacksOwnSerializers(member)).isFalse();
                afterJoin.run();
                putAsClient();
            } finally {
                member.getLifecycleService().terminate();
            }
        }

        private Config memberConfig() {
            Config config = new Config()
                    .setClusterName(cluster)
                    .setProperty("hazelcast.partition.count", "11")
                    .setProperty("hazelcast.wait.seconds.before.join", "0")
                    .setProperty("hazelcast.phone.home.enabled", "false")
                    .setProperty("hazelcast.socket.bind.any", "false");
            config.getJetConfig().setEnabled(false);
            config.getNetworkConfig()
                    .setPort(0)
                    .getInterfaces()
                    .setEnabled(true)
                    .addInterface("127.0.0.1");
            JoinConfig join = config.getNetworkConfig().getJoin();
            join.getAutoDetectionConfig().setEnabled(false);
            join.getMulticastConfig().setEnabled(false);
            join.getTcpIpConfig().setEnabled(true).addMember(address);
            return config;
        }

        private void putAsClient() {
            ClientConfig config = new ClientConfig().setClusterName(cluster).setBackupAckToClientEnabled(false);
            config.getNetworkConfig()
                    .addAddress(address)
                    .getAutoDetectionConfig()
                    .setEnabled(false);
            GridTls.login(config, authority, USER, SecureDatabase.passwordOf(USER));
            HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
            ListAppender<ILoggingEvent> log = new ListAppender<>();
            log.start();
            ((Logger) LoggerFactory.getLogger(ResilientGrid.class)).addAppender(log);
            try (ResilientGrid resilient = ResilientGrid.open(client, settings)) {
                assertThat(log.list)
                        .filteredOn(line -> line.getFormattedMessage().contains("ServicesResourceTransformer"))
                        .hasSize(hazelcastFirst ? 0 : 1);
                ResilientMap<String> kv = resilient.map("kv");
                await().until(() ->
                        IntStream.range(0, KEYS).allMatch(key -> kv.put("key-" + key, "milk") == ServedBy.CACHE));
            } finally {
                client.shutdown();
            }
        }
    }

    /** Loads the whole class path again. It stays open, because threads that are ending may still load classes. */
    private static final class FatJar extends URLClassLoader {

        private final boolean hazelcastFirst;

        FatJar(boolean hazelcastFirst) throws IOException {
            super(new URL[0], ClassLoader.getPlatformClassLoader());
            this.hazelcastFirst = hazelcastFirst;
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
                addURL(Path.of(entry).toUri().toURL());
            }
        }

        @Override
        public Enumeration<URL> findResources(String name) throws IOException {
            List<URL> files = Collections.list(super.findResources(name));
            if (name.startsWith("META-INF/services/com.hazelcast.")
                    && !files.stream().allMatch(FatJar::isOfHazelcast)) {
                files.removeIf(file -> isOfHazelcast(file) != hazelcastFirst);
            }
            return Collections.enumeration(files);
        }

        private static boolean isOfHazelcast(URL file) {
            return file.getPath().matches(".*/hazelcast-[^/]*[.]jar!.*");
        }

        void run(Object... arguments) throws ReflectiveOperationException {
            Runnable application = (Runnable)
                    loadClass(Application.class.getName()).getConstructors()[0].newInstance(arguments);
            ClassLoader before = Thread.currentThread().getContextClassLoader();
            Thread.currentThread().setContextClassLoader(this);
            try {
                application.run();
            } finally {
                Thread.currentThread().setContextClassLoader(before);
            }
        }
    }
}
