package io.throughline.mapstore.hazelcast.correction.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.version.MemberVersion;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Of three members, two must hear each other. {@code StalledMemberTest} pauses a real one, {@code HealthTest} sets a clock. */
class RecentlyHeardTest {

    private static final long SECOND = 1_000_000_000L;

    private final Member self = member(1, true);
    private final Member other = member(2, false);
    private final List<Member> members = List.of(other, self, member(3, false));
    private long nanos;
    private final RecentlyHeard heard = new RecentlyHeard(2, 4_000, Duration.ofSeconds(9), () -> nanos);

    private static Member member(int number, boolean local) {
        try {
            return new MemberImpl.Builder(new Address("127.0.0.1", 5_700 + number))
                    .uuid(new UUID(0, number))
                    .version(MemberVersion.of("5.7.0"))
                    .localMember(local)
                    .build();
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    private void heartbeat(Member from) {
        heard.onHeartbeat(from, System.currentTimeMillis());
    }

    private void pass(long seconds) {
        nanos += seconds * SECOND;
    }

    @Test
    void a_member_hears_a_majority_while_one_other_is_heard() {
        assertThat(heard.apply(members)).isFalse();
        heartbeat(other);
        assertThat(heard.apply(members)).isTrue();
        pass(9); // others wait for longer
        assertThat(heard.apply(members)).isTrue();
    }

    /** What was sent while it was paused says nothing about whether it was replaced, and what Hazelcast makes up even less. */
    @Test
    void a_member_that_was_paused_hears_nobody_until_a_new_heartbeat_comes() {
        heartbeat(other);
        pass(10);
        heartbeat(other);
        members.forEach(this::heartbeat);
        assertThat(heard.apply(members)).isFalse();
        pass(2);
        assertThat(heard.apply(members)).isFalse();
        heartbeat(other);
        assertThat(heard.apply(members)).isTrue();
    }
}
