package io.throughline.cli.command.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.cli.client.MemberProtection;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SecuringStepTest {

    private static final List<@Nullable Mode> STAGES = Arrays.asList(null, Mode.ACCEPT, Mode.PREFER, Mode.REQUIRE);

    @Test
    void no_step_strands_a_member_or_cuts_off_a_client_unasked() {
        Random random = new Random(56);
        Set<SecuringStep> seen = new HashSet<>();
        for (int round = 0; round < 20_000; round++) {
            Mode file = STAGES.get(random.nextInt(4));
            boolean force = random.nextBoolean();
            List<MemberProtection> members = Stream.generate(() -> random.nextInt(6) == 0
                            ? MemberProtection.unknown("member", "silent")
                            : new MemberProtection(
                                    "member",
                                    "",
                                    STAGES.get(random.nextInt(4)),
                                    random.nextInt(2),
                                    List.of(),
                                    random.nextInt(2)))
                    .limit(1 + random.nextInt(3))
                    .toList();
            List<MemberProtection> counted = members.stream()
                    .filter(member -> member.isKnown() || !force)
                    .toList();

            SecuringStep step = SecuringStep.next(file, members, force);

            seen.add(step);
            switch (step) {
                case SET_ACCEPT ->
                    assertThat(counted)
                            .allMatch(member -> file == null && member.stage().matches("off|accept"));
                case SET_PREFER -> assertThat(counted).allMatch(member -> member.mode() == Mode.ACCEPT);
                case SET_REQUIRE ->
                    assertThat(counted)
                            .allMatch(member -> member.mode() == Mode.PREFER
                                    && member.plainMembers() == 0
                                    && (force || member.clientCount() == 0));
                case RESTART ->
                    assertThat(counted).allMatch(member -> file == Mode.ACCEPT || member.mode() == Mode.PREFER);
                case DONE -> assertThat(members).allMatch(member -> member.mode() == Mode.REQUIRE);
                case MISMATCH, UNKNOWN_MEMBERS, AWAIT_MODE, MOVE_CLIENTS -> {}
            }
        }
        assertThat(seen).containsExactlyInAnyOrder(SecuringStep.values());
    }
}
