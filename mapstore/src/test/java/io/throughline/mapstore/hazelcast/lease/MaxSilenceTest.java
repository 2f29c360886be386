package io.throughline.mapstore.hazelcast.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MaxSilenceTest {

    private static Config withTimeout(int seconds) {
        return new Config()
                .setProperty("hazelcast.heartbeat.interval.seconds", "1")
                .setProperty("hazelcast.max.no.heartbeat.seconds", Integer.toString(seconds));
    }

    @Test
    void an_embedded_member_keeps_the_timeout_of_hazelcast() {
        assertThat(MaxSilence.of(withTimeout(11))).hasSeconds(11);
    }

    @ParameterizedTest
    @CsvSource({"11, 2", "12, 12"})
    void a_member_in_its_own_process_gets_the_short_default_unless_the_timeout_was_raised(int timeout, long silence) {
        Config config = withTimeout(timeout);
        MaxSilence.shortenUnlessSet(config);

        assertThat(MaxSilence.of(config)).hasSeconds(silence);
    }

    @ParameterizedTest
    @CsvSource({"2, 1800", "' 5 ', 4500", "11, 9000"})
    void the_lease_ends_before_the_given_silence_and_before_the_timeout(String given, long lease) {
        Config config = withTimeout(11).setProperty(MaxSilence.PROPERTY, given);
        MaxSilence.shortenUnlessSet(config);

        assertThat(MaxSilence.fault(config)).isEmpty();
        assertThat(MaxSilence.leaseMillis(config)).isEqualTo(lease);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "12", "-3", "2.5", "2s", "99999999999"})
    void a_wrong_value_is_named_with_the_bounds(String given) {
        assertThat(MaxSilence.fault(withTimeout(11).setProperty(MaxSilence.PROPERTY, given))
                        .orElseThrow())
                .contains(MaxSilence.PROPERTY, "'" + given + "'", "from 2 to 11");
    }
}
