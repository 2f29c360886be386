package io.throughline.cli.command.status;

import io.throughline.cli.shards.NodeState;
import io.throughline.cli.source.GridSource.Supervision;
import io.throughline.cli.terminal.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Whether what the grid acknowledges now is safe, and whether it takes writes at all: one that is refused or waits is lost to nobody.
 *
 * @param checked false if the command could not reach the members, or a primary that may well be working
 * @param verdict the answer, without a full stop
 * @param reason how it is so, or why not and what to do
 */
record WriteSafety(boolean safe, boolean taken, boolean checked, String verdict, String reason) {

    static WriteSafety of(GridReport report) {
        if (report.stopped()) {
            return none("the grid is stopped. './grid up' starts it");
        }
        List<String> unsafe = dangers(report);
        List<String> waiting = obstacles(report);
        List<String> hidden = report.shardsInUse().stream()
                .filter(shard -> isHidden(report, shard))
                .map(WriteSafety::whyHidden)
                .toList();
        boolean served =
                report.members().stream().anyMatch(member -> member.state().serves());
        boolean taken = served
                && waiting.isEmpty()
                && report.shardsInUse().stream().allMatch(shard -> shard.writable() || report.membersWriteTo(shard));
        boolean checked = hidden.isEmpty() && !report.unreachable();
        if (!unsafe.isEmpty()) {
            String reason = sentences(List.of(unsafe, waiting, hidden)) + " './grid doctor' says more.";
            return new WriteSafety(false, taken, checked, "An acknowledged write is not safe now", reason);
        }
        if (report.unreachable()) {
            return new WriteSafety(
                    true,
                    false,
                    false,
                    "No member can be reached",
                    "none answers at the addresses below. " + report.adviceWithoutMembers());
        }
        if (!served) {
            return none(whyNobodyServes(report));
        }
        if (!waiting.isEmpty()) {
            String verdict = "An acknowledged write is safe now, but some are not taken";
            return new WriteSafety(
                    true, false, checked, verdict, sentences(List.of(waiting, hidden, upAdvice(report))));
        }
        if (!checked) {
            boolean membersTell = report.members().stream()
                    .anyMatch(
                            member -> member.state().serves() && !member.state().unseen());
            String verdict = taken
                    ? "The members take writes, but not all can be checked from here"
                    : membersTell ? "Some writes are not taken" : "Writes can't be checked from here";
            return new WriteSafety(true, taken, false, verdict, sentences(List.of(hidden)));
        }
        return new WriteSafety(
                true,
                true,
                true,
                "An acknowledged write is safe now",
                Sentence.of(report.durability().promise()));
    }

    private static List<String> dangers(GridReport report) {
        List<String> unsafe = new ArrayList<>();
        report.members().stream()
                .map(member -> member.state().strangers())
                .filter(reason -> !reason.isEmpty())
                .findFirst()
                .ifPresent(unsafe::add);
        for (ShardStatus shard : report.shards()) {
            if (shard.primaries() > 1) {
                unsafe.add(
                        shard.name() + " has " + shard.primaries() + " primaries, and what one acknowledges the others"
                                + " don't have. Their timelines do not show which one to keep");
            }
            shard.formerPrimaries()
                    .forEach(former -> unsafe.add(former.node().name() + " still runs, although " + former.reason()
                            + ". Stop it, because a process that reaches no other host would use it"));
            shard.dangers().forEach(fault -> unsafe.add(shard.name() + ": " + fault.text()));
        }
        return unsafe;
    }

    private static List<String> obstacles(GridReport report) {
        List<String> waiting = new ArrayList<>();
        for (ShardStatus shard : report.shardsInUse()) {
            if (shard.primary().isEmpty() && !isHidden(report, shard)) {
                waiting.add(shard.name() + " has no primary"
                        + (isLocal(shard) ? "" : ". Start it again, or let a standby take over"));
            }
            shard.obstacles().forEach(fault -> waiting.add(shard.name() + ": " + fault.text()));
        }
        report.outages().stream()
                .map(outage -> "map " + outage.map() + " is out of service")
                .distinct()
                .forEach(waiting::add);
        return waiting;
    }

    /** Whether the command found no primary although there may be one: a server turned it away, or the members write to it. */
    private static boolean isHidden(GridReport report, ShardStatus shard) {
        return shard.primary().isEmpty()
                && (report.membersWriteTo(shard) || shard.nodes().stream().anyMatch(NodeState::refuses));
    }

    private static String whyHidden(ShardStatus shard) {
        return shard.nodes().stream()
                .filter(node -> node.role() == NodeState.Role.DOWN)
                .min(Comparator.comparing(node -> !node.refuses()))
                .map(node -> node.node().name()
                        + (node.refuses() ? " refuses this command: " : " can't be reached: ")
                        + node.reason())
                .orElse("no host that throughline.yaml lists for " + shard.name() + " is its primary");
    }

    private static WriteSafety none(String why) {
        return new WriteSafety(
                true, false, true, "No write is acknowledged now, and what was is safe", Sentence.of(why));
    }

    private static String whyNobodyServes(GridReport report) {
        Supervision up = report.supervision();
        return "no member serves. "
                + report.members().stream()
                        .findFirst()
                        .map(member -> Sentence.of(
                                member.known().name() + ": " + member.state().reason()))
                        .orElse("")
                + " "
                + (up == null ? "The members' logs say more." : broughtBack(up));
    }

    /** Only for servers that {@code up} runs itself. */
    private static List<String> upAdvice(GridReport report) {
        Supervision up = report.supervision();
        boolean ended = report.shards().stream()
                .filter(WriteSafety::isLocal)
                .anyMatch(shard -> shard.primary().isEmpty()
                        || shard.obstacles().stream()
                                .anyMatch(fault -> fault.check().equals("standbys")));
        return up != null && ended ? List.of(broughtBack(up)) : List.of();
    }

    private static boolean isLocal(ShardStatus shard) {
        return shard.nodes().stream().anyMatch(node -> node.node().local());
    }

    private static String broughtBack(Supervision up) {
        return up.upPid() > 0
                ? "'./grid up' brings back what has ended; where that takes longer than a minute, './grid logs' says why."
                : "'./grid up' brings back what has ended.";
    }

    private static String sentences(List<List<String>> reasons) {
        return reasons.stream().flatMap(List::stream).map(Sentence::of).collect(Collectors.joining(" "));
    }
}
