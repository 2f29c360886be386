package io.throughline.mapstore.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.inventory.Structure.Calls;
import io.throughline.mapstore.inventory.Structure.Kind;
import io.throughline.mapstore.inventory.Structure.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InventorySumTest {
    @Test
    void the_sum_does_not_depend_on_which_member_holds_which_part() throws IOException {
        Random random = new Random(54);
        for (int round = 0; round < 200; round++) {
            List<Structure> parts = new ArrayList<>(
                    Stream.generate(() -> part(random)).limit(60).toList());
            Inventory whole = Inventory.of(parts);
            Collections.shuffle(parts, random);
            int cut = random.nextInt(parts.size());
            Inventory sent =
                    Inventory.fromJson(Inventory.of(parts.subList(0, cut)).toJson());

            assertThat(Inventory.sum(List.of(sent, Inventory.of(parts.subList(cut, parts.size())))))
                    .isEqualTo(whole);
        }
    }

    private static <T> T any(T[] values, Random random) {
        return values[random.nextInt(values.length)];
    }

    private static Structure part(Random random) {
        return new Structure(
                any(Kind.values(), random),
                "name-" + random.nextInt(3),
                any(Storage.values(), random),
                random.nextInt(5),
                random.nextBoolean() ? null : new Calls(random.nextInt(9), 1, 2, 3));
    }

    @Test
    void a_name_cannot_forge_a_line_or_control_a_terminal() {
        Structure queue = new Structure(Kind.QUEUE, "a\nb\033[2J" + "x".repeat(10_000), Storage.MEMORY, 1_200, null);

        assertThat(Inventory.of(List.of(queue)).summary())
                .startsWith("queue 'a?b?[2Jx")
                .endsWith("...' (1,200 entries)")
                .hasSizeLessThan(300);
    }
}
