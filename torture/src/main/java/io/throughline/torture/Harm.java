package io.throughline.torture;

import io.throughline.torture.history.Fault;
import io.throughline.torture.history.Spans;
import io.throughline.torture.history.Whereabouts.Loss;
import io.throughline.torture.nemesis.FaultName;
import io.throughline.torture.nemesis.Nemesis;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Whom one fault has harmed, and for how long. Times are in ns.
 *
 * @param names the members, shards or keys that the fault's target names. It is empty if the fault may have struck any
 * @param ended when the grid was well again
 */
record Harm(Type type, Set<String> names, long begun, long healed, long ended) {

    enum Type {
        /** A member was frozen or killed. */
        MEMBER,
        /** A member did not hear all others. */
        CUT,
        /** The members' messages were late. That may hold calls up, and is no reason to lose a member. */
        SLOW_LINK,
        CLOCK,
        SHARD,
        /** The resilient clients did not reach a shard, but the members did. */
        LINK,
        /** A shard's commits were slow, but not for long enough to fail a call. */
        SLOW_SHARD,
        LOCK
    }

    private static final Pattern MEMBER_NAME = Pattern.compile("member-\\d+");
    private static final Pattern SHARD_NAME = Pattern.compile("shard-\\d+");
    private static final Pattern KEY_NAME = Pattern.compile("[^, ]+");

    static List<Harm> of(List<Fault> faults, List<Nemesis.Unrest> unrest) {
        Spans rounds = new Spans();
        Spans clocks = new Spans();
        for (Nemesis.Unrest each : unrest) {
            if (each.faults().contains(FaultName.CLOCK)) {
                clocks.add(each.begun(), each.ended());
            }
            // A wrong clock is felt for a while after its round, and that must not prolong the other faults of that
            // time.
            if (!each.faults().equals(Set.of(FaultName.CLOCK))) {
                rounds.add(each.begun(), each.ended());
            }
        }
        List<Harm> harms = new ArrayList<>();
        for (Fault fault : faults) {
            for (Type type : types(FaultName.of(fault.name()))) {
                long well = (type == Type.CLOCK ? clocks : rounds).endOfLastBegunBy(fault.begun());
                harms.add(new Harm(
                        type, names(type, fault), strike(fault), fault.ended(), Math.max(fault.ended(), well)));
            }
        }
        return harms;
    }

    /** One fault spends its time on preparing keys, and strikes as it ends. */
    private static long strike(Fault fault) {
        return FaultName.of(fault.name()) == FaultName.KILL_LOCKED
                ? Math.max(fault.begun(), fault.ended() - Troubles.MARGIN)
                : fault.begun();
    }

    /** A shard is well while it has its primary and one standby, whatever becomes of its change feed. */
    private static List<Type> types(FaultName fault) {
        return switch (fault) {
            case KILL_MEMBER,
                    KILL_LOCKED,
                    STALL_MEMBER,
                    STALL_BRIEFLY,
                    STALL_MACHINE,
                    PROMOTE_STALLED,
                    PAUSE_HANDOVER -> List.of(Type.MEMBER);
            case REPLACE_WRITER -> List.of(Type.MEMBER, Type.SLOW_SHARD);
            case RESTART_ALL, LOSE_ANSWER -> List.of(Type.MEMBER, Type.SHARD);
            case CUT_NETWORK, CUT_LINK -> List.of(Type.CUT);
            case CLOCK -> List.of(Type.CLOCK);
            case KILL_PRIMARY, STALL_PRIMARY, SILENCE_PRIMARY, REVIVE_PRIMARY, KILL_AHEAD, FILL_DISK, RESTORE_SHARD ->
                List.of(Type.SHARD);
            case SLOW_LINK -> List.of(Type.SLOW_LINK);
            case HOLD_BYTES -> List.of(Type.LINK);
            case LOCK_KEYS -> List.of(Type.LOCK);
            case KILL_STANDBY, PAUSE_REPLAY, CUT_FEED, DISABLE_TRIGGERS, DROP_TRIGGERS, LATE_CONNECTION, BLOCK_LOG ->
                List.of();
        };
    }

    /** A fault that has failed halfway does not say whom it had struck by then. */
    private static Set<String> names(Type type, Fault fault) {
        Pattern name = switch (type) {
            case MEMBER, CUT, SLOW_LINK, CLOCK -> MEMBER_NAME;
            case SHARD, LINK, SLOW_SHARD -> SHARD_NAME;
            case LOCK -> KEY_NAME;
        };
        return fault.struck()
                ? name.matcher(fault.target()).results().map(MatchResult::group).collect(Collectors.toSet())
                : Set.of();
    }

    /** Returns a line for each member that has left the cluster outside all faults of members and of their network. */
    static List<String> needlessLosses(List<Harm> harms, List<Loss> losses) {
        return losses.stream()
                // The embedded member leaves with its client.
                .filter(loss -> MEMBER_NAME.matcher(loss.member()).matches())
                .filter(loss -> harms.stream().noneMatch(harm -> harm.explains(loss)))
                .map(loss -> loss.member() + " left the cluster at " + TimeUnit.NANOSECONDS.toSeconds(loss.at()) + " s")
                .distinct()
                .toList();
    }

    /** Two members go on suspecting each other after their link has healed, until the oldest member drops one of them. */
    private boolean explains(Loss loss) {
        long aftermath = type == Type.CUT ? 3 * Troubles.MARGIN : Troubles.MARGIN;
        return isOfMember() && overlaps(loss.at() - aftermath, loss.at() + Troubles.MARGIN);
    }

    boolean strikes(String name) {
        return names.isEmpty() || names.contains(name);
    }

    boolean isOfMember() {
        return type == Type.MEMBER || type == Type.CUT;
    }

    boolean overlaps(long from, long to) {
        return begun <= to && ended >= from;
    }

    Harm until(long moment) {
        return new Harm(type, names, begun, healed, Math.min(ended, moment));
    }
}
