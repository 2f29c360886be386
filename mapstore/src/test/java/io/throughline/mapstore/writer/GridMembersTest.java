package io.throughline.mapstore.writer;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.version.MemberVersion;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Who may join, as the oldest member decides it. */
class GridMembersTest {

    private static final UUID GRID = UUID.randomUUID();
    private static final MemberVersion VERSION = MemberVersion.of("5.7.0");

    private static final Member OURS = member(false, Map.of(GridMembers.ATTRIBUTE, GRID.toString()));
    private static final Member OF_ANOTHER_GRID = member(false, Map.of(GridMembers.ATTRIBUTE, "another"));
    private static final Member UNMARKED = member(false, Map.of());
    private static final Member LITE = member(true, Map.of());

    private final GridMembers members = new GridMembers(GRID, List.of());

    private static Member member(boolean lite, Map<String, String> attributes) {
        try {
            return new MemberImpl.Builder(new Address("127.0.0.1", 5701))
                    .version(VERSION)
                    .uuid(UUID.randomUUID())
                    .attributes(attributes)
                    .liteMember(lite)
                    .build();
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean mayJoin(Member member, Member... present) {
        return members.refusal(
                        new GridMembers.Applicant(member.getAddress(), member.getAttributes(), member.isLiteMember()),
                        List.of(present))
                == null;
    }

    /** As in a rolling restart, when the new ones are the oldest by now. */
    @Test
    void a_member_of_the_first_release_may_come_back_while_another_one_is_there() {
        assertThat(mayJoin(UNMARKED, OURS, UNMARKED)).isTrue();
        assertThat(mayJoin(UNMARKED, OURS)).isFalse();
        assertThat(mayJoin(UNMARKED, OURS, LITE)).isFalse();
    }

    @Test
    void whoever_writes_to_other_shards_may_not_join_and_whoever_owns_no_partition_may() {
        assertThat(mayJoin(OURS, OURS)).isTrue();
        assertThat(mayJoin(LITE, OURS)).isTrue();
        assertThat(mayJoin(OF_ANOTHER_GRID, OURS, UNMARKED)).isFalse();
    }
}
