package io.throughline.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Operation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the calls that read a whole map may and may not answer. */
final class WholeMapHistoriesTest {

    private static final String PUT = "p1 put a  0..10\n";

    @Test
    void a_short_answer_is_a_violation_whatever_faults_have_struck() {
        assertThat(found(PUT + "p2 list -  20..30 moved cut")).containsExactly(Kind.WRONG_WHOLE_MAP_READ);
        assertThat(found(PUT + "p2 size 0  20..30 moved cut")).containsExactly(Kind.WRONG_COUNT);
    }

    @Test
    void an_error_is_no_violation() {
        assertThat(found(PUT + "p2 list -  20..30 unknown\np2 size 0  40..50 refused"))
                .isEmpty();
    }

    @Test
    void a_write_that_bypassed_the_cache_is_included_at_once() {
        assertThat(found(PUT + "r2 put b  20..30 direct\np1 list a  40..50"))
                .containsExactly(Kind.WRONG_WHOLE_MAP_READ);
    }

    @Test
    void a_removed_entry_is_neither_listed_nor_counted() {
        String history = PUT + "p1 remove  20..30\n";

        assertThat(found(history + "p2 list a  40..50")).containsExactly(Kind.WRONG_WHOLE_MAP_READ);
        assertThat(found(history + "p2 size 1  40..50")).containsExactly(Kind.WRONG_COUNT);
    }

    @Test
    void a_write_during_the_call_may_be_seen_or_not() {
        String history = PUT + "p1 remove  30..40\np1 put b  50..60\n";

        for (String answer : List.of("list a", "list -", "list b", "size 0", "size 1")) {
            assertThat(found(history + "p2 " + answer + "  20..70")).as(answer).isEmpty();
        }
    }

    @Test
    void a_row_may_show_a_write_before_memory_does() {
        assertThat(found(PUT + """
                p1 put b    20..90
                p2 list b   30..40
                p2 get a    50..60
                """)).isEmpty();
    }

    @Test
    void an_entry_is_listed_and_counted_until_its_end() {
        String history = "p1 put a 1000  0..10\n";

        assertThat(found(history + "p2 list -  500..510")).containsExactly(Kind.WRONG_WHOLE_MAP_READ);
        assertThat(found(history + "p2 size 1  1500..1510")).containsExactly(Kind.WRONG_COUNT);
        assertThat(found(history + "p2 size 1  500..510\np2 list -  1500..1510\np2 size 0  1600..1610"))
                .isEmpty();
    }

    @Test
    void a_count_covers_every_key_of_its_map_and_no_other() {
        assertThat(counted(1)).isEqualTo(Verdict.VIOLATED);
        assertThat(counted(2)).isEqualTo(Verdict.GOOD);
        assertThat(counted(3)).isEqualTo(Verdict.VIOLATED);
    }

    private static Verdict counted(int entries) {
        List<Operation> history = List.of(
                operation(0, Call.SINGLE, "timed-1", new Action.Put("a")),
                operation(1, Call.SINGLE, "timed-2", new Action.Put("b")),
                operation(2, Call.SINGLE, "reg-1", new Action.Put("c")),
                operation(3, Call.SIZE, "timed-", new Action.Count(entries)));
        return new HistoryChecker(Circumstances.calm()).check(history, Map.of()).verdict();
    }

    private static Operation operation(int id, Call call, String key, Action action) {
        return new Operation(id, 1, ClientKind.PLAIN, call, key, action, 2L * id, 2L * id + 1, AnswerKind.OK);
    }

    private static List<Kind> found(String history) {
        return WrittenHistory.of(history).checked().findings().stream()
                .map(Finding::kind)
                .toList();
    }
}
