package io.throughline.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CompletionsTest {

    private final List<Runnable> tasks = new ArrayList<>();
    private final List<Integer> ran = new ArrayList<>();
    private final Completions completions = new Completions(tasks::add, 2);

    @Test
    void calls_that_end_together_wake_each_thread_once() {
        completions.together(() -> IntStream.range(0, 100).forEach(call -> completions.execute(() -> ran.add(call))));

        assertThat(tasks).hasSize(2);
        assertThat(ran).isEmpty();
        tasks.forEach(Runnable::run);
        assertThat(ran).hasSize(100).doesNotHaveDuplicates();
    }

    @Test
    void another_thread_runs_the_stages_behind_one_that_waits() {
        completions.together(() -> {
            completions.execute(() -> {
                tasks.getLast().run();
                ran.add(1);
            });
            completions.execute(() -> ran.add(2));
        });

        tasks.getFirst().run();

        assertThat(ran).containsExactly(2, 1);
    }
}
