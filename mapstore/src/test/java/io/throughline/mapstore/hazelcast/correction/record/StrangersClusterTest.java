package io.throughline.mapstore.hazelcast.correction.record;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** By itself, as a member gives the others 15 s to show that they are of its grid. */
@ExtendWith(SharedShards.class)
@Tag("faults")
class StrangersClusterTest {

    @Test
    void a_member_leaves_the_cluster_of_members_without_throughline(GridDatabase ours) {
        try (EmbeddedGrid guests = EmbeddedGrid.start(ours, 0, yaml -> yaml.replace("members: 0", "members: 1"));
                EmbeddedGrid grid = guests.namesake(ours)) {
            HazelcastInstance guest = guests.joinWithoutThroughline();

            assertThatThrownBy(grid::join)
                    .isInstanceOf(StartRefusedException.class)
                    .hasMessageContaining("127.0.0.1:"
                            + guest.getCluster().getLocalMember().getAddress().getPort()
                            + ": it runs without Throughline");
        }
    }
}
