package io.throughline.torture.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ListedKeysTest {

    @Test
    void each_key_gets_the_outcome_of_its_list() {
        Action put = new Action.Put("v");
        String error =
                "Stored: '17' in map 'm', 'swapped' in map 'm'. Not stored: 'b.1' in map 'm'. Unknown: '7' in map 'm'.";

        assertThat(ListedKeys.in(
                        error,
                        Map.of("long:17", put, "b.1", put, "long:7", put, "swapped", new Action.Swap(null, "v"))))
                .isEqualTo(Map.of("long:17", AnswerKind.OK, "b.1", AnswerKind.REFUSED));
    }
}
