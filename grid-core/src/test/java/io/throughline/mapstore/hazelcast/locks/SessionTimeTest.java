package io.throughline.mapstore.hazelcast.locks;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.config.YamlConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionTimeTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster-name: a                                     | 60
            'cluster-name: a # session-time-to-live-seconds: 9' | 60
            cp-subsystem: {session-time-to-live-seconds: 300}   | 300
            cp-subsystem: {session-time-to-live-seconds: 20}    | 20
            """)
    void only_a_time_that_the_file_names_counts(String line, int seconds, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("hazelcast.yaml"), "hazelcast:\n  " + line + "\n");

        assertThat(SessionTime.secondsOf(new YamlConfigBuilder(file.toString()).build()))
                .isEqualTo(seconds);
    }

    @Test
    void hazelcasts_own_defaults_name_no_time() {
        assertThat(SessionTime.secondsOf(new Config())).isEqualTo(60);
        assertThat(SessionTime.secondsOf(Config.load())).isEqualTo(60);
    }
}
