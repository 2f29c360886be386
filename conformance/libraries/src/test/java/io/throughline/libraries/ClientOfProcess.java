package io.throughline.libraries;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.hibernate.serialization.CacheEntryImpl;
import com.hazelcast.spring.cache.HazelcastCacheManager;
import com.hazelcast.web.WebFilter;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.grid.hazelcast.Bucket4jHazelcast;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.internal.PortClaims;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import net.javacrumbs.shedlock.provider.hazelcast4.HazelcastLockProvider;
import org.hibernate.cache.spi.entry.CacheEntry;
import org.jspecify.annotations.Nullable;
import org.mybatis.caches.hazelcast.AbstractHazelcastCache;
import org.springframework.session.MapSession;
import org.springframework.session.hazelcast.HazelcastIndexedSessionRepository;
import org.springframework.util.FileSystemUtils;

/** A client of grid-member.jar. At first, the member has only the jars and the packages that docs/guides/drop-in.md#libraries asks for. */
final class ClientOfProcess implements Deployment {

    private static final List<Class<?>> ONE_CLASS_OF_EACH_JAR = List.of(
            MapSession.class,
            HazelcastIndexedSessionRepository.class,
            Bucket.class,
            Bucket4jHazelcast.class,
            WebFilter.class);

    /** The members of a stock cluster often have these too. */
    private static final List<Class<?>> ONE_CLASS_OF_EACH_FURTHER_JAR = List.of(
            CacheEntryImpl.class,
            CacheEntry.class,
            HazelcastCacheManager.class,
            HazelcastLockProvider.class,
            AbstractHazelcastCache.class,
            HazelcastClusterManager.class);

    private static final Path HOME = Path.of("target", "member");

    private final Site site;
    private final int port = PortClaims.untilExit(1).get(0);
    private @Nullable MemberProcess member;
    private @Nullable HazelcastInstance client;

    ClientOfProcess(Site site) throws IOException, InterruptedException, URISyntaxException {
        this.site = site;
        // A member appends to the log of an earlier run.
        FileSystemUtils.deleteRecursively(HOME);
        Files.writeString(
                DropInFolder.init(site, port),
                "allowed-packages: [org.springframework.session, io.github.bucket4j]\n",
                StandardOpenOption.APPEND);
        Files.writeString(
                site.folder().resolve("hazelcast.yaml"),
                "  import: ['" + MAP_SETTINGS + "']\n",
                StandardOpenOption.APPEND);
        Files.createDirectory(site.folder().resolve("member-jars"));
        addJarsOf(ONE_CLASS_OF_EACH_JAR);
    }

    /** They apply from the next start. */
    void addFurtherJars() throws IOException, URISyntaxException {
        addJarsOf(ONE_CLASS_OF_EACH_FURTHER_JAR);
        // The member ignores this one with a warning.
        addJar(Path.of("target", "add-ons", "hazelcast-sql.jar"));
    }

    private void addJarsOf(List<Class<?>> types) throws IOException, URISyntaxException {
        for (Class<?> type : types) {
            addJar(Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI()));
        }
    }

    private void addJar(Path jar) throws IOException {
        Files.copy(jar, site.folder().resolve("member-jars").resolve(jar.getFileName()));
    }

    HazelcastInstance client() {
        return Objects.requireNonNull(client);
    }

    @Override
    public HazelcastInstance start() {
        member = MemberProcess.builder(site.folder())
                .home(HOME)
                .classPath(List.of(DropInFolder.MEMBER_JAR))
                .port(port)
                .jvmOption("-XX:TieredStopAtLevel=1")
                .start();
        member.awaitReady(PATIENCE);
        ClientConfig config = new ClientConfig().setClusterName("throughline");
        config.getNetworkConfig()
                .addAddress(member.address())
                .getAutoDetectionConfig()
                .setEnabled(false);
        client = HazelcastClient.newHazelcastClient(config);
        return client;
    }

    List<String> memberLog() throws IOException {
        return Files.readAllLines(Objects.requireNonNull(member).log());
    }

    @Override
    public void stop() {
        if (client != null) {
            client.shutdown();
        }
        if (member != null) {
            member.kill();
        }
    }
}
