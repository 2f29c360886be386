package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localmembers.MemberProcess;
import io.throughline.member.SharedGrid;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedGrid.Once.class)
@Tag("slow")
@Tag("gate")
class MembersGoneTest {

    /** A putAll of more must not be refused for its own size. */
    private static final String SHORT_QUEUE = "fallback: {connections: 2, queue-limit: 4}\n";

    private final SharedGrid grid;

    MembersGoneTest(SharedGrid grid) {
        this.grid = grid;
    }

    @AfterEach
    void restore() {
        grid.restore();
    }

    @Test
    void without_any_member_the_shards_serve_and_when_they_are_back_the_cache_does_by_itself() {
        try (TestClient client = TestClient.of(grid, SHORT_QUEUE).warmUp(grid);
                TestClient reader = TestClient.of(grid, "read: {from: standby}\n")) {
            ResilientMap<String> kv = client.kv();
            ResilientMap<String> readOnStandbys = reader.kv();
            String written = grid.freshKey();
            String removed = grid.freshKey();
            kv.put(written, "before");
            kv.put(removed, "before");
            grid.members().forEach(MemberProcess::kill);

            for (int round = 0; round < 20; round++) {
                assertThat(kv.put(written, "during " + round)).isEqualTo(ServedBy.SHARD);
                assertThat(kv.get(written)).isEqualTo(new Reading<>("during " + round, ServedBy.SHARD));
            }
            assertThat(kv.remove(removed)).isEqualTo(ServedBy.SHARD);
            assertThat(kv.putIfAbsent(removed, "again").applied()).isTrue();
            assertThat(kv.get(grid.freshKey()).value()).isNull();
            Map<String, String> many = new HashMap<>();
            Stream.generate(grid::freshKey).limit(200).forEach(key -> many.put(key, "value of " + key));
            assertThat(kv.putAll(many).values()).containsOnly(ServedBy.SHARD);
            assertThat(kv.getAll(many.keySet()))
                    .allSatisfy((key, found) -> assertThat(found.value()).isEqualTo(many.get(key)));
            await().until(() -> {
                assertThat(readOnStandbys.getAll(many.keySet()))
                        .allSatisfy((key, found) -> assertThat(found.value()).isEqualTo(many.get(key)));
                return reader.meters().get("throughline.client.standby.loads").counters().stream()
                        .allMatch(ofShard -> ofShard.count() > 0);
            });

            grid.restore();
            await().untilAsserted(() -> {
                assertThat(kv.put(grid.freshKey(), "after")).isEqualTo(ServedBy.CACHE);
                assertThat(kv.get(written)).isEqualTo(new Reading<>("during 19", ServedBy.CACHE));
            });
            assertThat(kv.get(removed).value()).isEqualTo("again");
        }
    }
}
