package io.throughline.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SentenceTest {

    @Test
    void a_message_gets_a_full_stop_unless_it_ends_in_sql() {
        String remedy = "Run there: ALTER TABLE kv.entries SET LOGGED;";

        assertThat(Sentence.of(remedy)).isEqualTo(remedy);
        assertThat(Sentence.of("The table is unlogged")).isEqualTo("The table is unlogged.");
    }
}
