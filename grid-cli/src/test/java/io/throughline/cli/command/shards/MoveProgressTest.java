package io.throughline.cli.command.shards;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.admin.move.Move;
import io.throughline.mapstore.internal.MoveState;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MoveProgressTest {

    @Test
    void the_share_never_falls_and_ends_at_one_even_if_rows_were_added() {
        Random random = new Random(1);
        for (int plan = 0; plan < 200; plan++) {
            List<Move> moves = random.longs(1 + random.nextInt(4), 0, 20)
                    .mapToObj(rows -> new Move("a", "b", List.of(0), rows, 0))
                    .toList();
            double last = 0;
            for (int move = 0; move < moves.size(); move++) {
                for (MoveState.Phase phase : MoveState.Phase.values()) {
                    for (int rows = 0; rows < 30; rows += 7) {
                        double share = MoveProgress.share(moves, move, phase, rows, plan % 2 == 0 ? 0.7 : 0.95);
                        assertThat(share).isBetween(last - 1e-9, 1.0);
                        last = share;
                    }
                }
            }
            assertThat(last).isOne();
        }
    }

    @Test
    void the_time_left_forgets_a_quick_start_and_a_copy_that_begins_again() {
        long second = Duration.ofSeconds(1).toNanos();
        TimeLeft left = new TimeLeft();
        assertThat(left.at(0, 0)).isEmpty();
        assertThat(left.at(10 * second, 0)).isEmpty();
        assertThat(left.at(12 * second, 0.5)).isEqualTo(", about 2 s left");
        for (int step = 1; step < 20; step++) {
            left.at((12 + step) * second, 0.5 + step / 1000.0);
        }
        assertThat(left.at(32 * second, 0.52)).isEqualTo(", about 8 min left");
        assertThat(left.at(33 * second, 0)).isEmpty();
        assertThat(left.at(43 * second, 0.25)).isEqualTo(", about 30 s left");
    }
}
