package io.throughline.mapstore.writer;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.config.SplitBrainProtectionConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.Test;

class MembershipTest {

    /** Seen: a member that left in order fenced the two that stayed, in the milliseconds in which its list was empty. */
    @Test
    void a_member_that_has_shut_down_hears_no_majority_and_so_fences_no_one() {
        HazelcastInstance member = Hazelcast.newHazelcastInstance(alone());
        Membership membership = new Membership(member, 1, () -> Long.MAX_VALUE);
        assertThat(membership.hearsMajority()).isTrue();

        member.shutdown();

        assertThat(membership.hearsMajority()).isFalse();
    }

    /** The function stands for a verdict that is a moment old, and so does the lease. */
    @Test
    void a_member_that_has_just_dropped_all_others_fences_no_one() {
        HazelcastInstance member = Hazelcast.newHazelcastInstance(
                alone().addSplitBrainProtectionConfig(new SplitBrainProtectionConfig(Membership.MAJORITY, true, 2)
                        .setFunctionImplementation(members -> true)));
        try {
            Membership membership = new Membership(member, 2, () -> Long.MAX_VALUE);
            await().until(membership::hearsMajority);

            assertThat(membership.mayFence()).isFalse();
        } finally {
            member.shutdown();
        }
    }

    private static Config alone() {
        Config config = new Config();
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        return config.setProperty("hazelcast.socket.bind.any", "false");
    }
}
