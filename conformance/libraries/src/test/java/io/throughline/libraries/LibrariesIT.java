package io.throughline.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.hibernate.serialization.CacheEntryImpl;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import io.throughline.libraries.Application.LibraryFactory;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.reader.GridConfigReader;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * Three applications use the same libraries: one as a grid's client, one with embedded members of a grid, and one with stock members.
 * They share one idle wait and one restart, so the tests of this class run in order.
 */
@Tag("slow")
@Tag("gate")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LibrariesIT {

    /** This is longer than a copy stays in memory, and than the short times to live that the libraries set. */
    private static final Duration IDLE = Duration.ofSeconds(8);

    private static final Pattern CACHE_WARNING =
            Pattern.compile("The map '(.*)' is a cache of (\\w+) without a lifetime.*(excluded-maps: .*)");
    private static final String BOOKS = HibernateCache.Book.class.getName() + " of Hibernate";

    private final List<Application> applications = new ArrayList<>();
    private final List<Use> uses = new ArrayList<>();
    private final ListAppender<ILoggingEvent> embeddedLog = new ListAppender<>();
    private HandMadeServer server;
    private Site embedded;
    private ClientOfProcess ofProcess;

    record Use(String name, LibraryFactory factory, Application application, boolean stored) {

        Library library() throws Exception {
            return application.library(factory);
        }

        @Override
        public String toString() {
            return name + ", " + application;
        }
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        // Hibernate's add-on has its own call home, which no member's configuration reaches.
        System.setProperty("hazelcast.phone.home.enabled", "false");
        server = HandMadeServer.start("max_connections = 200");
        add(Site.create("stock", folder, server), EmbeddedMembers.stock(), false);
        embedded = Site.create("embedded", folder, server);
        add(embedded, EmbeddedMembers.ofGrid(embedded), true);
        Site client = Site.create("client", folder, server);
        ofProcess = new ClientOfProcess(client);
        add(client, ofProcess, true);
        embeddedLog.start();
        ((Logger) LoggerFactory.getLogger("io.throughline.mapstore.feature.caches")).addAppender(embeddedLog);
    }

    private void add(Site site, Deployment deployment, boolean stored) {
        Application application = new Application(site, deployment);
        applications.add(application);
        uses.add(new Use("Hibernate", HibernateCache::new, application, stored));
        uses.add(new Use("Spring's cache", (hazelcast, unused) -> new SpringCache(hazelcast), application, stored));
        uses.add(new Use("Spring Session", (hazelcast, unused) -> SpringSessions.open(hazelcast), application, stored));
        uses.add(new Use("Bucket4j", (hazelcast, unused) -> new RateLimits(hazelcast), application, stored));
        uses.add(new Use("hazelcast-wm", WebSessions::new, application, stored));
        uses.add(new Use("JCache", (hazelcast, unused) -> new JCaches(hazelcast), application, stored));
        uses.add(new Use("ShedLock", (hazelcast, unused) -> new JobLocks(hazelcast), application, stored));
        uses.add(new Use("MyBatis", MyBatisCache::new, application, stored));
        if (deployment instanceof EmbeddedMembers) {
            uses.add(new Use("Vert.x", (hazelcast, unused) -> new VertxCluster(hazelcast), application, stored));
        }
    }

    List<Use> uses() {
        return uses;
    }

    List<Use> usesAfterIdleSeconds() throws InterruptedException {
        Thread.sleep(IDLE.toMillis());
        return uses;
    }

    @Test
    @Order(1)
    void the_clusters_start() {
        startApplications();
    }

    @ParameterizedTest
    @MethodSource("uses")
    @Order(2)
    void a_library_works(Use use) {
        assertThatCode(() -> use.library().firstUse()).as("%s", use).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @MethodSource("usesAfterIdleSeconds")
    @Order(3)
    void a_library_works_after_idle_seconds(Use use) {
        assertThatCode(() -> use.library().afterIdleSeconds()).as("%s", use).doesNotThrowAnyException();
    }

    /** The other maps have a lifetime, or are no caches. */
    @Test
    @Order(4)
    void embedded_members_warn_of_each_cache_without_a_lifetime_and_name_a_line_that_works() throws IOException {
        List<MatchResult> warnings = cacheWarnings(embeddedLog.list.stream().map(ILoggingEvent::getFormattedMessage));

        assertThat(warnings.stream().map(LibrariesIT::cacheOf).distinct())
                .containsExactlyInAnyOrder(BOOKS, "passwords of Spring", "searches of Spring", "shelves of MyBatis");
        String yaml = Files.readString(embedded.folder().resolve("throughline.yaml"));
        for (MatchResult warning : warnings) {
            Path changed = Files.writeString(embedded.folder().resolve("changed.yaml"), yaml + warning.group(3));
            assertThat(new GridConfigReader().read(changed).map(warning.group(1)))
                    .isEmpty();
        }
    }

    /** Nothing that a client sends shows that the passwords are a cache, because their keys and values are strings. */
    @Test
    @Order(4)
    void a_member_warns_once_of_each_cache_of_a_client_whose_entries_show_the_library() throws IOException {
        assertThat(cacheWarnings(ofProcess.memberLog().stream()).stream().map(LibrariesIT::cacheOf))
                .containsExactlyInAnyOrder(BOOKS, "searches of Spring", "shelves of MyBatis");
    }

    private static List<MatchResult> cacheWarnings(Stream<String> log) {
        return log.flatMap(line -> CACHE_WARNING.matcher(line).results()).toList();
    }

    private static String cacheOf(MatchResult warning) {
        return warning.group(1) + " of " + warning.group(2);
    }

    @Test
    @Order(5)
    void the_clusters_and_the_database_restart() throws Exception {
        stopApplications();
        ofProcess.addFurtherJars();
        server.stop();
        server.startAgain();
        startApplications();
    }

    @ParameterizedTest
    @MethodSource("uses")
    @Order(6)
    void a_library_works_after_a_restart(Use use) {
        assertThatCode(() -> use.library().afterRestart(use.stored()))
                .as("%s", use)
                .doesNotThrowAnyException();
    }

    @Test
    @Order(6)
    void a_member_reads_the_objects_of_an_add_on_in_member_jars() {
        IMap<String, Object> map = ofProcess.client().getMap("hibernate-entries");
        map.set("entry", new CacheEntryImpl(new Serializable[] {"state"}, "Order", 1));
        map.set("other", new CacheEntryImpl(new Serializable[] {"state"}, "Customer", 1));

        assertThat(map.keySet(Predicates.equal("subclass", "Order"))).containsExactly("entry");
    }

    @AfterAll
    void stop() {
        try {
            stopApplications();
        } finally {
            server.close();
        }
    }

    private void startApplications() {
        Assertions.assertAll(applications.stream().<Executable>map(application -> application::start));
    }

    private void stopApplications() {
        Assertions.assertAll(applications.stream().<Executable>map(application -> application::stop));
    }
}
