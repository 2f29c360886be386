package io.throughline.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What may and may not be read through a Near Cache. Only client 1 has one. */
final class NearCachedHistoriesTest {

    private static final String REPLACED = "p2 put a  0..10\np2 put b  990..1000\n";
    private static final String REPLACED_DIRECTLY = "p2 put a  0..10\nr3 put b  990..1000 direct\n";

    @Test
    void a_get_may_be_five_seconds_behind_and_no_more() {
        for (String client : List.of("p1", "r1", "e1")) {
            assertThat(found(REPLACED + client + " get a  6000..6001")).isEmpty();
            assertThat(found(REPLACED + client + " get a  6001..6002")).containsExactly(Kind.STALE_READ);
        }
    }

    @Test
    void after_a_direct_write_the_two_times_add_up() {
        assertThat(found(REPLACED_DIRECTLY + "p1 get a  11000..11001")).isEmpty();
        assertThat(found(REPLACED_DIRECTLY + "p1 get a  11001..11002")).containsExactly(Kind.STALE_READ);
    }

    @Test
    void a_direct_write_gives_no_more_time_to_miss_a_write_through_the_cache() {
        String history = REPLACED + "r3 put c  2000..2010 direct\n";

        assertThat(found(history + "p1 get a  6000..6001")).isEmpty();
        assertThat(found(history + "p1 get a  6001..6002")).containsExactly(Kind.STALE_READ);
    }

    @Test
    void a_client_reads_its_own_write_at_once() {
        assertThat(found("p2 put a  0..10\np1 put b  20..30\np1 get a  31..32")).containsExactly(Kind.OWN_WRITE_LOST);
        assertThat(found("p2 put a  0..10\nr1 put b  20..30 direct\nr1 get a  31..32"))
                .containsExactly(Kind.OWN_WRITE_LOST);
    }

    @Test
    void an_own_write_also_hides_a_concurrent_write_that_came_before_it() {
        assertThat(found("""
                p2 put a   0..30
                p1 put b  20..30
                p2 get b  40..50
                p1 get a  60..70
                """)).containsExactly(Kind.NOT_LINEARIZABLE);
    }

    @Test
    void an_own_transaction_counts_as_the_write_of_another_client() {
        String history = "p2 put a  0..10\np1 commit b  990..1000\n";

        assertThat(found(history + "p1 get a  6000..6001")).isEmpty();
        assertThat(found(history + "p1 get a  6001..6002")).containsExactly(Kind.STALE_READ);
    }

    @Test
    void a_resilient_client_may_go_back_behind_what_it_has_read() {
        assertThat(found(REPLACED + "r1 get b  1100..1110\nr1 get a  1200..1210"))
                .isEmpty();
    }

    @Test
    void a_get_under_a_lock_may_be_behind_but_the_answer_of_a_put_may_not() {
        assertThat(found(REPLACED + "p1 locked a c  1100..1110")).isEmpty();
        assertThat(found(REPLACED + "p1 swap a c  1100..1110")).containsExactly(Kind.NOT_LINEARIZABLE);
    }

    @Test
    void a_client_without_a_near_cache_may_not_be_behind() {
        assertThat(found(REPLACED + "p4 get a  1001..1002")).containsExactly(Kind.STALE_READ);
    }

    @Test
    void the_stalest_near_cached_read_is_reported_by_itself() {
        CheckResult result = checked(REPLACED_DIRECTLY + "p4 get a  2000..2001\np1 get a  8000..8001");

        assertThat(result.stalest().map(StalestRead::behind)).contains(1_000_000_000L);
        assertThat(result.stalestNearCached().map(StalestRead::behind)).contains(7_000_000_000L);
    }

    private static List<Kind> found(String text) {
        return checked(text).findings().stream().map(Finding::kind).toList();
    }

    private static CheckResult checked(String text) {
        WrittenHistory history = WrittenHistory.of(text);
        return new HistoryChecker(history.circumstances().nearCached(operation -> operation.client() == 1))
                .check(history.operations(), Map.of());
    }
}
