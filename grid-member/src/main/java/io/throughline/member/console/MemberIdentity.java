package io.throughline.member.console;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.MemberAttributeConfig;

/**
 * How the others know a member, also one that doesn't answer: it is in every member's list.
 *
 * @param name that it was given
 * @param health URL at which it serves its page
 */
public record MemberIdentity(String name, String health, String version) {

    private static final String NAME = "throughline.name";
    private static final String HEALTH = "throughline.health";

    /** To be called before the member joins: Hazelcast takes no attributes afterwards. */
    public void writeTo(Config config) {
        MemberAttributeConfig attributes = config.getMemberAttributeConfig();
        attributes.setAttribute(NAME, name);
        attributes.setAttribute(HEALTH, health);
    }

    /** Whether it can be asked for its figures: one inside an application can't. */
    static boolean isToldBy(Member member) {
        return member.getAttribute(HEALTH) != null;
    }

    /** Whether a member that has left did so in order. Its departure makes it a lite member once the others have its partitions. */
    static boolean hasHandedOver(Member removed) {
        return removed.isLiteMember() && isToldBy(removed);
    }

    public static MemberIdentity of(Member member) {
        return new MemberIdentity(text(member, NAME), text(member, HEALTH), "");
    }

    private static String text(Member member, String attribute) {
        String value = member.getAttribute(attribute);
        return value == null ? "" : value;
    }
}
