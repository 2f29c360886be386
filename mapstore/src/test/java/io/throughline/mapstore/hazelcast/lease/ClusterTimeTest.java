package io.throughline.mapstore.hazelcast.lease;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The members share this JVM's wall clock, so the test moves their cluster time, as a jump does. The torture has real jumps. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class ClusterTimeTest {
    private static final long JUMP_MILLIS = 100_000;

    @Test
    void the_members_stay_together_and_agree_on_the_time_after_any_jump(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 3)) {
            List<ClusterServiceImpl> members = IntStream.range(0, 3)
                    .mapToObj(number -> (ClusterServiceImpl) grid.member(number).getCluster())
                    .toList();
            ClusterServiceImpl oldest = members.get(0);
            for (ClusterServiceImpl struck : List.of(oldest, members.get(2))) {
                for (long jump : List.of(JUMP_MILLIS, -JUMP_MILLIS)) {
                    struck.getClusterClock().setMasterTime(struck.getClusterTime() + jump);

                    // Each member looks for silent ones once a second.
                    await().during(Duration.ofMillis(1_100))
                            .untilAsserted(() -> assertThat(members).allSatisfy(member -> {
                                assertThat(member.getSize()).isEqualTo(3);
                                assertThat(Math.abs(member.getClusterTime() - oldest.getClusterTime()))
                                        .isLessThan(JUMP_MILLIS / 2);
                            }));
                }
            }
        }
    }
}
