package io.throughline.mapstore.schema;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.config.GridConfigReader;
import java.io.File;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients and the Spring Boot starter check the tables, and have no Flyway. */
class WithoutFlywayTest {

    @Test
    void the_expected_tables_are_known_without_flyway(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("throughline.yaml"), """
                database: {password-file: %s}
                shards: {shard-1: {hosts: ["127.0.0.1:5432"]}}
                maps: {notes: {value-format: text, semantics: plain}}
                """.formatted(
                        Files.writeString(Files.createTempFile(folder, "password", ""), "unused")));
        List<URL> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("flywaydb")) {
                jars.add(Path.of(entry).toUri().toURL());
            }
        }
        try (URLClassLoader loader =
                new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThatThrownBy(() -> loader.loadClass("org.flywaydb.core.Flyway"))
                    .isInstanceOf(ClassNotFoundException.class);
            Method check = loader.loadClass(getClass().getName()).getDeclaredMethod("expect", Path.class);
            check.setAccessible(true);
            check.invoke(null, file);
        }
    }

    static TableCheck expect(Path file) {
        return ExpectedTables.of(new GridConfigReader().read(file).maps().get(0));
    }
}
