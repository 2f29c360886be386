package io.throughline.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.bench.compare.cost.Compiling;
import io.throughline.bench.compare.cost.Meter;
import io.throughline.bench.compare.loader.ProofReport;
import io.throughline.bench.compare.loader.StepReport;
import io.throughline.bench.compare.loader.Workload;
import io.throughline.bench.compare.peers.Peer;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ComparisonResultTest {

    private static final Plan PLAN = new Plan(
            List.of(Peer.THROUGHLINE, Peer.JDBC, Peer.NO_STORE),
            List.of(Workload.PUT),
            List.of(64),
            3,
            Duration.ofSeconds(1),
            Duration.ofSeconds(1),
            2,
            31,
            1000,
            200,
            "256m",
            5,
            16,
            false,
            2000,
            Duration.ofSeconds(100));

    private static Measurement measured(int round, Peer peer, long operations) {
        StepReport report = new StepReport(operations, 2, 1, 2, 3, 4, 0, 0, 0, "", 0, 0, 0, List.of());
        return new Measurement(round, peer, Workload.PUT, 64, report, cost(0), Duration.ZERO, false);
    }

    private static Meter cost(double compiling) {
        return new Meter(1, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, compiling, compiling);
    }

    private static Measurement atRate(int round, Peer peer, double p99) {
        StepReport report = new StepReport(5000, 2, 1, p99, 3, 4, 0, 0, 0, "", 0, 0, 0, List.of());
        return new Measurement(round, peer, Workload.OPEN, 0, report, cost(0), Duration.ZERO, false);
    }

    @Test
    void the_chart_of_a_freeze_sums_up_only_the_frozen_time_and_hides_no_failure() {
        List<StepReport.Put> puts = List.of(
                new StepReport.Put(1, 9_000, false),
                new StepReport.Put(6, 10, false),
                new StepReport.Put(7, 100, false),
                new StepReport.Put(10, 1_000, true),
                new StepReport.Put(14, 9_000, false));
        StepReport report = new StepReport(4, 20, 1, 2, 3, 4, 0, 0, 1, "why", 0, 0, 2, puts);

        String chart = FreezeChart.of(
                List.of(Peer.THROUGHLINE, Peer.RESILIENT),
                List.of(new Measurement(
                        0, Peer.THROUGHLINE, Workload.FREEZE, 0, report, cost(0), Duration.ZERO, true)));

        assertThat(chart)
                .containsSubsequence(
                        "median 100 ms, slowest 1.0 s",
                        "3 of 7 puts failed; the member ended",
                        "d='M130 131h0'",
                        "was not measured");
    }

    @Test
    void objects_are_compared_with_text_within_each_round() {
        ComparisonResult outcome = outcome(List.of(
                measured(0, Peer.THROUGHLINE, 1000),
                measured(0, Peer.OBJECTS, 500),
                measured(1, Peer.OBJECTS, 100),
                measured(1, Peer.THROUGHLINE, 100)));

        assertThat(outcome.shareOfText(Peer.OBJECTS, Workload.PUT, 64)).contains(new Spread(0.75, 0.5, 1));
    }

    @Test
    void the_peers_on_a_table_are_compared_with_throughline_on_a_table() {
        ComparisonResult outcome = outcome(List.of(
                measured(0, Peer.THROUGHLINE, 1000), measured(0, Peer.TABLE, 600), measured(0, Peer.TABLE_JDBC, 200)));

        assertThat(outcome.ratio(Peer.TABLE_JDBC, Workload.PUT, 64)).contains(new Spread(3, 3, 3));
    }

    private static ComparisonResult outcome(List<Measurement> measurements) {
        return new ComparisonResult(PLAN, measurements, List.of(), List.of());
    }

    @Test
    void every_round_begins_with_another_peer_and_has_all_of_them() {
        List<List<Peer>> orders = IntStream.range(0, 3).mapToObj(PLAN::order).toList();

        assertThat(orders)
                .extracting(order -> order.get(0))
                .containsExactly(Peer.THROUGHLINE, Peer.JDBC, Peer.NO_STORE);
        assertThat(orders).allSatisfy(order -> assertThat(order).containsExactlyInAnyOrderElementsOf(PLAN.peers()));
    }

    @Test
    void none_always_comes_after_the_same_one() {
        List<Peer> second = PLAN.order(1);

        assertThat(second.indexOf(Peer.JDBC)).isNotEqualTo(second.indexOf(Peer.THROUGHLINE) + 1);
        assertThat(second.indexOf(Peer.NO_STORE)).isNotEqualTo(second.indexOf(Peer.JDBC) + 1);
    }

    @Test
    void entries_in_flight_of_operations_with_a_hundred_are_hundreds() {
        assertThat(PLAN.callers(Workload.PUT_ALL)).containsExactly(100);
        assertThat(PLAN.callers(Workload.PUT)).containsExactly(64);
        assertThat(PLAN.callers(Workload.OPEN)).containsExactly(0);
    }

    @Test
    void the_middle_of_an_even_number_lies_between_its_two() {
        assertThat(Spread.of(List.of(4.0, 1.0, 3.0, 2.0))).isEqualTo(new Spread(2.5, 1, 4));
        assertThat(Spread.of(List.of(5.0, 1.0, 3.0))).isEqualTo(new Spread(3, 1, 5));
    }

    @Test
    void ratios_are_of_the_same_round_and_not_of_the_medians() {
        // The machine is three times as fast in each round as in the one before.
        ComparisonResult outcome = outcome(List.of(
                measured(0, Peer.THROUGHLINE, 2000),
                measured(0, Peer.JDBC, 1000),
                measured(1, Peer.THROUGHLINE, 6000),
                measured(1, Peer.JDBC, 3000),
                measured(2, Peer.JDBC, 9000)));

        assertThat(outcome.ratio(Peer.JDBC, Workload.PUT, 64)).contains(new Spread(2, 2, 2));
        assertThat(outcome.spread(Peer.JDBC, Workload.PUT, 64, Measurement::perSecond))
                .contains(new Spread(1500, 500, 4500));
    }

    @Test
    void at_a_rate_the_tails_are_compared() {
        ComparisonResult outcome = outcome(List.of(
                atRate(0, Peer.THROUGHLINE, 30),
                atRate(0, Peer.JDBC, 10),
                atRate(1, Peer.THROUGHLINE, 20),
                atRate(1, Peer.JDBC, 20)));

        assertThat(outcome.ratio(Peer.JDBC, Workload.OPEN, 0)).contains(new Spread(2, 1, 3));
    }

    @Test
    void a_comparison_that_ended_early_says_what_is_missing() {
        ComparisonResult outcome =
                outcome(List.of(measured(0, Peer.THROUGHLINE, 500), measured(0, Peer.NO_STORE, 1000)));

        assertThat(outcome.stepsMissing()).isEqualTo(7);
        assertThat(TextTable.lines(outcome))
                .contains("NOT MEASURED: 7 of 9 steps")
                .anyMatch(line -> line.startsWith("throughline ") && line.contains("1 of 3 rounds"));
    }

    @Test
    void a_hit_in_a_near_cache_is_not_printed_as_zero() {
        assertThat(TextTable.millis(0.00042, 2)).isEqualTo("0.00042");
        assertThat(TextTable.millis(0.1264, 1)).isEqualTo("0.126");
        assertThat(TextTable.millis(37.94, 1)).isEqualTo("37.9");
    }

    @Test
    void an_empty_read_is_named() {
        StepReport report = new StepReport(10, 2, 1, 2, 3, 4, 0, 0, 0, "", 0, 3, 0, List.of());
        Measurement empty =
                new Measurement(1, Peer.THROUGHLINE, Workload.PUT, 64, report, cost(0), Duration.ZERO, false);

        assertThat(outcome(List.of(empty)).proven()).isFalse();
        assertThat(TextTable.lines(outcome(List.of(empty))))
                .contains("  throughline in round 2, put: 0 stale and 3 empty reads");
    }

    @Test
    void what_was_not_measured_is_empty_and_not_zero() {
        ComparisonResult outcome = outcome(List.of(measured(0, Peer.THROUGHLINE, 2000)));

        assertThat(outcome.spread(Peer.NO_STORE, Workload.PUT, 64, Measurement::perSecond))
                .isEmpty();
        assertThat(outcome.ratio(Peer.NO_STORE, Workload.PUT, 64)).isEmpty();
    }

    @Test
    void one_wrong_row_or_a_node_that_was_not_compared_and_nothing_is_proven() {
        Proof good = new Proof(0, Peer.JDBC, new ProofReport(1000, 3000, 0, List.of(), List.of()));
        Proof wrong = new Proof(1, Peer.JDBC, new ProofReport(1000, 3000, 1, List.of("lost"), List.of()));
        Proof partial = new Proof(1, Peer.JDBC, new ProofReport(1000, 2000, 0, List.of(), List.of("down")));

        assertThat(new ComparisonResult(PLAN, List.of(), List.of(good), List.of()).proven())
                .isTrue();
        assertThat(new ComparisonResult(PLAN, List.of(), List.of(good, wrong), List.of()).proven())
                .isFalse();
        assertThat(new ComparisonResult(PLAN, List.of(), List.of(good, partial), List.of()).proven())
                .isFalse();
    }

    @Test
    void a_limit_is_measured_where_it_is_one() {
        assertThat(PLAN.includes(Peer.NO_STORE, Workload.READ_COLD)).isFalse();
        assertThat(PLAN.includes(Peer.GENERIC, Workload.READ_CACHED)).isFalse();
        assertThat(PLAN.includes(Peer.NO_STORE, Workload.PUT)).isTrue();
    }

    @Test
    void the_page_holds_every_measurement_and_needs_nothing_else() {
        String page = ComparisonHtml.of(outcome(List.of(measured(0, Peer.THROUGHLINE, 4321))));

        assertThat(page)
                .contains("\"operations\":4321")
                .doesNotContain("@MEASURED@")
                .doesNotContain("src=");
    }

    @Test
    void every_report_says_where_compiling_took_a_twentieth_or_more() {
        StepReport report = measured(0, Peer.JDBC, 1).report();
        ComparisonResult outcome = outcome(List.of(
                new Measurement(0, Peer.THROUGHLINE, Workload.PUT, 64, report, cost(0.12), Duration.ZERO, false),
                new Measurement(0, Peer.JDBC, Workload.PUT, 64, report, cost(0.08), Duration.ZERO, false)));

        assertThat(TextTable.lines(outcome))
                .filteredOn(line -> line.contains("NOT WARM"))
                .singleElement()
                .asString()
                .startsWith("throughline")
                .contains("compiling 6.0 %");
        assertThat(ComparisonJson.of(outcome).findValuesAsText("warm")).containsExactly("false", "true");
    }

    @Test
    void a_warm_up_outlasts_one_quiet_slice_between_bursts() {
        WarmUp warmUp = new WarmUp(Duration.ofMinutes(1));
        for (double compiling : new double[] {0.5, 0, 0.2, 0.04}) {
            warmUp.add(warmUp.slice(), new Compiling(compiling, 1));
            assertThat(warmUp.isOver()).isFalse();
        }

        warmUp.add(warmUp.slice(), new Compiling(0.04, 1));

        assertThat(warmUp.isOver()).isTrue();
    }

    @Test
    void a_warm_up_without_cpu_times_lasts_until_its_limit() {
        WarmUp warmUp = new WarmUp(Duration.ofSeconds(4));
        warmUp.add(warmUp.slice(), Compiling.NONE);
        assertThat(warmUp.isOver()).isFalse();

        warmUp.add(warmUp.slice(), Compiling.NONE);
        assertThat(warmUp.isOver()).isTrue();
    }

    @Test
    void warm_ups_get_the_time_that_the_steps_and_the_proofs_leave() {
        assertThat(new WarmUpBudget(PLAN).of(Workload.PUT, Duration.ofSeconds(10)))
                .hasSeconds(100 - 10 - 9 * 2 - 3 * 8);
    }
}
