package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.torture.clients.GridCalls;
import io.throughline.torture.clients.LocalClient;
import io.throughline.torture.clients.RunClock;
import io.throughline.torture.clients.TortureClient;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Request;
import io.throughline.torture.workload.KeyGroups;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecorderTest {

    private static final Map<String, Action> PUTS =
            new TreeMap<>(Map.of("table-burst-0", new Action.Put("a"), "table-burst-1", new Action.Put("b")));

    private final Recorder recorder = new Recorder();

    @Test
    void each_key_of_a_put_all_has_its_own_path() {
        record(ClientKind.RESILIENT, Call.PUT_ALL, () -> new GridCalls.Done(PUTS, true, Set.of("table-burst-0")));

        assertThat(recorder.direct().stream()).containsExactly(1);
    }

    @ParameterizedTest
    @CsvSource({
        "RESILIENT, PUT_ALL, REFUSED",
        "EMBEDDED, PUT_ALL, REFUSED",
        "PLAIN, LOCK, REFUSED",
        "PLAIN, PUT_ALL, UNKNOWN"
    })
    void a_refusal_covers_every_key_but_the_other_partitions_of_a_stock_put_all(
            ClientKind kind, Call call, AnswerKind ofOther) {
        record(kind, call, () -> {
            throw new IllegalStateException("[REFUSED OVERLOADED] put (partition "
                    + KeyPartition.of("table-burst-0", KeyGroups.PARTITIONS) + ", shard-1)");
        });

        assertThat(recorder.operations()).extracting(Operation::outcome).containsExactly(AnswerKind.REFUSED, ofOther);
        assertThat(recorder.resilientFailures()).hasSize(kind == ClientKind.RESILIENT ? 1 : 0);
    }

    @Test
    void a_repeated_attempt_is_a_failure_like_any_other() {
        record(ClientKind.RESILIENT, Call.PIPELINED, () -> {
            throw new IllegalStateException("[UNKNOWN ATTEMPT_REPEATED] put");
        });

        assertThat(recorder.firstErrors()).hasSize(1);
    }

    private void record(ClientKind kind, Call call, Supplier<GridCalls.Done> result) {
        GridCalls calls = new GridCalls() {
            @Override
            public Done call(Request request) {
                return result.get();
            }

            @Override
            public boolean mayGoDirectly() {
                return kind.isResilientMap();
            }
        };
        TortureClient client = new LocalClient(1, kind, calls, RunClock.begin(), () -> {});
        recorder.record(client, call, client.perform(new Request(call, PUTS)));
    }
}
