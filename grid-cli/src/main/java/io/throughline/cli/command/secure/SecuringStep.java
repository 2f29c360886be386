package io.throughline.cli.command.secure;

import io.throughline.cli.client.MemberProtection;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The next step that makes a running grid secure. It follows from the file and from what the members tell, so an interrupted command needs no
 * memory. The file moves to the next mode only when every member has the present one, because members two stages apart cannot connect.
 */
enum SecuringStep {
    /** The file is behind a member, or too far ahead of one. */
    MISMATCH,
    UNKNOWN_MEMBERS,
    SET_ACCEPT,
    /** A member without security needs it, and so do plain connections between members, which are never swapped while in use. */
    RESTART,
    AWAIT_MODE,
    SET_PREFER,
    MOVE_CLIENTS,
    SET_REQUIRE,
    DONE;

    /**
     * @param file null if throughline.yaml has no block security
     * @param force whether to disregard unprotected clients, and members that do not tell their state
     */
    static SecuringStep next(@Nullable Mode file, List<MemberProtection> members, boolean force) {
        List<MemberProtection> known =
                members.stream().filter(MemberProtection::isKnown).toList();
        boolean anyOff = known.stream().anyMatch(member -> member.mode() == null);
        if (known.stream().anyMatch(member -> isAfter(member.mode(), Objects.requireNonNullElse(file, Mode.ACCEPT)))
                || (anyOff && isAfter(file, Mode.ACCEPT))) {
            return MISMATCH;
        }
        // Without an answer from everybody, nothing may call the grid secure.
        if ((known.isEmpty() || known.size() < members.size()) && (!force || file == Mode.REQUIRE)) {
            return UNKNOWN_MEMBERS;
        }
        if (file == null) {
            return SET_ACCEPT;
        }
        if (anyOff) {
            return RESTART;
        }
        if (known.stream().anyMatch(member -> member.mode() != file)) {
            return AWAIT_MODE;
        }
        return switch (file) {
            case ACCEPT -> SET_PREFER;
            case PREFER -> {
                if (known.stream().anyMatch(member -> member.plainMembers() > 0)) {
                    yield RESTART;
                }
                yield force || known.stream().allMatch(member -> member.clientCount() == 0)
                        ? SET_REQUIRE
                        : MOVE_CLIENTS;
            }
            case REQUIRE -> DONE;
        };
    }

    private static boolean isAfter(@Nullable Mode mode, Mode other) {
        return mode != null && mode.compareTo(other) > 0;
    }
}
