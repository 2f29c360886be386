package io.throughline.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PropertiesTest {

    @Test
    void editors_know_every_property_and_what_it_is_for() throws IOException {
        JsonNode metadata = new ObjectMapper()
                .readTree(Path.of("target/classes/META-INF/spring-configuration-metadata.json")
                        .toFile());

        assertThat(metadata.path("properties"))
                .allSatisfy(property ->
                        assertThat(property.path("description").asText()).isNotEmpty())
                .extracting(property -> property.path("name").asText())
                .containsExactly(
                        "throughline.cache.default-time-to-live",
                        "throughline.cache.maps",
                        "throughline.cache.time-to-live",
                        "throughline.cache.transaction-aware",
                        "throughline.file",
                        "throughline.hazelcast-file",
                        "throughline.login.authority",
                        "throughline.login.member-name",
                        "throughline.login.password",
                        "throughline.login.timeout",
                        "throughline.login.user",
                        "throughline.mode",
                        "throughline.near-cache");
    }
}
