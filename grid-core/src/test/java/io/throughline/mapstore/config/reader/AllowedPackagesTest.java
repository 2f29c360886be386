package io.throughline.mapstore.config.reader;

import static io.throughline.mapstore.config.reader.SettingsFolder.SHORTEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.GridConfigException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedPackagesTest {

    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(strings = {"com.example", "shop", "app", "javalin.app", "io.github.ann", "uk.co.shop", "com.sunny.v2"})
    void a_package_of_the_user_is_accepted(String name) {
        assertThat(read(name)).containsExactly(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "", "java.", "com.example.*", ".com", "com..example", "com.1st", "[", "com/example"})
    void what_is_no_package_name_is_refused(String name) {
        assertThatThrownBy(() -> read(name))
                .isInstanceOf(GridConfigException.class)
                .hasMessageContainingAll("allowed-packages[0]", "a package name without wildcards");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "com",
                "de",
                "uk.co",
                "io.github",
                "java",
                "java.net",
                "javax.management",
                "com.sun.rowset",
                "ch.qos",
                "org.springframework",
                "org.springframework.sessions",
                "org.springframework.core",
                "org.hibernate",
                "com.sun.rowset.JdbcRowSetImpl",
                "org.apache.commons.collections.functors.InvokerTransformer",
                "com.hazelcast.jet",
                "org.apache.commons.collections"
            })
    void a_package_that_covers_other_peoples_classes_is_refused(String name) {
        assertThatThrownBy(() -> read(name))
                .isInstanceOf(GridConfigException.class)
                .hasMessageContainingAll("allowed-packages[0]", "Name only your own packages");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.springframework.session",
                "org.springframework.security.core",
                "com.hazelcast.web",
                "org.springframework.web.servlet.FlashMap",
                "java.net.URL",
                "scala.None$"
            })
    void the_data_of_a_library_or_a_single_class_is_accepted(String name) {
        assertThat(read(name)).containsExactly(name);
    }

    private List<String> read(String name) {
        return new SettingsFolder(temp)
                .read(SHORTEST + "allowed-packages: ['" + name + "']\n")
                .allowedPackages();
    }
}
