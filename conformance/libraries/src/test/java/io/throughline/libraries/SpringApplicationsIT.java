package io.throughline.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.libraries.Shop.Run;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.localpostgres.internal.PortClaims;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.InjectSoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Spring Boot application adds the starter. It then uses a grid, as a member and as a client, and nothing else in it has changed. */
@ExtendWith(SoftAssertionsExtension.class)
class SpringApplicationsIT {

    /** Throughline, Hazelcast, and Micrometer with what it needs. */
    private static final String ADDED_LIBRARY =
            "(throughline-spring-boot-starter|grid-client|grid-tls|mapstore|hazelcast|micrometer-core|HdrHistogram|LatencyUtils)-\\d.*";

    /**
     * The starter's beans, Boot's for Hazelcast, and the application's class that uses the grid. Boot 4 also loads its cache metrics when
     * it first finds Micrometer, and they do nothing without a registry.
     */
    private static final String ADDED_FACT =
            "(?i)(bean|configuration) .*(throughline|hazelcast).*|bean (resilientGrid|visits)|grid .*"
                    + "|.*\\.metrics\\.Cache(MeterBinderProviders|MetricsAuto)Configuration";

    @AutoClose
    private final HandMadeServer server = HandMadeServer.start();

    @InjectSoftAssertions
    private SoftAssertions softly;

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void the_oldest_boot_keeps_its_libraries_and_its_behaviour() throws Exception {
        addStarter("3.4.4", "web,flyway-10");
    }

    @ParameterizedTest
    @Tag("soak")
    @CsvSource(
            delimiter = ' ',
            value = {"3.5.16 web,flyway-10", "4.2.1 web,flyway-10,boot-4", "3.4.4 databind", "4.2.1 !web"})
    void another_boot_keeps_its_libraries_and_its_behaviour(String boot, String profiles) throws Exception {
        addStarter(boot, profiles);
    }

    @Test
    @Tag("soak")
    void an_older_boot_is_refused_with_the_version_that_it_needs() throws Exception {
        Shop shop = Shop.build(folder, "3.3.13", "web,flyway-10");

        try (Run run = shop.start("after", Site.create("own", folder, server), "--throughline.mode=member")) {
            assertThat(run.output())
                    .contains("APPLICATION FAILED TO START", "Spring Boot 3.3.13", "needs 3.4.4 or newer")
                    .doesNotContain("Unsupported class file");
        }
    }

    @Test
    @Tag("soak")
    void caches_refuse_a_jackson_that_is_too_old_with_the_version_that_they_need() throws Exception {
        Shop shop = Shop.build(folder, "3.4.4", "old-databind");

        try (Run run = shop.start(
                "after",
                Site.create("own", folder, server),
                newGrid(),
                "--throughline.mode=member",
                "--throughline.cache.maps=prices")) {
            assertThat(run.output()).contains("APPLICATION FAILED TO START", "need Jackson 2.15 or newer");
        }
    }

    private void addStarter(String boot, String profiles) throws Exception {
        boolean web = profiles.startsWith("web");
        Shop shop = Shop.build(folder, boot, profiles);
        assertOnlyAdded(shop.libraries("before"), shop.libraries("after"), ADDED_LIBRARY);

        Site own = Site.create("own", folder, server);
        Set<String> before;
        try (Run run = shop.start("before", own)) {
            before = run.facts();
        }
        if (web) {
            assertThat(before).contains("callback as postgres", "answer to */*: {\"per_cent\":5}");
        }

        String grid = newGrid();
        try (Run member = shop.start("after", own, grid, "--throughline.mode=member")) {
            assertOnlyAdded(before, member.facts(), ADDED_FACT);
            assertThat(member.facts()).contains("grid {MEMBER=plain} resilient");

            try (Run client = shop.start("after", own, grid, "--throughline.cache.maps=prices")) {
                // Boot's own cache backs off, as this application has asked.
                assertOnlyAdded(withoutCaches(before), withoutCaches(client.facts()), ADDED_FACT);
                assertThat(client.facts()).contains("grid {CLIENT=plain, MEMBER=plain} resilient");
                assertThat(client.output()).containsOnlyOnce("The cache 'prices' has no time to live");
            }
        }
        assertThat(server.one("grid", "SELECT count(*) FROM words.entries")).isEqualTo("2");
        assertThat(row("7")).isEqualTo("{\"amount\":9.90,\"since\":\"2024-10-27\",\"note\":\"new\"}");
        if (web) {
            assertThat(row("offer")).isEqualTo("{\"per_cent\":5}");
        }
    }

    /** Returns the argument that names the grid. The declared maps have no tables yet, so an embedded member migrates. */
    private String newGrid() throws Exception {
        int port = PortClaims.untilExit(1).get(0);
        Path file = DropInFolder.init(Site.create("grid", folder, server), port);
        Path members = file.resolveSibling("hazelcast.yaml");
        Files.writeString(members, Files.readString(members).replace("port: 5701", "port: " + port));
        Files.writeString(file.resolveSibling("hazelcast-client.yaml"), """
                hazelcast-client:
                  cluster-name: throughline
                  connection-strategy: {connection-retry: {cluster-connect-timeout-millis: 30000}}
                  network: {cluster-members: ["127.0.0.1:%d"], auto-detection: {enabled: false}}
                """.formatted(port));
        String maps = "\nmaps:\n  words: {value-format: text}\n  prices: {value-format: json}\n";
        Files.writeString(file, Files.readString(file).replace("\nmaps:\n", maps));
        return "--throughline.file=" + file;
    }

    private String row(String key) {
        return server.one("grid", "SELECT value::text FROM prices.entries WHERE key = '" + key + "'");
    }

    private void assertOnlyAdded(Set<String> before, Set<String> after, String allowed) {
        softly.assertThat(without(before, after))
                .as("what the application has lost")
                .isEmpty();
        softly.assertThat(without(after, before).stream().filter(added -> !added.matches(allowed)))
                .as("what the application has gained unasked")
                .isEmpty();
    }

    /** The cache configurations of older Boots come with a bean named java.lang.Object. */
    private static Set<String> withoutCaches(Set<String> facts) {
        return facts.stream()
                .filter(fact -> !fact.matches("(bean|configuration) .*[cC]ache.*|bean java.lang.Object"))
                .collect(Collectors.toSet());
    }

    private static List<String> without(Set<String> all, Set<String> others) {
        return all.stream().filter(one -> !others.contains(one)).sorted().toList();
    }
}
