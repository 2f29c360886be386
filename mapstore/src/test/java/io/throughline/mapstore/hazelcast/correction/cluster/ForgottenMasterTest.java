package io.throughline.mapstore.hazelcast.correction.cluster;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import com.hazelcast.instance.impl.Node;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class ForgottenMasterTest {

    @Test
    void a_member_whose_joiner_gives_up_just_after_the_join_still_gets_partitions(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 2)) {
            Node first = Partitions.engine(grid.member(0)).getNode();
            Node second = Partitions.engine(grid.member(1)).getNode();
            Address master = first.getMasterAddress();
            Node younger = first.isMaster() ? second : first;
            younger.getClusterService().setMasterAddressToJoin(null);

            await().untilAsserted(() -> assertThat(younger.getMasterAddress()).isEqualTo(master));
            grid.kv().set("key", "value");
            grid.awaitSafe();
        }
    }
}
