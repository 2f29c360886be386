package io.throughline.mapstore.feature.earlier;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.shard.EarlierSessions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SightingsTest {

    private static final EarlierSessions NONE = new EarlierSessions(null, false, null);

    private final Sightings sightings = new Sightings();

    private static long second(long second) {
        return TimeUnit.SECONDS.toNanos(second);
    }

    @Test
    void a_client_counts_until_three_minutes_after_the_first_look_that_misses_it() {
        sightings.saw(new EarlierSessions("10.0.0.7", true, null), 0);
        assertThat(sightings.suspicion("shard-1", second(999))).contains("shard-1", "10.0.0.7");
        sightings.saw(NONE, second(1_000));
        sightings.saw(NONE, second(1_100));
        assertThat(sightings.suspicion("shard-1", second(1_179))).isNotNull();
        assertThat(sightings.suspicion("shard-1", second(1_180))).isNull();
    }

    @Test
    void a_client_that_is_refused_at_its_start_is_not_remembered() {
        sightings.saw(new EarlierSessions("10.0.0.7", false, null), 0);
        assertThat(sightings.suspicion("shard-1", 0)).isNotNull();
        sightings.saw(NONE, 1);
        assertThat(sightings.suspicion("shard-1", 1)).isNull();
    }

    @Test
    void a_restart_before_a_switch_counts_for_three_minutes() {
        sightings.saw(new EarlierSessions(null, false, Duration.ofSeconds(100)), second(5));
        assertThat(sightings.suspicion("shard-1", second(84))).contains("restart");
        assertThat(sightings.suspicion("shard-1", second(85))).isNull();
    }
}
