package io.throughline.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Configuration;

/** What Spring Boot says where the grid keeps an application from starting. */
class StartFailuresTest {

    @EnableAutoConfiguration
    static class Application {}

    @Configuration
    static class HasAnotherHazelcast {
        HasAnotherHazelcast() {
            HazelcastVersion.check("5.5.0");
        }
    }

    @Configuration
    static class IsRefused {
        IsRefused() {
            throw new RefusedException(ErrorCode.KEY_INVALID, "the key is empty.", null);
        }
    }

    @TempDir
    private Path folder;

    @BeforeEach
    void noneYet() {
        ReportedFailure.take();
    }

    @Test
    void a_file_that_is_missing() {
        assertThat(failure(Application.class, "client"))
                .contains("Description: " + folder.resolve("hazelcast-client.yaml") + " is missing")
                .contains("Action: ", "throughline.file=" + folder.resolve("throughline.yaml"));
    }

    @Test
    void a_hazelcast_setting_that_is_misspelt() throws IOException {
        Files.writeString(folder.resolve("hazelcast-client.yaml"), "hazelcast-client: {cluster-nam: throughline}\n");

        assertThat(failure(Application.class, "client"))
                .contains("Description: " + folder.resolve("hazelcast-client.yaml") + ": ", "cluster-nam");
    }

    @Test
    void a_key_that_is_misspelt() throws IOException {
        Files.writeString(folder.resolve("throughline.yaml"), "shard: {}\n");

        assertThat(failure(Application.class, "member"))
                .contains(
                        "Description: " + folder.resolve("throughline.yaml"),
                        "shard: unknown key; did you mean shards?");
    }

    @Test
    void a_mode_that_there_is_not() {
        assertThat(failure(Application.class, "server")).contains("throughline.mode", "CLIENT", "MEMBER");
    }

    @Test
    void a_hazelcast_that_spring_boot_has_chosen() {
        assertThat(failure(HasAnotherHazelcast.class, "client"))
                .contains("Description: Hazelcast 5.5.0 is on the class path, and the grid needs 5.7.")
                .contains("<hazelcast.version>5.7.0</hazelcast.version>", "extra[\"hazelcast.version\"] = \"5.7.0\"")
                .contains("<dependencyManagement>", "<artifactId>hazelcast</artifactId><version>5.7.0</version>");
    }

    @Test
    void a_boot_before_3_2() {
        Stream.of("3.4.4", "3.4.13", "3.5.0", "3.10.1", "4.0.0-M1", null).forEach(BootVersion::check);

        for (String old : List.of("2.7.18", "3.0.13", "3.3.13", "3.4.3")) {
            assertThatThrownBy(() -> BootVersion.check(old)).hasMessageContainingAll(old, "needs 3.4.4 or newer");
        }
    }

    @Test
    void an_operation_that_the_grid_refuses() {
        assertThat(failure(IsRefused.class, "client"))
                .contains("Description: [REFUSED KEY_INVALID] the key is empty.\nAction: Nothing was stored.");
    }

    private String failure(Class<?> application, String mode) {
        assertThatThrownBy(() -> new SpringApplicationBuilder(application)
                        .web(WebApplicationType.NONE)
                        .run("--throughline.mode=" + mode, "--throughline.file=" + folder.resolve("throughline.yaml")))
                .isInstanceOf(RuntimeException.class);
        return ReportedFailure.take();
    }
}
