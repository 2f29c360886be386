package io.throughline.admin.move;

import static io.throughline.admin.move.MovingGrid.ONE;
import static io.throughline.admin.move.MovingGrid.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Moves every kind of table beside a running member. */
@ExtendWith(SharedShards.class)
class MoveUnderLoadTest {

    private static final String MAPS = """
            maps:
              kv: {value-format: text}
              documents: {key-format: long, value-format: json, entry-ttl: row}
              blobs: {key-format: uuid, value-format: binary}
              "plain-*": {schema: plain, key-format: any, value-format: any, semantics: plain}
            """;

    @Test
    void no_call_fails_and_every_column_of_every_table_arrives(GridDatabase database) throws Exception {
        MovingGrid shards = new MovingGrid(database, MAPS);
        database.execute(ONE, "ALTER TABLE blobs.entries ADD one numeric DEFAULT 1.0, ADD two text DEFAULT 'two'");
        database.execute(TWO, "ALTER TABLE blobs.entries ADD two text DEFAULT 'two', ADD one numeric DEFAULT 1.0");
        GridConfig withoutTheMaps =
                database.config(database.yaml(database.hosts()) + "maps: {kv: {value-format: text}}");
        ExecutorService threads = Executors.newCachedThreadPool();
        AtomicBoolean done = new AtomicBoolean();
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> yaml.replace(database.maps(), MAPS))) {
            HazelcastInstance member = grid.member(0);
            for (long number = 0; number < 12; number++) {
                member.getMap("documents").set(number, new HazelcastJsonValue("{ \"a\":1 }"), 1, TimeUnit.DAYS);
                member.getMap("blobs").set(new UUID(1, number), new byte[number < 3 ? 1 << 20 : 0]);
                member.getMap("plain-" + number % 3).set("long".repeat(1000) + number, number);
            }
            Supplier<List<String>> resting = () -> Stream.of(
                            "documents.entries",
                            "blobs.entries",
                            "(SELECT * FROM plain.entries WHERE map <> 'plain-busy')")
                    .flatMap(table -> Stream.of(ONE, TWO).flatMap(shard -> shards.rows(shard, table).stream()))
                    .sorted()
                    .toList();
            List<String> before = resting.get();
            List<String> busy = List.of("kv", "plain-busy");
            List<Future<Map<String, String>>> callers = busy.stream()
                    .map(name -> threads.submit(() -> write(member.getMap(name), done)))
                    .toList();

            Mover mover = new Mover(withoutTheMaps, shards.owner(), MoveOptions.DEFAULT);
            assertThat(mover.run(mover.planDrain(ONE))).hasSize(1);
            assertThat(shards.rows(ONE, "plain.entries")).isEmpty();
            assertThat(mover.run(mover.planRebalance())).hasSize(1);
            done.set(true);

            for (int caller = 0; caller < busy.size(); caller++) {
                Map<String, String> expected = callers.get(caller).get();
                assertThat(member.<String, String>getMap(busy.get(caller)).getAll(expected.keySet()))
                        .isEqualTo(expected);
            }
            assertThat(Stream.of(ONE, TWO)
                            .flatMap(shard ->
                                    database
                                            .query(shard, "SELECT value FROM kv.entries WHERE value IS NOT NULL")
                                            .stream()))
                    .containsExactlyInAnyOrderElementsOf(callers.get(0).get().values());
            assertThat(database.sum("SELECT count(value) FROM plain.entries WHERE map = 'plain-busy'"))
                    .isEqualTo(callers.get(1).get().size());
            assertThat(resting.get()).hasSize(36).isEqualTo(before);
            shards.assertNoTrace();
        } finally {
            done.set(true);
            threads.shutdown();
        }
    }

    private static Map<String, String> write(IMap<String, String> map, AtomicBoolean done) {
        Random random = new Random(57);
        Map<String, String> expected = new HashMap<>();
        for (int round = 1; !done.get(); round++) {
            String key = "it's\\?" + random.nextInt(round);
            if (random.nextInt(4) == 0) {
                assertThat(map.remove(key)).isEqualTo(expected.remove(key));
            } else {
                assertThat(map.put(key, "value " + round)).isEqualTo(expected.put(key, "value " + round));
            }
        }
        return expected;
    }
}
