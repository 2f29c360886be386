package io.throughline.mapstore.feature.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapActivityTest {

    private final AtomicLong free = new AtomicLong(1000);
    private final HeapActivity activity = new HeapActivity(free::get, 100);

    @Test
    void a_quiet_heap_is_added_up_at_every_twentieth_check() {
        assertThat(IntStream.rangeClosed(1, 50).filter(check -> activity.callsForSum()))
                .containsExactly(20, 40);
    }

    @Test
    void a_collection_does_not_hide_the_allocations_before_it() {
        free.set(940);
        assertThat(activity.callsForSum()).isFalse();
        free.set(1000);
        assertThat(activity.callsForSum()).isTrue();
        assertThat(activity.callsForSum()).isFalse();
    }
}
