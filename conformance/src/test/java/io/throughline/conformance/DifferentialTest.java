package io.throughline.conformance;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Sends the same random calls to a grid and to stock members without a store. See docs/internals/proofs.md. */
@Tag("gate")
class DifferentialTest {

    /** These seeds reach every table of {@link Setup}. */
    private static final int SCENARIOS_IN_CI = 45;

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> a_grid_has_the_answers_events_and_entries_of_stock_members() throws IOException {
        DropInGrid grid = new DropInGrid(Setup.declarations(), member -> Setup.addMapSettings(member, true));
        Cluster stock = Cluster.ofStockMembers();
        Setup.addMapSettings(stock.member(0).getConfig(), false);
        return seeds().mapToObj(seed -> dynamicTest("seed " + seed, () -> new Scenario(seed, stock, grid).run()))
                .onClose(stock::close)
                .onClose(grid::close);
    }

    private static LongStream seeds() {
        String first = System.getProperty("differential.seed");
        String seconds = System.getProperty("differential.seconds");
        LongStream seeds = LongStream.iterate(first == null ? 1 : Long.parseLong(first), seed -> seed + 1)
                .filter(seed -> Setup.isPlain(seed) || !Boolean.getBoolean("differential.plain"));
        if (seconds == null) {
            return seeds.limit(first == null ? SCENARIOS_IN_CI : 1);
        }
        Instant end = Instant.now().plusSeconds(Long.parseLong(seconds));
        return seeds.takeWhile(seed -> Instant.now().isBefore(end));
    }

    @Test
    void the_limits_page_shows_exactly_the_intended_differences() throws IOException {
        String list = Stream.of(IntendedDifference.values())
                .map(difference -> "* " + difference.description())
                .collect(joining("\n", "\n\n", "\n\n"));

        assertThat(Files.readString(Path.of("../docs/reference/limits.md")).replace("\n  ", " "))
                .contains(list);
    }
}
