package io.throughline.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HotHistoriesTest {

    private static final String KEY = "hot-0";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p1 inc 1 0..5; p2 inc 2 0..5                                   | 2 |
            p1 inc 1 0..5; p2 inc 1 0..5                                   | 1 | LOST_INCREMENT
            p1 inc 1 0..5; p2 inc 2 0..5                                   | 1 | NOT_DURABLE
            p1 inc 0 0..5 unknown; p2 inc 2 0..5                           | 2 |
            p1 inc 0 0..5 unknown; p2 inc 3 0..5                           | 3 | EXTRA_INCREMENT
            p1 inc 0 0..5 refused; p2 inc 2 0..5                           | 2 | EXTRA_INCREMENT
            p1 inc 2 0..5 moved                                            | 2 | EXTRA_INCREMENT
            e1 inc 2 0..5 moved                                            | 2 | EXTRA_INCREMENT
            e1 inc 2 0..5 moved lost                                       | 2 | EXTRA_INCREMENT
            p1 inc 1 0..5; p2 inc 1 6..7 cut                               | 1 | LOST_INCREMENT
            p1 inc 1 0..5; p2 get - 6..7 cut                               | 1 |
            p1 inc 1 0..5; p2 get - 6000..6001 cut                         | 1 | STALE_READ
            p1 inc 2 0..5; p1 inc 1 0..5                                   | 2 | OVERTAKEN_WRITE
            p1 inc 2 0..5 moved; p1 inc 1 0..5 moved                       | 2 |
            p1 put a 0..1; p1 put b 2..5; p1 get a 2..5                    | b | OVERTAKEN_WRITE
            p1 put a 0..5; p1 put b 0..5; p1 swap a c 0..5                 | c | OVERTAKEN_WRITE
            p1 put a 0..5; p1 swap a b 0..5                                | a | NOT_DURABLE
            p1 swap a a 0..5                                               | a | NOT_LINEARIZABLE
            p1 swap a a 0..5 moved lost                                    | a | NOT_LINEARIZABLE
            p1 put a 0..9 moved lost; p2 swap a b 1..2; p2 get a 3..4      | a | NOT_DURABLE
            p1 put a 0..9 moved; p2 swap a b 1..2; p2 get a 3..4           | a | NOT_DURABLE
            p1 put a 0..1 moved; p2 put b 2..3 moved; p2 get a 4..5 moved  | b | NOT_LINEARIZABLE
            p1 put a 0..9; r2 get a 1..2; p3 get - 3..4                    | a |
            p1 put a 0..1; r2 get - 2..3                                   | a | NOT_LINEARIZABLE
            p1 get a 0..5; p1 put a 0..5                                   | a | REORDERED_BURST
            p1 get a 0..5 moved; p1 put a 0..5 moved                       | a |
            p1 get 1 0..5; p1 inc 1 0..5                                   | 1 | REORDERED_BURST
            p1 get - 0..5; p1 inc 1 0..5                                   | 1 |
            p1 get b 0..5; p1 put a 0..5; p2 swap a b 0..5                 | b | REORDERED_BURST
            p1 swap b a 0..5; p1 put b 0..5                                | a | REORDERED_BURST
            p1 put a 0..5; p1 put b 0..5                                   | b |
            p1 put a 0..5; p1 put b 0..5                                   | a | NOT_DURABLE
            p1 put a 0..5; p1 put b 0..5; p2 put c 1..2 refused            | a |
            p1 put a 0..5; p1 put b 0..5; p2 swap a c 6..7                 | c | REORDERED_BURST
            p1 put a 0..9; r2 get a 1..2; r2 get - 3..4                    | a | BACKWARD_READ
            p1 put a 0..9; r2 get a 1..2; r3 get - 3..4                    | a |
            p1 put a 0..9; r2 get a 1..3; r2 get - 2..4                    | a |
            p1 put a 0..9; p3 swap a b 0..9; r2 get b 1..2; r2 get a 3..4  | b | BACKWARD_READ
            p1 inc 1 0..9; r2 get 1 1..2; r2 get - 3..4                    | 1 | BACKWARD_READ
            p1 inc 1 0..9; r2 get 1 1..2; r2 get - 3..4 cut                | 1 | BACKWARD_READ
            """)
    void only_what_the_limits_state_is_excused(String lines, String row, @Nullable Kind expected) {
        WrittenHistory written = WrittenHistory.of(lines);
        List<Operation> pipelined = written.operations().stream()
                .map(each -> new Operation(
                        each.id(),
                        each.client(),
                        each.kind(),
                        Call.PIPELINED,
                        KEY,
                        each.action(),
                        each.invoked(),
                        each.completed(),
                        each.outcome()))
                .toList();

        CheckResult result = new HistoryChecker(written.circumstances())
                .check(pipelined, Map.of(KEY, List.of(new StoredValue("primary", row))));

        assertThat(result.findings().stream().map(Finding::kind).findFirst()).isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource({"60, GOOD", "30, VIOLATED"})
    void the_row_must_have_the_end_of_the_write_whose_value_it_has(long seconds, Verdict expected) {
        List<Operation> puts = List.of(
                new Operation(1, 1, ClientKind.PLAIN, KEY, new Action.Put("a", 30_000), 0, 5, AnswerKind.OK),
                new Operation(2, 2, ClientKind.PLAIN, KEY, new Action.Put("b", 60_000), 0, 5, AnswerKind.OK));
        StoredValue row = new StoredValue("primary", "b", seconds * 1_000_000_000);

        assertThat(new HistoryChecker(Circumstances.calm())
                        .check(puts, Map.of(KEY, List.of(row)))
                        .verdict())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_verdicts_are_those_of_trying_every_order(boolean counter) {
        Random random = new Random(1);
        int good = 0;
        for (int round = 0; round < 5_000; round++) {
            List<Operation> history = simulated(random, 6, counter, 0.2);
            boolean ordered = BruteForce.orders(
                    new KeyHistory(KEY, history, Circumstances.calm()).steps().toList());
            assertThat(verdict(history)).as("%s", history).isEqualTo(ordered ? Verdict.GOOD : Verdict.VIOLATED);
            good += ordered ? 1 : 0;
        }
        assertThat(good).isBetween(500, 4_500);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thousands_of_overlapping_and_unknown_calls_are_decided(boolean counter) {
        assertThat(verdict(simulated(new Random(2), 30_000, counter, 0))).isEqualTo(Verdict.GOOD);
    }

    private static Verdict verdict(List<Operation> history) {
        return new HistoryChecker(Circumstances.calm()).check(history, Map.of()).verdict();
    }

    /** @param wrong the share of operations that find an arbitrary value */
    private static List<Operation> simulated(Random random, int count, boolean counter, double wrong) {
        List<Operation> history = new ArrayList<>();
        int value = 0;
        for (int id = 1; id <= count; id++) {
            int found = random.nextDouble() < wrong ? random.nextInt(count) : value;
            String seen = found == 0 ? null : Integer.toString(found);
            AnswerKind outcome = random.nextInt(4) > 0
                    ? AnswerKind.OK
                    : random.nextBoolean() ? AnswerKind.UNKNOWN : AnswerKind.REFUSED;
            Action action = new Action.Get(seen);
            if (random.nextInt(3) > 0) {
                Action put = random.nextBoolean()
                        ? new Action.Put(Integer.toString(id))
                        : new Action.Swap(seen, Integer.toString(id));
                action = counter ? new Action.Increment(found + 1L) : put;
                if (outcome == AnswerKind.OK || (outcome == AnswerKind.UNKNOWN && random.nextBoolean())) {
                    value = counter ? found + 1 : id;
                }
            }
            history.add(new Operation(
                    id,
                    id,
                    ClientKind.PLAIN,
                    KEY,
                    action,
                    2L * id - random.nextInt(count),
                    2L * id + random.nextInt(count),
                    outcome));
        }
        return history;
    }
}
