package io.throughline.member.doctor;

import com.hazelcast.cluster.Member;
import io.throughline.mapstore.PatchStatus;
import io.throughline.mapstore.hazelcast.PatchAttributes;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.util.List;
import java.util.Optional;

/** Finds out which patches of Hazelcast each member lacks, from its attributes in the member list. */
final class PatchFindings {

    private static final String CHECK = "patches";
    private static final String UNCHECKED = "a member's patches";

    private PatchFindings() {}

    static Finding notLookedAt(String reason) {
        return new Finding(Level.FINE, "members", CHECK, "the patches of Hazelcast were not checked, because " + reason)
                .withoutCheckOf(UNCHECKED);
    }

    static List<Finding> of(Member member) {
        String subject = MemberFindings.subject(
                member.getAddress().getHost() + ":" + member.getAddress().getPort());
        Optional<List<PatchStatus>> reported = PatchAttributes.lacking(member);
        if (reported.isEmpty()) {
            return List.of(ofSilent(member, subject));
        }
        if (reported.get().isEmpty()) {
            return List.of(new Finding(
                    Level.FINE, subject, CHECK, "it has all corrections, speed-ups and features that it needs"));
        }
        return reported.get().stream()
                .map(patch -> new Finding(
                        patch.breaksPromise() ? Level.BREAKS_PROMISE : Level.COSTS_SPEED,
                        subject,
                        CHECK,
                        "it lacks " + patch.name() + ", because " + patch.reason() + ". " + patch.withoutIt()))
                .toList();
    }

    private static Finding ofSilent(Member member, String subject) {
        return member.isLiteMember()
                ? new Finding(
                        Level.FINE, subject, CHECK, "it is a lite member without Throughline, and owns no partitions")
                : new Finding(
                        Level.BREAKS_PROMISE,
                        subject,
                        CHECK,
                        "it runs without Throughline. Stop it, or give it another cluster-name");
    }
}
