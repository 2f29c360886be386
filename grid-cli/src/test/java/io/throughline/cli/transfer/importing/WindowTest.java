package io.throughline.cli.transfer.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class WindowTest {

    private static final int MEBIBYTE = 1 << 20;

    /** It never waits: an entry that doesn't fit times out at once. */
    private final Window window = new Window(256, 512 * MEBIBYTE, Duration.ZERO);

    private List<Window.Slot> fill(long bytesEach) throws InterruptedException {
        List<Window.Slot> slots = new ArrayList<>();
        try {
            while (true) {
                slots.add(window.acquire("key-" + slots.size(), bytesEach));
            }
        } catch (TimeoutException full) {
            return slots;
        }
    }

    private int writeOneWindowful(long bytesEach) throws InterruptedException {
        List<Window.Slot> slots = fill(bytesEach);
        slots.forEach(window::release);
        return slots.size();
    }

    private int refuseOneWindowful(long bytesEach) throws InterruptedException {
        List<Window.Slot> slots = fill(bytesEach);
        slots.forEach(window::overloaded);
        slots.forEach(window::release);
        return slots.size();
    }

    @Test
    void small_entries_are_limited_by_number_and_large_ones_by_bytes() throws InterruptedException {
        assertThat(writeOneWindowful(100)).isEqualTo(256);
        assertThat(writeOneWindowful(MEBIBYTE)).isEqualTo(16);
        assertThat(writeOneWindowful(64 * MEBIBYTE)).isEqualTo(1);
    }

    @Test
    void an_overload_halves_the_window_down_to_one_entry() throws InterruptedException {
        List<Integer> sizes = new ArrayList<>();
        for (int round = 0; round < 6; round++) {
            sizes.add(refuseOneWindowful(MEBIBYTE));
        }

        assertThat(sizes).containsExactly(16, 8, 4, 2, 1, 1);
    }

    @Test
    void the_window_grows_back_slowly_while_entries_are_written() throws InterruptedException {
        refuseOneWindowful(100);

        List<Integer> sizes = new ArrayList<>();
        for (int round = 0; round < 20; round++) {
            sizes.add(writeOneWindowful(100));
        }

        assertThat(sizes).isSorted().startsWith(128, 135).endsWith(256);
    }
}
