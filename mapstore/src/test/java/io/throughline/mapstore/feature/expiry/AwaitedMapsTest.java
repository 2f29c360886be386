package io.throughline.mapstore.feature.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.feature.expiry.AwaitedMaps.Stage;
import io.throughline.mapstore.table.Table.Ends.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AwaitedMapsTest {

    private static final List<String> FOUND = List.of("reminders");

    private Duration now = Duration.ZERO;
    private Stage stage = Stage.UNOPENED;
    private final AwaitedMaps awaited = new AwaitedMaps(map -> stage, () -> now.toNanos());

    private Map<String, Duration> waitingAfter(Duration time) {
        now = now.plus(time);
        return awaited.waiting().ages();
    }

    private boolean search() {
        return awaited.accepts(FOUND, awaited.waiting());
    }

    @Test
    void a_map_that_nobody_opens_waits_for_an_hour() {
        assertThat(search()).isFalse();

        assertThat(waitingAfter(Duration.ofMinutes(59))).containsEntry("reminders", Duration.ZERO);
        assertThat(awaited.isUnopened("reminders")).isTrue();
        assertThat(waitingAfter(Duration.ofMinutes(1))).isEmpty();
        assertThat(awaited.isUnopened("reminders")).isFalse();
        assertThat(search()).isTrue();
    }

    @Test
    void only_the_earlier_rows_of_an_open_map_wait_and_only_for_two_minutes() {
        search();
        waitingAfter(Duration.ofMinutes(10));
        stage = Stage.OPENED;
        awaited.used("reminders");
        waitingAfter(Duration.ZERO);

        assertThat(waitingAfter(Duration.ofSeconds(119))).containsEntry("reminders", Duration.ofSeconds(120));
        assertThat(waitingAfter(Duration.ofSeconds(1))).isEmpty();
        assertThat(search()).isTrue();
    }

    @Test
    void an_open_map_that_nobody_uses_goes_on_waiting() {
        stage = Stage.OPENED;
        search();

        assertThat(waitingAfter(Duration.ofMinutes(59))).containsKey("reminders");
    }

    @Test
    void the_first_listener_leaves_a_second_for_others() {
        search();
        waitingAfter(Duration.ofMinutes(10));
        stage = Stage.HEARD;

        assertThat(waitingAfter(Duration.ofMinutes(1))).isNotEmpty();
        assertThat(waitingAfter(Duration.ofSeconds(1))).isEmpty();
    }

    @Test
    void a_search_is_repeated_if_another_shard_has_found_its_map_meanwhile() {
        Waiting before = awaited.waiting();
        search();

        assertThat(awaited.accepts(FOUND, before)).isFalse();
        assertThat(search()).isTrue();
    }
}
