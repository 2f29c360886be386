package io.throughline.mapstore.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceFilesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"DataSerializerHook", "SerializerHook", "spi.impl.servicemanager.ServiceDescriptorProvider"})
    void a_copy_has_the_lines_of_hazelcast_and_ours(String service) throws IOException {
        assertThat(classesIn("io/throughline/mapstore/hazelcast/com.hazelcast." + service + ".txt"))
                .containsExactlyElementsOf(classesIn("META-INF/services/com.hazelcast." + service));
    }

    /** Leaves out Hazelcast's add-ons, such as hazelcast-sql. */
    private static Set<String> classesIn(String resource) throws IOException {
        Set<String> names = new TreeSet<>();
        for (URL file : Collections.list(ServiceFiles.class.getClassLoader().getResources(resource))) {
            if (file.getPath().matches(".*/hazelcast-[a-z][^/]*[.]jar!.*")) {
                continue;
            }
            try (InputStream content = file.openStream()) {
                new String(content.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .map(line -> line.replaceFirst("#.*", "").strip())
                        .filter(line -> !line.isEmpty())
                        .forEach(names::add);
            }
        }
        return names;
    }
}
