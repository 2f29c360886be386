package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.CompactSerializationConfig;
import com.hazelcast.config.SerializationConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.MapInterceptor;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.query.Predicate;
import io.throughline.localmembers.MemberProcess;
import io.throughline.member.GridFolder.MemberConfig;
import io.throughline.member.config.MemberJars;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member of its own, on the shared shards, has a jar in member-jars and one allowed package. */
@ExtendWith(SharedGrid.Once.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class UserClassesTest {

    private static final String DATABASE = "user_classes";
    private static final String SHOP = "com.example.shop.Shop";

    private final GridFolder folder = GridFolder.create(2);
    private final Path jars = folder.configDirectory().resolve("member-jars");
    private final SharedGrid grid;
    private URLClassLoader classes;
    private MemberProcess member;
    private HazelcastInstance client;
    private IMap<String, String> kv;

    UserClassesTest(SharedGrid grid) {
        this.grid = grid;
    }

    @BeforeAll
    void start(@TempDir Path build) throws Exception {
        for (var shard : grid.shards().shards()) {
            grid.sql(shard.name()).update("CREATE DATABASE " + DATABASE + " OWNER throughline_owner");
        }
        writeConfig(folder.configDirectory());
        UserClasses built = new UserClasses(build);
        classes = built.forClient();
        built.packForMember(Files.createDirectory(jars).resolve("shop.jar"));
        member = folder.member(1).start();
        member.awaitReady(PATIENCE);
        client = HazelcastClient.newHazelcastClient(clientConfig());
        kv = client.getMap("kv");
    }

    private void writeConfig(Path directory) throws Exception {
        folder.writeConfig(new MemberConfig(
                directory,
                DATABASE,
                grid.shards(),
                folder.memberAddresses().subList(0, 1),
                yaml -> yaml.replace("    compact-serialization:\n", """
                            data-serializable-factories:
                              - {factory-id: 7, class-name: com.example.shop.Shop$Factory}
                            compact-serialization:
                              serializers:
                                - serializer: com.example.shop.Shop$Serializer
                        """)));
        Files.writeString(
                directory.resolve("throughline.yaml"),
                "members: 1\nallowed-packages: [com.example.shop]\n",
                StandardOpenOption.APPEND);
    }

    private ClientConfig clientConfig() throws Exception {
        ClientConfig config = grid.clientConfigOf(member).setClassLoader(classes);
        CompactSerializationConfig compact = new CompactSerializationConfig()
                .addSerializer((CompactSerializer<?>)
                        classes.loadClass(SHOP + "$Serializer").getConstructor().newInstance())
                .addClass(classes.loadClass(SHOP + "$Reflective"))
                .addClass(classes.loadClass("com.example.shopping.Cart$Reflective"));
        config.getSerializationConfig().setCompactSerializationConfig(compact);
        return config;
    }

    @AfterAll
    void stop() throws Exception {
        if (client != null) {
            client.shutdown();
        }
        if (member != null) {
            member.kill();
        }
        if (classes != null) {
            classes.close();
        }
        folder.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"serializable", "lambda", "identified", "compact", "reflective"})
    void a_processor_from_the_jar_runs_and_its_result_is_stored(String kind) throws Exception {
        kv.set(kind, "before");

        assertThat(kv.executeOnKey(kind, processor(kind))).isEqualTo("before");

        kv.evict(kind);
        assertThat(kv.get(kind)).isEqualTo(kind);
    }

    @Test
    @SuppressWarnings("unchecked")
    void a_predicate_from_the_jar_selects_entries() throws Exception {
        Predicate<String, String> wanted = (Predicate<String, String>) create("predicate");

        // A query sees only memory, from which the entries expire on a slow machine.
        await().untilAsserted(() -> {
            kv.set("selected", "wanted");
            kv.set("other", "unwanted");
            assertThat(kv.keySet(wanted)).containsExactly("selected");
        });
    }

    @Test
    void an_interceptor_from_the_jar_changes_what_is_stored() throws Exception {
        String id = kv.addInterceptor((MapInterceptor) create("interceptor"));
        try {
            kv.set("intercepted", "quiet");
        } finally {
            kv.removeInterceptor(id);
        }

        kv.evict("intercepted");
        assertThat(kv.get("intercepted")).isEqualTo("QUIET");
    }

    @ParameterizedTest
    @CsvSource({
        "missing, com.example.shop.Shop$Missing",
        "missingDependency, Shop$Missing",
        "missingFactory, No DataSerializerFactory registered for namespace: 8",
        "foreign, Resolving class com.example.shopping.Cart is not allowed",
        "foreignLambda, Resolving class com.example.shopping.Cart is not allowed",
        "foreignReflective, GenericRecord cannot be cast"
    })
    void the_refusal_of_a_class_names_the_folder_and_the_setting(String kind, String cause) throws Exception {
        EntryProcessor<String, String, String> processor = processor(kind);
        kv.set(kind, "before");

        assertThatThrownBy(() -> kv.executeOnKey(kind, processor))
                .hasMessageContainingAll(cause, "member-jars", "allowed-packages");
        assertThat(kv.get(kind)).isEqualTo("before");
    }

    @Test
    void a_grid_without_the_folder_and_the_setting_refuses_lambdas_and_says_what_to_do() throws Exception {
        IMap<String, String> plain = grid.client().getMap("kv");
        EntryProcessor<String, String, String> lambda = processor("lambda");

        assertThatThrownBy(() -> plain.executeOnKey(grid.freshKey(), lambda))
                .isInstanceOf(HazelcastSerializationException.class)
                .hasMessageContainingAll("SerializedLambda is not allowed", "member-jars", "allowed-packages");
    }

    @Test
    void a_value_of_a_missing_class_is_refused_for_its_type_since_no_jar_would_help() throws Exception {
        Object value = create("missing");

        assertThatThrownBy(() -> client.getMap("kv").set("value", value))
                .hasMessageContaining("[REFUSED VALUE_TYPE]")
                .hasMessageNotContaining("member-jars");
    }

    @Test
    void the_start_log_names_each_jar_with_its_checksum() {
        assertThat(member.log()).content().containsPattern("member-jars/shop.jar \\(SHA-256 [0-9a-f]{64}\\)");
    }

    @Test
    void the_start_log_says_that_classes_are_ignored() {
        assertThat(member.log()).content().contains("shop.jar has classes in the packages of Hazelcast itself");
    }

    @Test
    void the_members_libraries_win_over_those_in_a_fat_jar() throws Exception {
        ClassLoader loader = MemberJars.load(jars, new SerializationConfig()).orElseThrow();

        assertThat(loader.loadClass("com.fasterxml.jackson.databind.ObjectMapper"))
                .isSameAs(ObjectMapper.class);
        assertThatThrownBy(() -> loader.loadClass("com.hazelcast.map.other.OtherVersion"))
                .isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    void jcache_works_even_if_the_jar_has_a_copy_of_it() throws Exception {
        var doubled = classes.loadClass(SHOP).getMethod("doubledInJCache", HazelcastInstance.class, String.class);

        assertThat(doubled.invoke(null, client, "ab")).isEqualTo("abab");
    }

    @Test
    void a_member_that_lacks_a_configured_factory_does_not_start_and_names_the_folder() throws Exception {
        Path withoutJars = folder.path().resolve("without-jars");
        writeConfig(withoutJars);

        try (MemberProcess refused = folder.member(2, withoutJars).start()) {
            assertThat(resultOf(refused.exitCode())).isEqualTo(78);
            assertThat(refused.log()).content().contains(SHOP, "without-jars/member-jars", "allowed-packages");
        }
    }

    @SuppressWarnings("unchecked")
    private EntryProcessor<String, String, String> processor(String kind) throws ReflectiveOperationException {
        return (EntryProcessor<String, String, String>) create(kind);
    }

    private Object create(String method) throws ReflectiveOperationException {
        return classes.loadClass(SHOP).getMethod(method).invoke(null);
    }
}
