package io.throughline.member.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.SerializationConfig;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import io.throughline.member.process.ExitCode;
import io.throughline.member.process.MemberStartException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberJarsTest {

    private static final String FACTORIES = "com.hazelcast.DataSerializerHook";
    private static final String SERIALIZERS = "com.hazelcast.SerializerHook";

    private static final String FACTORY_HOOK = """
            implements com.hazelcast.internal.serialization.DataSerializerHook, DataSerializableFactory {
                public int getFactoryId() { return 7; }
                public DataSerializableFactory createFactory() { return this; }
                public IdentifiedDataSerializable create(int type) { return null; }
            }
            """;

    private static final String NEGATIVE_HOOK = """
            implements SerializerHook<java.net.URI>, ByteArraySerializer<java.net.URI> {
                public Class<java.net.URI> getSerializationType() { return java.net.URI.class; }
                public boolean isOverwritable() { return true; }
                public Serializer createSerializer() { return this; }
                public int getTypeId() { return -205; }
                public byte[] write(java.net.URI value) { return value.toString().getBytes(); }
                public java.net.URI read(byte[] bytes) { return java.net.URI.create(new String(bytes)); }
            }
            """;

    @TempDir
    Path config;

    private Path folder;

    @BeforeEach
    void createFolder() throws IOException {
        folder = Files.createDirectory(config.resolve("member-jars"));
    }

    @Test
    void without_jars_the_member_keeps_its_class_loader() throws IOException {
        Files.writeString(folder.resolve("README"), "text");
        Files.writeString(folder.resolve("._shop.jar"), "what macOS leaves beside a file");

        assertThat(MemberJars.load(folder, new SerializationConfig())).isEmpty();
        assertThat(MemberJars.load(config.resolve("absent"), new SerializationConfig()))
                .isEmpty();
    }

    @Test
    void the_first_jar_by_name_wins() throws IOException {
        jar("b.jar", "which");
        jar("a 1.jar", "which");

        try (InputStream which =
                MemberJars.load(folder, new SerializationConfig()).orElseThrow().getResourceAsStream("which")) {
            assertThat(which).hasContent("a 1.jar");
        }
    }

    @Test
    void a_jar_that_is_removed_after_the_start_is_still_searched() throws IOException {
        Path jar = jar("shop.jar", "which");
        ClassLoader loader = MemberJars.load(folder, new SerializationConfig()).orElseThrow();

        Files.delete(jar);

        assertThat(loader.getResource("which")).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 60})
    void an_empty_or_truncated_jar_is_refused(int length) throws IOException {
        Path jar = jar("shop.jar", "Shop.class");
        Files.write(jar, Arrays.copyOf(Files.readAllBytes(jar), length));

        assertRefused(jar + " is not a jar, or is damaged");
    }

    @Test
    void a_jar_that_cannot_be_read_is_refused() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("shop.jar"), config.resolve("gone.jar"));

        assertRefused(link + " is not a file that this user can read");
    }

    @Test
    void an_executable_spring_boot_jar_is_refused() throws IOException {
        jar("shop.jar", "BOOT-INF/classes/Shop.class");

        assertRefused("Use the ordinary jar");
    }

    @Test
    void a_file_in_place_of_the_folder_is_refused() throws IOException {
        Files.delete(folder);
        Files.writeString(folder, "a jar that was copied before the folder existed");

        assertRefused(folder + " is not a folder");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "member-jars", "member-jars/shop.jar"})
    void what_every_user_can_write_to_is_refused(String name) throws IOException {
        jar("shop.jar", "Shop.class");
        Files.setPosixFilePermissions(config.resolve(name), PosixFilePermissions.fromString("rwxrwxrwx"));

        assertRefused("every user can write to " + config.resolve(name) + ",");
    }

    @Test
    void a_merged_service_file_keeps_only_the_hooks_of_add_ons_and_of_the_user() throws Exception {
        String services = "META-INF/services/com.hazelcast.SomeHook";
        jar("fat #1.jar", services, """
                com.hazelcast.map.impl.HookOfAnotherVersion
                com.hazelcast.web.WebDataSerializerHook
                  io.throughline.HookOfAnotherVersion # with a comment
                com.hazelcast.com.fasterxml.ShadedHook
                com.example.Hook
                """);

        URL file = MemberJars.load(folder, new SerializationConfig())
                .orElseThrow()
                .getResources(services)
                .nextElement();

        assertThat(file.toURI()).hasScheme("jar");
        try (InputStream lines = file.openStream()) {
            assertThat(lines).hasContent("com.hazelcast.web.WebDataSerializerHook\ncom.example.Hook");
        }
    }

    @Test
    void a_factory_that_the_settings_name_replaces_its_hook() throws Exception {
        hookJar("hook.jar", FACTORIES, "Hook", FACTORY_HOOK);
        SerializationConfig same = new SerializationConfig().addDataSerializableFactoryClass(7, "Hook");
        SerializationConfig other = new SerializationConfig().addDataSerializableFactoryClass(8, "Hook");
        var service = new DefaultSerializationServiceBuilder().setConfig(same);

        service.setClassLoader(MemberJars.load(folder, same).orElseThrow()).build();

        assertThatThrownBy(() -> new DefaultSerializationServiceBuilder()
                        .setConfig(same)
                        .setClassLoader(MemberJars.load(folder, other).orElseThrow())
                        .build())
                .as("a factory with another id leaves the hook in place")
                .hasMessageContaining("[7] is already registered");
    }

    @Test
    void the_serializer_of_an_add_on_keeps_its_negative_id_and_its_bytes() throws IOException {
        hookJar("add-on.jar", SERIALIZERS, "com.hazelcast.addon.Hook", NEGATIVE_HOOK);
        SerializationConfig settings = new SerializationConfig();
        ClassLoader loader = MemberJars.load(folder, settings).orElseThrow();
        SerializationService service = new DefaultSerializationServiceBuilder()
                .setConfig(settings)
                .setClassLoader(loader)
                .build();

        Data data = service.toData(URI.create("a"));

        assertThat(data.getType()).isEqualTo(-205);
        assertThat(data.toByteArray()).hasSize(13).endsWith(0, 0, 0, 1, 'a');
        assertThat(service.<URI>toObject(data)).hasToString("a");
    }

    @Test
    void a_negative_id_of_the_users_own_is_refused() throws IOException {
        Path jar = hookJar("shop.jar", SERIALIZERS, "com.example.Hook", NEGATIVE_HOOK);

        assertRefused(jar + " has the serialization hook com.example.Hook, which has the type id -205. Give it");
    }

    @Test
    void two_hooks_with_one_id_are_refused_with_both_jars() throws IOException {
        Path first = hookJar("a.jar", FACTORIES, "First", FACTORY_HOOK);
        Path second = hookJar("b.jar", FACTORIES, "Second", FACTORY_HOOK);

        assertRefused(second + " has the serialization hook Second, which has the id 7, as First in " + first);
    }

    @Test
    void a_hook_that_lacks_a_dependency_is_refused() throws IOException {
        Path jar = hookJar("shop.jar", FACTORIES, "Hook", "extends Library " + FACTORY_HOOK + "class Library {}");

        assertRefused(jar
                + " has the serialization hook Hook, which can't be loaded (java.lang.NoClassDefFoundError: Library)");
    }

    /** Compiles a hook, and writes a jar with that class alone and its service file. */
    private Path hookJar(String name, String service, String hook, String body) throws IOException {
        int dot = hook.lastIndexOf('.');
        String simpleName = hook.substring(dot + 1);
        Path source = Files.writeString(
                config.resolve(simpleName + ".java"),
                (dot < 0 ? "" : "package " + hook.substring(0, dot) + ";")
                        + "import com.hazelcast.nio.serialization.*; public class " + simpleName + " " + body);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        Path file = folder.resolve(name);
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            jar.putNextEntry(new JarEntry(hook.replace('.', '/') + ".class"));
            Files.copy(config.resolve(simpleName + ".class"), jar);
            jar.putNextEntry(new JarEntry("META-INF/services/" + service));
            jar.write((hook + " # ours").getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private void assertRefused(String text) {
        assertThatThrownBy(() -> MemberJars.load(folder, new SerializationConfig()))
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        MemberStartException.class,
                        refusal -> assertThat(refusal.exitCode()).isEqualTo(ExitCode.CONFIG));
    }

    /** Writes a jar with one entry, which holds the jar's name. */
    private Path jar(String name, String entry) throws IOException {
        return jar(name, entry, name);
    }

    private Path jar(String name, String entry, String content) throws IOException {
        Path file = folder.resolve(name);
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            jar.putNextEntry(new JarEntry(entry));
            jar.write(content.getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }
}
