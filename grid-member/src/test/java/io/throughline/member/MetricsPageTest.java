package io.throughline.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** docs/operations/metrics.md, beside the names that are promised and the alerts. */
class MetricsPageTest {

    private static final Path PAGE = Path.of("../docs/operations/metrics.md");

    /** Name and labels. */
    private static final Pattern PROMISED = Pattern.compile("(.+?)(?:_(?:bucket|count|max|sum))?\\{(.*)}");

    private static final Pattern ALERT =
            Pattern.compile("- alert: (\\w+)\n(?:\\s+#.*\n)?\\s+expr: .*\n(?:\\s+for: (\\d+)(s|m)\n)?");

    @Test
    void a_row_has_every_metric_that_is_promised_with_its_labels() throws IOException {
        List<String> page = Files.readAllLines(PAGE);

        assertThat(Files.readAllLines(Path.of("../docs/public/metrics.txt"))).allSatisfy(line -> {
            var metric = PROMISED.matcher(line);
            assertThat(metric.matches()).isTrue();
            List<String> wanted = Stream.concat(
                            Stream.of(metric.group(1)),
                            Stream.of(metric.group(2).split(",")))
                    .filter(word -> !List.of("", "member", "le").contains(word))
                    .map(word -> "`" + word + "`")
                    .toList();
            assertThat(page)
                    .as("a row with %s", wanted)
                    .anyMatch(row -> row.startsWith("| `") && wanted.stream().allMatch(row::contains));
        });
    }

    @Test
    void it_names_every_alert_with_how_long_it_waits() throws IOException {
        String page = Files.readString(PAGE);
        List<String> alerts = ALERT.matcher(Files.readString(Path.of("../config/prometheus/alerts.yaml")))
                .results()
                .map(alert -> (alert.group(2) == null
                                ? ""
                                : "for " + alert.group(2) + (alert.group(3).equals("s") ? " s" : " min"))
                        + ": `" + alert.group(1) + "`")
                .toList();

        assertThat(alerts)
                .hasSizeGreaterThan(10)
                .allSatisfy(alert -> assertThat(page).contains(alert));
    }
}
