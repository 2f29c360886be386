package io.throughline.bench.compare.cost;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Counters that members tell in Prometheus' text format. Immutable. */
final class Metrics {

    private final List<String> lines;

    /** Asks each member once. */
    Metrics(List<String> healthUrls) {
        this.lines = healthUrls.stream().flatMap(url -> text(url).lines()).toList();
    }

    /** Adds up all members' series that have these labels, each written as {@code name="value"}. */
    long sum(String counter, String... labels) {
        return Math.round(lines.stream()
                .filter(line ->
                        line.startsWith(counter) && Arrays.stream(labels).allMatch(line::contains))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum());
    }

    private static String text(String healthUrl) {
        try (InputStream page =
                URI.create(healthUrl).resolve("/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(healthUrl + " doesn't tell its metrics", e);
        }
    }
}
