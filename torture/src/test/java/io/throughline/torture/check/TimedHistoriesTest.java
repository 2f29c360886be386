package io.throughline.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What may and may not be seen of entries with a time to live. */
final class TimedHistoriesTest {

    private static final long MILLISECOND = 1_000_000;

    /** This value ends between 1,000 and 1,200 ms. */
    private static final String TIMED = "p1 put a 1000  0..200\n";

    @Test
    void a_key_is_absent_only_once_its_end_may_have_passed() {
        assertThat(found(TIMED + "p2 get -  800..900")).containsExactly(Kind.STALE_READ);
        assertThat(found(TIMED + "p2 get -  800..1000")).isEmpty();
    }

    @Test
    void a_value_is_seen_only_until_its_end_has_surely_passed() {
        assertThat(found(TIMED + "p2 get a  1200..5000")).isEmpty();
        assertThat(found(TIMED + "p2 get a  1300..1310")).containsExactly(Kind.ENDED_VALUE);
    }

    @Test
    void after_a_clock_fault_memory_may_keep_a_value_but_a_whole_map_call_may_not_see_it() {
        assertThat(foundAfterClockFault(TIMED + "p2 get -  1300..1310\np2 get a  2100..2110"))
                .isEmpty();
        assertThat(foundAfterClockFault(TIMED + "p2 list a  1300..1310")).containsExactly(Kind.WRONG_WHOLE_MAP_READ);
    }

    @Test
    void a_later_put_takes_the_end_away() {
        String history = TIMED + "p1 put b  300..310\n";

        assertThat(found(history + "p2 get b  9000..9010")).isEmpty();
        assertThat(found(history + "p2 get -  9000..9010")).containsExactly(Kind.NOT_LINEARIZABLE);
    }

    @Test
    void the_value_from_before_does_not_come_back_at_the_end() {
        assertThat(found("""
                p1 put a         0..10
                p1 put b 100    20..30
                p2 get a       500..510
                """)).containsExactly(Kind.STALE_READ);
    }

    @Test
    void a_write_without_an_answer_may_end_at_any_later_time_but_not_early() {
        String history = "p1 put a  0..10\np1 put b 1000  20..30 unknown\n";

        assertThat(found(history + "p2 get b  9000..9010")).isEmpty();
        assertThat(found(history + "p2 get -  9000..9010")).isEmpty();
        assertThat(found(history + "p2 get -  500..510")).containsExactly(Kind.STALE_READ);
    }

    @Test
    void a_refused_write_ends_nothing() {
        assertThat(found("""
                p1 put a        0..10
                p1 put b 100   20..30 refused
                p2 get -      500..510
                """)).containsExactly(Kind.NOT_LINEARIZABLE);
    }

    @Test
    void put_if_absent_succeeds_after_the_end_and_fails_before_it() {
        assertThat(found(TIMED + "p2 replace - b yes  1300..1310")).isEmpty();
        assertThat(found(TIMED + "p2 replace - b no  500..510")).isEmpty();
        assertThat(found(TIMED + "p2 replace - b yes  500..510")).containsExactly(Kind.NOT_LINEARIZABLE);
        assertThat(found(TIMED + "p2 replace - b no  1300..1310")).containsExactly(Kind.ENDED_VALUE);
    }

    @Test
    void only_one_client_takes_over_an_ended_key() {
        assertThat(found(TIMED + "p2 replace - b yes  1300..1310\np3 replace - c yes  1300..1310"))
                .containsExactly(Kind.NOT_LINEARIZABLE);
    }

    @Test
    void a_final_row_has_the_end_of_its_write() {
        assertThat(foundInRows(TIMED, 500, row("a", 1100))).isEmpty();
        assertThat(foundInRows(TIMED, 500, row("a", 900))).containsExactly(Kind.WRONG_END);
        assertThat(foundInRows(TIMED, 500, row("a", 1300))).containsExactly(Kind.WRONG_END);
        assertThat(foundInRows(TIMED, 500, new StoredValue("primary", "a"))).containsExactly(Kind.WRONG_END);
        assertThat(foundInRows("p1 put a  0..10", 500, row("a", 1100))).containsExactly(Kind.WRONG_END);
    }

    @Test
    void a_final_row_may_be_purged_only_after_its_end() {
        StoredValue purged = new StoredValue("standby", null);

        assertThat(foundInRows(TIMED, 2000, row("a", 1100), purged)).isEmpty();
        assertThat(foundInRows(TIMED, 500, purged)).containsExactly(Kind.NOT_DURABLE);
    }

    @Test
    void an_ended_row_does_not_hide_a_lost_write() {
        assertThat(foundInRows(TIMED + "p1 put b  300..310", 2000, row("a", 1100)))
                .containsExactly(Kind.NOT_DURABLE);
    }

    private static StoredValue row(String value, long endMillis) {
        return new StoredValue("primary", value, endMillis * MILLISECOND);
    }

    private static List<Kind> found(String history) {
        return kinds(WrittenHistory.of(history).checked());
    }

    private static List<Kind> foundAfterClockFault(String text) {
        WrittenHistory history = WrittenHistory.of(text);
        return kinds(new HistoryChecker(history.circumstances().clockShifted(operation -> true))
                .check(history.operations(), Map.of()));
    }

    private static List<Kind> foundInRows(String text, long readAtMillis, StoredValue... copies) {
        WrittenHistory history = WrittenHistory.of(text);
        return kinds(new HistoryChecker(history.circumstances().rowsRead(readAtMillis * MILLISECOND))
                .check(history.operations(), Map.of(WrittenHistory.KEY, List.of(copies))));
    }

    private static List<Kind> kinds(CheckResult result) {
        return result.findings().stream().map(Finding::kind).toList();
    }
}
