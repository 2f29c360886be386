package io.throughline.commands;

import static io.throughline.commands.GeneratedPage.header;
import static io.throughline.commands.GeneratedPage.row;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Generates the manual's tables of metrics and alerts. Names and labels come from docs/public/metrics.txt, which other tests compare with
 * running members and clients. The descriptions are read from the source code, because registering all meters takes a secure grid.
 */
class GeneratedMetricsTest {

    private static final Path ROOT = Path.of("../..");
    private static final List<String> MODULES = List.of("grid-core", "mapstore", "grid-member", "resilient-map");

    /** A meter's name, with its description as the next argument or later in the same statement. */
    private static final Pattern METER =
            Pattern.compile("\"(throughline\\.[a-z.]+)\"(?:,|[^;]*?\\.description\\()\\s*\"([^\"]+ [^\"]+)\"");

    private final GeneratedPage page = new GeneratedPage("reference/metrics.md");

    @Test
    void the_page_describes_every_public_metric_as_its_meter_does() throws IOException {
        Map<String, String> descriptions = descriptionsByStem();

        page.assertHolds("members", table("throughline_", descriptions));
        page.assertHolds("clients", table("throughline.", descriptions));
    }

    @Test
    void the_page_lists_every_alert() throws IOException {
        JsonNode rules = new YAMLMapper().readTree(Files.readString(ROOT.resolve("config/prometheus/alerts.yaml")));
        StringBuilder table = new StringBuilder(header("alert", "after", "message"));
        for (JsonNode rule : rules.findParents("alert")) {
            String message = rule.requiredAt("/annotations/summary")
                    .asText()
                    .replaceAll("\\{\\{ \\$labels\\.(\\w+) }}", "*$1*")
                    .replaceAll("\\{\\{ \\$value.*?}}", "*N*")
                    .replaceAll(" \\(docs/.*\\)", "");
            table.append(row(
                    "`" + rule.path("alert").asText() + "`", rule.path("for").asText("0s"), message));
        }

        page.assertHolds("alerts", table.toString());
    }

    private static String table(String prefix, Map<String, String> descriptions) throws IOException {
        List<String> metrics = Files.readAllLines(ROOT.resolve("docs/public/metrics.txt")).stream()
                .filter(series -> series.startsWith(prefix))
                .map(series -> series.replaceAll("_(bucket|count|max|sum)\\{", "_*{")
                        .replaceAll(",(member|le)\\b|\\bmember\\b,?", "")
                        .replace("{}", ""))
                .distinct()
                .toList();
        StringBuilder table = new StringBuilder(header("metric", "meaning"));
        for (String metric : metrics) {
            String description = descriptions.getOrDefault(stem(metric), "");
            assertThat(description)
                    .as("the description of %s, which must follow the meter's full name in one of %s", metric, MODULES)
                    .isNotEmpty();
            table.append(
                    row("`" + metric + "`", Character.toUpperCase(description.charAt(0)) + description.substring(1)));
        }
        return table.toString();
    }

    private static Map<String, String> descriptionsByStem() throws IOException {
        Map<String, String> descriptions = new HashMap<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    String withLiteralsJoined = Files.readString(file).replaceAll("\"\\s+\\+ \"", "");
                    METER.matcher(withLiteralsJoined)
                            .results()
                            .forEach(meter -> descriptions.put(stem(meter.group(1)), meter.group(2)));
                }
            }
        }
        return descriptions;
    }

    /** Returns what a meter's names in Micrometer and in Prometheus have in common. */
    private static String stem(String name) {
        return name.replace('.', '_').replaceFirst("(_seconds|_bytes)?(_total|_\\*)?(\\{.*)?$", "");
    }
}
