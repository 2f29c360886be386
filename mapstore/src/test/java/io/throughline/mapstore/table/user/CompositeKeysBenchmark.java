package io.throughline.mapstore.table.user;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import io.throughline.mapstore.CompositeKey;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.hazelcast.SideBySide;
import io.throughline.mapstore.hazelcast.SideBySide.Side;
import io.throughline.mapstore.hazelcast.SideBySide.Turn;
import io.throughline.mapstore.hazelcast.SideBySide.Workload;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Compares a table whose key has two columns with a table that has the same rows and one key column. The build does not run it;
 * docs/internals/contributing.md has the command.
 */
@ExtendWith(SharedShards.class)
class CompositeKeysBenchmark {

    private static final int CALLERS = 64;
    private static final int ROWS = 200_000;

    /** It shares no factor with {@link #ROWS}, so a turn jumps through the table and meets no row twice. */
    private static final long STRIDE = 7_919;

    @Test
    void compare(GridDatabase database) throws Exception {
        Shop.create(database, """
                CREATE TABLE one (id bigint PRIMARY KEY, line integer, note text);
                CREATE TABLE two (id bigint, line integer, note text, PRIMARY KEY (id, line));
                INSERT INTO one SELECT n, n %% 10, repeat('v', 100) FROM generate_series(0, %d - 1) AS n;
                INSERT INTO two SELECT id / 10, line, note FROM one;
                ANALYZE one, two""".formatted(ROWS));
        try (Side side = new Side(database, yaml -> yaml + Shop.map("one") + Shop.map("two"))) {
            Object value = Shop.json("{'note':'" + "w".repeat(100) + "'}");
            compare(
                    side,
                    "composite keys, misses",
                    (map, key) -> map.getAsync(key).thenApply(Objects::requireNonNull));
            compare(side, "composite keys, puts", (map, key) -> map.setAsync(key, value));
        }
    }

    private static void compare(
            Side side, String name, BiFunction<IMap<Object, Object>, Object, CompletionStage<?>> call)
            throws Exception {
        SideBySide.compare(name, () -> takeTurn(side, "two", call), () -> takeTurn(side, "one", call));
    }

    private static Turn takeTurn(
            Side side, String name, BiFunction<IMap<Object, Object>, Object, CompletionStage<?>> call)
            throws InterruptedException {
        side.dropCopies(name);
        IMap<Object, Object> map = side.client().getMap(name);
        AtomicInteger calls = new AtomicInteger();
        Workload workload = new Workload(CALLERS, 1, unused -> {
            long row = calls.getAndIncrement() * STRIDE % ROWS;
            return call.apply(map, name.equals("two") ? CompositeKey.of(row / 10, row % 10) : (Object) row);
        });
        Turn turn = side.takeTurn(name, workload, false);
        assertThat(calls).as("keys of one turn; lower -DturnMillis").hasValueLessThanOrEqualTo(ROWS);
        return turn;
    }
}
