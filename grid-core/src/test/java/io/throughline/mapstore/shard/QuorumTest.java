package io.throughline.mapstore.shard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QuorumTest {

    @Test
    void every_form_of_the_setting_has_its_size() {
        assertThat(Stream.of("", " ", "a, b", "*", "ANY 2 (a, b)", "first 2(a,b)", "3 (a, b, c)", "ANY 2 (a,\n b)")
                        .map(Quorum::size))
                .containsExactly(0, 0, 1, 1, 2, 2, 3, 2);
    }

    @Test
    void any_names_come_back_from_their_list() {
        Random random = new Random(1);
        List<String> pieces = List.of("a", "any", "first", "1", " ", ",", "\"", "(", ")", "-", "/");
        for (int round = 0; round < 5_000; round++) {
            List<String> names = Stream.generate(
                            () -> pieces.get(random.nextInt(pieces.size())) + pieces.get(random.nextInt(pieces.size())))
                    .limit(1 + random.nextInt(3))
                    .toList();

            assertThat(Quorum.names(Quorum.anyOf(names, 1))).isEqualTo(names);
        }
    }
}
