package io.throughline.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** Checks every service of docker-compose.yml, alone and under each overlay. It needs no engine. */
class ComposeServicesIT {

    private static final Path BASE = Path.of("../../docker-compose.yml");

    @Test
    void our_images_are_built_and_never_pulled() throws IOException {
        for (Path overlay : files()) {
            Map<String, Map<String, Object>> services = services(BASE);
            services(overlay)
                    .forEach((name, keys) -> services.computeIfAbsent(name, added -> new HashMap<>())
                            .putAll(keys));
            List<Object> built = services.values().stream()
                    .filter(service -> service.containsKey("build"))
                    .map(service -> service.get("image"))
                    .toList();

            assertThat(built).isNotEmpty();
            services.forEach((name, service) -> {
                if (service.containsKey("build")
                        || String.valueOf(service.get("image")).contains("throughline")) {
                    assertThat(service).as("%s in %s", name, overlay).containsEntry("pull_policy", "never");
                    assertThat(built).as("%s in %s", name, overlay).contains(service.get("image"));
                }
            });
        }
    }

    @Test
    void every_node_mounts_the_repository_of_the_backups() throws IOException {
        assertThat(services(BASE).values())
                .filteredOn(service -> "throughline/patroni".equals(service.get("image")))
                .isNotEmpty()
                .allSatisfy(node -> assertThat(String.valueOf(node.get("volumes")))
                        .contains("${BACKUP_VOLUME:-backups}:/var/lib/pgbackrest"));
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(Path.of(".."))) {
            return Stream.concat(
                            Stream.of(BASE),
                            files.filter(file -> file.toString().endsWith(".yml")))
                    .toList();
        }
    }

    private static Map<String, Map<String, Object>> services(Path file) throws IOException {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(1000);
        // Only Compose knows this tag.
        Map<String, Map<String, Map<String, Object>>> yaml =
                new Yaml(options).load(Files.readString(file).replace("!reset", ""));
        return yaml.getOrDefault("services", Map.of());
    }
}
