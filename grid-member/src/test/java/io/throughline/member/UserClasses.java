package io.throughline.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/** Compiles src/test/resources/user-classes, so that those classes are on no class path of a test or a member. */
final class UserClasses {

    private static final Path SOURCES = Path.of("src", "test", "resources", "user-classes");

    private final Path folder;

    UserClasses(Path folder) {
        this.folder = folder;
        run(
                "javac",
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                folder.resolve("classes").toString(),
                SOURCES.resolve("Shop.java").toString(),
                SOURCES.resolve("Cart.java").toString(),
                SOURCES.resolve("OtherVersion.java").toString());
    }

    /** Returns a loader of all classes, for the client. Call it before {@link #packForMember}. */
    URLClassLoader forClient() throws IOException {
        Path jar = pack(folder.resolve("client.jar"));
        return new URLClassLoader(new URL[] {jar.toUri().toURL()}, UserClasses.class.getClassLoader());
    }

    /** Writes a fat jar that lacks one class. Its copies of the member's libraries are broken, so a member that used them would fail. */
    void packForMember(Path jar) throws IOException {
        Files.delete(folder.resolve("classes/com/example/shop/Shop$Missing.class"));
        add("com/hazelcast/map/EntryProcessor.class", "broken");
        add("com/fasterxml/jackson/databind/ObjectMapper.class", "broken");
        add("javax/cache/Caching.class", "broken");
        add("META-INF/services/com.hazelcast.SerializerHook", "io.throughline.HookOfAnotherVersion");
        pack(jar);
    }

    private void add(String name, String content) throws IOException {
        Path file = folder.resolve("classes").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    private Path pack(Path jar) {
        run(
                "jar",
                "--create",
                "--file",
                jar.toString(),
                "-C",
                folder.resolve("classes").toString(),
                ".");
        return jar;
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .as("the exit code of %s", tool)
                .isZero();
    }
}
