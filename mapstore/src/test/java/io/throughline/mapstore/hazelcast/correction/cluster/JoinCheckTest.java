package io.throughline.mapstore.hazelcast.correction.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.JoinRequest;
import com.hazelcast.internal.cluster.impl.operations.JoinRequestOp;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
class JoinCheckTest {

    @Test
    void the_refusal_of_a_member_that_has_gone_does_not_reach_the_next_one_at_its_address(GridDatabase database)
            throws IOException {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1);
                ServerSocket next = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Node node = ((HazelcastInstanceProxy) grid.member(0)).getOriginal().node;
            Address address = new Address(next.getInetAddress(), next.getLocalPort());
            MemberImpl gone = new MemberImpl(address, node.getVersion(), false, UUID.randomUUID());
            JoinRequest late = new JoinRequest(
                    node.getBuildInfo().getBuildNumber(),
                    node.getVersion(),
                    address,
                    gone,
                    node.createConfigCheck(),
                    null,
                    Set.of(),
                    null,
                    null,
                    node.getNodeExtension().getSupportedVersions());

            node.getNodeEngine().getOperationService().run(new JoinRequestOp(late).setNodeEngine(node.getNodeEngine()));

            next.setSoTimeout(1_000);
            assertThatThrownBy(next::accept).isInstanceOf(SocketTimeoutException.class);
            assertThat(node.getClusterService().getSize()).isOne();
        }
    }
}
