package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The threads of an embedded application check every answer, each on keys of its own. */
@ExtendWith(SharedShards.class)
@Tag("soak")
class RollingAnswersTest {

    private static final int THREADS = 16;
    private static final int RESTARTS = 3;

    private volatile boolean done;

    @Test
    void a_rolling_restart_costs_no_call_and_changes_no_answer(GridDatabase database) throws Exception {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 2)) {
            List<Future<Integer>> callers = new ArrayList<>();
            try {
                for (int thread = 0; thread < THREADS; thread++) {
                    String prefix = "thread-" + thread + "-";
                    callers.add(Partitions.inBackground(() -> call(grid.kv(), prefix)));
                }
                for (int restart = 0; restart < RESTARTS; restart++) {
                    grid.join();
                    grid.awaitSafe();
                    grid.shutDown(grid.member(1));
                    grid.awaitSafe();
                }
            } finally {
                done = true;
            }
            assertThat(callers)
                    .allSatisfy(caller -> assertThat(resultOf(caller)).isPositive());
        }
    }

    /** Returns the number of rounds. */
    private int call(IMap<String, String> kv, String prefix) {
        int round = 0;
        while (!done) {
            String key = prefix + round++;
            assertThat(kv.put(key, "a")).isNull();
            assertThat(kv.put(key, "b")).isEqualTo("a");
            assertThat(kv.<String>executeOnKey(key, entry -> entry.setValue(entry.getValue() + "c")))
                    .isEqualTo("b");
            assertThat(kv.replace(key, "d")).isEqualTo("bc");
            assertThat(kv.remove(key)).isEqualTo("d");
        }
        return round;
    }
}
