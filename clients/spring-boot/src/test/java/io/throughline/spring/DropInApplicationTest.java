package io.throughline.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.spring.cache.HazelcastCacheManager;
import com.hazelcast.spring.context.SpringManagedContext;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.LocalShardsConfig;
import io.throughline.localpostgres.TemporaryFolder;
import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.FileSystemUtils;

/** Applications that were written for Spring Boot's own Hazelcast member. The grid's folder has no hazelcast.yaml. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class DropInApplicationTest {

    private static final String MEMBER = "--throughline.mode=member";
    private static final String OWN_SETTINGS = """
            hazelcast:
              cluster-name: shop
              network:
                port: {port: 0}
                interfaces: {enabled: true, interfaces: [127.0.0.1]}
                join: {auto-detection: {enabled: false}, multicast: {enabled: false}}
              properties: {hazelcast.socket.bind.any: false, hazelcast.phone.home.enabled: false}
            """;

    record Price(int cents) implements Serializable {}

    @EnableAutoConfiguration
    @EnableCaching
    static class WithFile {}

    @EnableAutoConfiguration
    @EnableCaching
    static class WithConfigBean {
        @Bean
        Config config() {
            return Config.loadFromString(OWN_SETTINGS).setInstanceName("from-bean");
        }
    }

    @EnableAutoConfiguration
    static class WithOwnMember {
        @Bean
        HazelcastInstance own() {
            return Hazelcast.newHazelcastInstance(
                    Config.loadFromString(OWN_SETTINGS).setInstanceName("own"));
        }
    }

    private final Path folder = TemporaryFolder.create("throughline-drop-in-");
    private final LocalShards shards =
            LocalShards.start(LocalShardsConfig.in(folder.resolve("postgres")).withShards(1));
    private final Path resources = Files.createDirectory(folder.resolve("resources"));
    private final Path ownFile = Files.writeString(resources.resolve("hazelcast.yaml"), OWN_SETTINGS);

    DropInApplicationTest() throws IOException {
        Files.writeString(folder.resolve("throughline.yaml"), """
                members: 1
                database: {password-file: %s}
                migration: {password-file: %s}
                shards: {shard-1: {hosts: ["%s"]}}
                undeclared-maps: store
                semantics: plain
                """.formatted(
                        shards.secrets().application(),
                        shards.secrets().owner(),
                        String.join("\", \"", shards.hosts("shard-1"))));
    }

    @Test
    void boots_cache_manager_stays_in_charge_and_its_entries_survive_a_restart() {
        try (ConfigurableApplicationContext first =
                run(WithFile.class, MEMBER, "--spring.hazelcast.config=" + ownFile.toUri())) {
            assertTakenAsByBoot(first.getBean(HazelcastInstance.class).getConfig());
            assertThat(first.getBean(CacheManager.class)).isInstanceOf(HazelcastCacheManager.class);
            prices(first).put(7L, new Price(990));
        }
        try (ConfigurableApplicationContext second = run(WithConfigBean.class, MEMBER)) {
            assertThat(second.getBean(HazelcastInstance.class).getName())
                    .as("Boot does not customize a bean")
                    .isEqualTo("from-bean");
            assertThat(prices(second).get(7L, Price.class)).isEqualTo(new Price(990));
        }
    }

    @Test
    void a_file_on_the_class_path_is_found() throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader =
                        new URLClassLoader(new URL[] {resources.toUri().toURL()}, before);
                var context = new GenericApplicationContext()) {
            thread.setContextClassLoader(loader);
            addCustomizer(context);
            context.refresh();

            Config config = settingsOf(context, Mode.MEMBER).ofMember();

            assertTakenAsByBoot(config);
            assertThat(config.getClassLoader()).isSameAs(loader);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    void a_member_that_the_application_starts_itself_is_refused() {
        assertThatThrownBy(() -> run(WithOwnMember.class).close())
                .hasMessageContaining("did not start the Hazelcast member own");
        assertThat(Hazelcast.getHazelcastInstanceByName("own")).isNull();
    }

    @Test
    void a_members_settings_are_not_ignored_when_the_mode_was_forgotten() {
        assertThatThrownBy(() -> run(WithConfigBean.class)).rootCause().hasMessageContaining("Set throughline.mode");
    }

    /** No client starts here, because one with default settings would look for a cluster for ever. */
    @Test
    void a_client_takes_its_own_file_and_refuses_a_members() throws IOException {
        Path client = Files.writeString(resources.resolve("client.yml"), "hazelcast-client: {cluster-name: shop}");

        assertThat(clientSettings(client).getClusterName()).isEqualTo("shop");
        assertThatThrownBy(() -> clientSettings(ownFile)).hasMessageContaining("set throughline.mode to member");
    }

    @Test
    void contexts_share_a_client_that_has_a_name() throws IOException {
        try (ConfigurableApplicationContext member = run(WithConfigBean.class, MEMBER)) {
            int port = member.getBean(HazelcastInstance.class)
                    .getCluster()
                    .getLocalMember()
                    .getAddress()
                    .getPort();
            Path file = Files.writeString(resources.resolve("named.yml"), """
                    hazelcast-client:
                      cluster-name: shop
                      instance-name: shared
                      network: {cluster-members: ["127.0.0.1:%d"], auto-detection: {enabled: false}}
                    """.formatted(port));
            String settings = "--spring.hazelcast.config=" + file.toUri();
            try (ConfigurableApplicationContext first = run(WithFile.class, settings);
                    ConfigurableApplicationContext second = run(WithFile.class, settings)) {
                assertThat(second.getBean(HazelcastInstance.class)).isSameAs(first.getBean(HazelcastInstance.class));
            }
        }
    }

    private ClientConfig clientSettings(Path file) {
        try (var context = new GenericApplicationContext()) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource(
                            "test",
                            Map.of("spring.hazelcast.config", file.toUri().toString())));
            return settingsOf(context, Mode.CLIENT).ofClient();
        }
    }

    private BootSettings settingsOf(GenericApplicationContext context, Mode mode) {
        return new BootSettings(
                context,
                new ThroughlineProperties(
                        mode, folder, null, new ThroughlineProperties.Cache(List.of(), Map.of(), Duration.ZERO)));
    }

    private static void assertTakenAsByBoot(Config config) {
        assertThat(config.getClusterName()).isEqualTo("shop");
        assertThat(config.getInstanceName()).isEqualTo("customized");
        assertThat(config.getManagedContext()).isInstanceOf(SpringManagedContext.class);
    }

    private static Cache prices(ConfigurableApplicationContext application) {
        return Objects.requireNonNull(application.getBean(CacheManager.class).getCache("prices"));
    }

    private ConfigurableApplicationContext run(Class<?> application, String... arguments) {
        return new SpringApplicationBuilder(application)
                .web(WebApplicationType.NONE)
                .properties("throughline.file=" + folder.resolve("throughline.yaml"))
                .initializers(DropInApplicationTest::addCustomizer)
                .run(arguments);
    }

    /** It is a proxy, because this class also runs on Boot 4. */
    private static void addCustomizer(ConfigurableApplicationContext context) {
        String place =
                SpringBootVersion.getVersion().startsWith("3") ? "autoconfigure.hazelcast" : "hazelcast.autoconfigure";
        Class<?> type =
                ClassUtils.resolveClassName("org.springframework.boot." + place + ".HazelcastConfigCustomizer", null);
        Object identity = new Object();
        context.getBeanFactory()
                .registerSingleton(
                        "customizer",
                        Proxy.newProxyInstance(
                                type.getClassLoader(),
                                new Class<?>[] {type},
                                (proxy, method, arguments) -> method.getName().equals("customize")
                                        ? ((Config) arguments[0]).setInstanceName("customized")
                                        : method.invoke(identity, arguments)));
    }

    @AfterAll
    void stop() throws IOException {
        shards.close();
        FileSystemUtils.deleteRecursively(folder);
    }
}
