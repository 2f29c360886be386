package io.throughline.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Request;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CallMixTest {

    private static List<Request> drawn(CallMix... mixes) {
        Random random = new Random(1);
        AtomicInteger fresh = new AtomicInteger();
        return Stream.of(mixes)
                .flatMap(mix -> Stream.generate(
                                () -> mix.draw("group-0-3", random, () -> "v" + fresh.incrementAndGet()))
                        .limit(500))
                .toList();
    }

    @Test
    void every_call_is_made() {
        assertThat(drawn(CallMix.BULK, CallMix.SUM, CallMix.LOCKED, CallMix.XA, CallMix.DESTROYED))
                .extracting(Request::call)
                .contains(Call.SINGLE)
                .containsAll(EnumSet.range(Call.GET_ALL, Call.DESTROY));
    }

    @Test
    void calls_that_ignore_locks_stay_away_from_keys_that_rely_on_them() {
        assertThat(drawn(CallMix.LOCKED, CallMix.XA))
                .extracting(Request::call)
                .doesNotContain(Call.PUT_ALL, Call.REMOVE_ALL, Call.EXECUTE_ON_KEYS, Call.EXECUTE_ON_ENTRIES);
        assertThat(drawn(CallMix.BULK, CallMix.SUM))
                .filteredOn(request ->
                        EnumSet.range(Call.LOCK, Call.ONE_PHASE_TRANSACTION).contains(request.call()))
                .flatExtracting(request -> request.actions().values())
                .hasOnlyElementsOfTypes(Action.Put.class, Action.Remove.class);
    }

    @Test
    void groups_with_one_number_share_a_partition() {
        List<String> keys = Stream.of("bulk-0-3", "locked-7-3")
                .flatMap(group -> KeyGroups.keys(group, 4).stream())
                .toList();

        assertThat(keys).hasSize(8).doesNotHaveDuplicates();
        assertThat(keys.stream()
                        .map(key -> KeyPartition.of(key, KeyGroups.PARTITIONS))
                        .distinct())
                .hasSize(1);
    }

    @Test
    void a_group_has_its_next_turn_just_before_its_time_to_live_ends() {
        Duration ttl = Duration.ofSeconds(5);
        int first = KeyGroups.at(0, ttl);

        assertThat(KeyGroups.at(Duration.ofMillis(4_800).toNanos(), ttl)).isNotEqualTo(first);
        assertThat(KeyGroups.at(Duration.ofMillis(4_900).toNanos(), ttl)).isEqualTo(first);
    }
}
