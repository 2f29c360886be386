package io.throughline.member.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HealthUrlTest {

    @ParameterizedTest
    @CsvSource({
        "http://10.0.0.1:9701, http://10.0.0.1:9701",
        "https://grid.example/member-1/, https://grid.example/member-1/",
        "localhost:9702, http://localhost:9702",
        "10.0.0.1:9701/health/ready, http://10.0.0.1:9701/health/ready",
        "member_1, http://member_1:9701",
        "[::1], http://[::1]:9701"
    })
    void it_is_taken_as_people_type_it(String typed, String url) {
        assertThat(new HealthUrl().convert(typed)).hasToString(url);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "file:///etc/hosts", "http://"})
    void what_is_none_is_named_with_an_example(String typed) {
        assertThatThrownBy(() -> new HealthUrl().convert(typed))
                .hasMessageContaining("'" + typed + "'")
                .hasMessageContaining("http://10.0.0.1:9701");
    }
}
