package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.localmembers.MemberProcess;
import io.throughline.mapstore.CompositeKey;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;

/** Resilient clients of several releases, which overwrite and read each other's entries. Not thread-safe. */
final class ResilientClients implements AutoCloseable {

    /** A cache, a plain map, and a user's table whose key has two columns. */
    static final String DECLARATIONS = """
              offers: {value-format: json}
              drafts: {value-format: json, semantics: plain}
              lines: {table: lines, shard: shard-1, value-format: json}
            """;

    static final String CREATE_TABLE = """
            CREATE TABLE lines (invoice bigint, line integer, round integer, PRIMARY KEY (invoice, line));
            GRANT SELECT, INSERT, UPDATE, DELETE ON lines TO throughline""";

    private static final List<String> MAPS = List.of("offers", "drafts", "lines");

    /** With this many keys, each member owns some. */
    private static final int KEYS = 40;

    private final GridFolder folder;
    private final String password;
    private final HazelcastInstance stockClient;
    private final List<AutoCloseable> applications = new ArrayList<>();
    private int round;

    ResilientClients(GridFolder folder, String password, HazelcastInstance stockClient) {
        this.folder = folder;
        this.password = password;
        this.stockClient = stockClient;
    }

    void connectTodays() {
        applications.add(new ResilientApplication(folder.memberAddresses(), folder.configDirectory(), password));
    }

    /** The release gets its own copy of Hazelcast too, because that finds the serializer of attempts through its class loader. */
    void connect(List<Path> release) throws IOException, ReflectiveOperationException {
        List<URL> classPath = new ArrayList<>();
        for (Path entry : release) {
            classPath.add(entry.toUri().toURL());
        }
        classPath.add(
                ResilientApplication.class.getProtectionDomain().getCodeSource().getLocation());
        ClassLoader loader = new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        applications.add(within(loader, () -> (AutoCloseable) loader.loadClass(ResilientApplication.class.getName())
                .getConstructor(List.class, Path.class, String.class)
                .newInstance(folder.memberAddresses(), folder.configDirectory(), password)));
    }

    /** Each client writes every map through the members, and then directly. */
    void takeTurns() throws ReflectiveOperationException {
        for (String map : MAPS) {
            for (Object writer : applications) {
                putThroughMembers(writer, map);
                Map<String, String> entries = nextEntries();
                call(writer, "writeDirectly", map, entries);
                assertAllRead(map, entries);
            }
        }
    }

    /** A fallback would hide that a member cannot take this client's attempts. A slow machine causes some, so those are repeated. */
    private void putThroughMembers(Object writer, String map) {
        Map<String, String> entries = nextEntries();
        Map<String, String> left = new HashMap<>(entries);
        patiently().untilAsserted(() -> {
            left.keySet().retainAll((List<?>) call(writer, "putAll", map, left));
            assertThat(left).as("keys of %s that no member has taken", map).isEmpty();
        });
        assertAllRead(map, entries);
    }

    /** The clients overwrite each other while a member is frozen. It then finds their attempts, which must change nothing. */
    void fallBackFrom(MemberProcess member) throws ReflectiveOperationException {
        Map<String, String> last = Map.of();
        member.pause();
        try {
            for (Object writer : applications) {
                last = nextEntries();
                assertThat((List<?>) call(writer, "putAll", "lines", last)).isNotEmpty();
            }
        } finally {
            member.resume();
        }
        stockClient.getMap("lines").evictAll();
        assertAllRead("lines", last);
    }

    /** Other clients see a direct write only after its eviction. */
    private void assertAllRead(String name, Map<String, String> entries) {
        IMap<String, Object> map = stockClient.getMap(name);
        patiently().untilAsserted(() -> {
            Map<String, String> found = new HashMap<>();
            map.getAll(entries.keySet()).forEach((key, value) -> found.put(key, value.toString()));
            assertThat(found).as(name).isEqualTo(entries);
            for (Object reader : applications) {
                assertThat(call(reader, "getAll", name, entries)).as(name).isEqualTo(entries);
            }
        });
    }

    private Map<String, String> nextEntries() {
        round++;
        return IntStream.range(0, KEYS)
                .boxed()
                .collect(toMap(
                        line -> CompositeKey.of(17, line),
                        line -> "{\"invoice\":17,\"line\":" + line + ",\"round\":" + round + "}"));
    }

    private static ConditionFactory patiently() {
        return await();
    }

    private static Object call(Object application, String method, String map, Map<String, String> entries)
            throws ReflectiveOperationException {
        Class<?> type = application.getClass();
        return within(
                type.getClassLoader(),
                () -> type.getMethod(method, String.class, Map.class).invoke(application, map, entries));
    }

    private interface Reflection<T> {
        T run() throws ReflectiveOperationException;
    }

    /** Hazelcast and HikariCP also load classes through the calling thread's class loader. */
    private static <T> T within(ClassLoader loader, Reflection<T> work) throws ReflectiveOperationException {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            return work.run();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Override
    public void close() {
        assertThat(applications).allSatisfy(AutoCloseable::close);
    }
}
