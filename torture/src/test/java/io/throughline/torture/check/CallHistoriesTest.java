package io.throughline.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What locks, calls that see memory only, and backups may and may not do. */
final class CallHistoriesTest {

    @Test
    void a_write_between_the_read_and_the_write_of_a_lock_holder_is_lost_unless_the_owner_was_lost() {
        String history = """
                p1 put a      0..10
                p1 locked a b  20..50 %s
                p2 swap a c  30..40
                """;
        assertThat(verdict(history.formatted(""))).isEqualTo(Verdict.VIOLATED);
        assertThat(verdict(history.formatted("moved"))).isEqualTo(Verdict.VIOLATED);
        assertThat(verdict(history.formatted("moved lost"))).isEqualTo(Verdict.GOOD);
    }

    @Test
    void a_lock_holder_may_not_overwrite_a_direct_write_that_it_has_not_read() {
        assertThat(verdict("p1 put a 0..10; r2 put b 20..30 direct; p1 locked a c 100..110"))
                .isEqualTo(Verdict.VIOLATED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "p1 swap a a 0..9000 moved lost",
                "p1 put a 0..1; p1 swap a b 2..9000 moved lost; p2 swap a c 3..4",
                "e1 inc 2 0..9000 moved lost",
                "p1 put a 0..1; e1 replace a b no 2..9000 moved lost; p2 get b 9001..9002",
                "e1 remove 0..9000 moved lost; p2 put a 1..2; p2 get - 3..4; p2 put b 5..6; p2 get - 7..8",
                "p1 passed a 0..9000 moved lost; p2 get a 9001..9002"
            })
    void nothing_excuses_the_repetition_of_a_call_that_depends_on_the_old_value(String history) {
        assertThat(verdict(history.replace(';', '\n'))).isEqualTo(Verdict.VIOLATED);
    }

    @Test
    void a_swap_without_an_answer_may_overwrite_any_later_value() {
        assertThat(verdict("""
                p1 swap - b   0..10 unknown
                p2 put a     20..30
                p2 get b     40..50
                """)).isEqualTo(Verdict.GOOD);
    }

    @Test
    void remove_all_removes_a_key_before_it_returns_or_never() {
        String history = """
                p1 put a       0..10
                p1 removeAll  20..30
                p2 get %s     40..50
                p2 get %s     60..70
                """;
        assertThat(verdict(history.formatted("a", "a"))).isEqualTo(Verdict.GOOD);
        assertThat(verdict(history.formatted("-", "-"))).isEqualTo(Verdict.GOOD);
        assertThat(verdict(history.formatted("a", "-"))).isEqualTo(Verdict.VIOLATED);
        assertThat(verdict(history.formatted("-", "a"))).isEqualTo(Verdict.VIOLATED);
    }

    @Test
    void a_key_that_a_processor_passed_over_is_unchanged() {
        assertThat(verdict("""
                p1 passed a   0..10
                p2 get a     20..30
                """)).isEqualTo(Verdict.VIOLATED);
    }

    @Test
    void a_backup_may_be_behind_a_write_until_that_is_acknowledged() {
        String history = """
                p1 put a      0..10
                p1 put b     20..60
                p2 get b     30..35
                p2 backup a  %s
                """;
        assertThat(verdict(history.formatted("40..50"))).isEqualTo(Verdict.GOOD);
        assertThat(verdict(history.formatted("70..80"))).isEqualTo(Verdict.VIOLATED);
    }

    @Test
    void a_backup_that_counted_twice_is_found() {
        assertThat(verdict("""
                p1 inc 1      0..10
                p1 backup 2  20..30
                p1 inc 2     40..50
                """)).isEqualTo(Verdict.VIOLATED);
    }

    private static Verdict verdict(String history) {
        return WrittenHistory.of(history).checked().verdict();
    }
}
