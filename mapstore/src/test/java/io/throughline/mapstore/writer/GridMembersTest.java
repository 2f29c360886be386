package io.throughline.mapstore.writer;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.version.MemberVersion;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Who may join, as the oldest member decides it. */
class GridMembersTest {

    private static final UUID GRID = UUID.randomUUID();
    private static final MemberVersion VERSION = MemberVersion.of("5.7.0");

    private static final Member OURS = member(false, new GridMembers(GRID, List.of()).attributes());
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

    private static Member ofThisGrid(String... attributes) {
        Map<String, String> all = new HashMap<>(Map.of(GridMembers.ATTRIBUTE, GRID.toString()));
        List.of(attributes).forEach(name -> all.put(name, "1"));
        return member(false, all);
    }

    /** Also checks that a member which is there already is judged as one that asks to join. */
    private @Nullable String refusalOf(Member member) {
        String refusal = members.answer(
                new GridMembers.Applicant(member.getAddress(), member.getAttributes(), member.isLiteMember()));
        assertThat(members.strangers(List.of(member)).values().stream()
                        .map("member 127.0.0.1:5701 may not join: "::concat)
                        .findFirst()
                        .orElse(null))
                .isEqualTo(refusal);
        return refusal;
    }

    @Test
    void members_of_0_6_0_may_join_with_and_without_gathered_writes_but_older_ones_may_not() {
        assertThat(refusalOf(ofThisGrid("throughline.patches", "throughline.backup-batches")))
                .isNull();
        assertThat(refusalOf(ofThisGrid("throughline.patches", "throughline.patch.gathered-writes")))
                .isNull();
        assertThat(refusalOf(ofThisGrid("throughline.patches", "throughline.lease")))
                .contains("0.5.0 or earlier", "Stop everything, migrate, and start");
    }

    @Test
    void whoever_writes_to_other_shards_or_to_none_may_not_join_and_whoever_owns_no_partition_may() {
        assertThat(refusalOf(OURS)).isNull();
        assertThat(refusalOf(LITE)).isNull();
        assertThat(refusalOf(UNMARKED)).contains("runs without Throughline");
        assertThat(refusalOf(OF_ANOTHER_GRID)).contains("those of grid another");
    }
}
