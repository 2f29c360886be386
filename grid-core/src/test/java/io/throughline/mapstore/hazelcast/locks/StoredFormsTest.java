package io.throughline.mapstore.hazelcast.locks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StoredFormsTest {

    @Test
    void entries_and_keys_keep_the_form_that_other_releases_read() {
        String lock = LockState.free(6)
                .requestedBy("a-1", 2, false)
                .requestedBy("b-1", 5, true)
                .text();

        assertThat(ObjectEntry.parse("1 6 b:4:9 a:1:8").next(lock, "a", 3).text())
                .isEqualTo("1 7,a-1,2,1,1 a:3:10 b:4:9");
        assertThat(ObjectName.parse(" orders @ DEFAULT").key("lock")).isEqualTo("lock:orders");
        assertThat(ObjectName.parse("5%@shop").key("counter")).isEqualTo("counter:5%25%40shop");
    }

    @Test
    void an_entry_either_lists_a_callers_last_write_or_admits_that_it_may_have_forgotten_it() {
        Random random = new Random(83);
        Map<String, Long> lastWrites = new HashMap<>();
        ObjectEntry entry = ObjectEntry.initial("0");
        for (long version = 1; version <= 500; version++) {
            String writer = "caller" + random.nextInt(50);
            lastWrites.put(writer, version);
            entry = ObjectEntry.parse(entry.next("0", writer, version).text());
            for (Map.Entry<String, Long> last : lastWrites.entrySet()) {
                assertThat(entry.lastWriteOf(last.getKey()).number())
                        .isEqualTo(entry.mayHaveForgotten(last.getValue()) ? 0 : last.getValue());
            }
        }
        assertThat(entry.writes()).hasSize(ObjectEntry.CALLERS);
    }

    @Test
    void damaged_text_is_refused_or_read_as_it_stands() {
        Random random = new Random(83);
        int refused = 0;
        for (int round = 0; round < 5_000; round++) {
            StringBuilder text = new StringBuilder("1 7,a-1,2,1,1 a:3:11 b:4:9");
            for (int change = random.nextInt(3); change >= 0; change--) {
                int at = random.nextInt(text.length());
                text.replace(
                        at,
                        at + random.nextInt(3),
                        List.of("", " ", ":", ",", "2", "x").get(random.nextInt(6)));
            }
            try {
                ObjectEntry entry = ObjectEntry.parse(text.toString());
                assertThat(LockState.parse(entry.state()).text()).isEqualTo(entry.state());
                assertThat(entry.text()).isEqualTo(text.toString());
            } catch (IllegalArgumentException expected) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1, 4_999);
    }
}
