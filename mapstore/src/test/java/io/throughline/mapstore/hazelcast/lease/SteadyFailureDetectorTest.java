package io.throughline.mapstore.hazelcast.lease;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.internal.cluster.fd.DeadlineClusterFailureDetector;
import com.hazelcast.version.MemberVersion;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SteadyFailureDetectorTest {
    @Test
    void a_silence_ends_a_member_but_not_for_a_round_that_began_before_it() throws Exception {
        Member member = new MemberImpl(new Address("127.0.0.1", 5701), MemberVersion.UNKNOWN, false, UUID.randomUUID());
        var detector = new SteadyFailureDetector(new DeadlineClusterFailureDetector(50), System::currentTimeMillis);
        long round = System.currentTimeMillis();
        detector.heartbeat(member, round);

        await().until(() -> !detector.isAlive(member, System.currentTimeMillis()));

        assertThat(detector.isAlive(member, round)).isTrue();
    }
}
