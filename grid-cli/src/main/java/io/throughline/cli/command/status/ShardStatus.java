package io.throughline.cli.command.status;

import io.throughline.admin.CurrentShards;
import io.throughline.cli.client.ShardLoads;
import io.throughline.cli.shards.NodeState;
import io.throughline.cli.shards.NodeState.Role;
import io.throughline.cli.shards.NodeState.Standby;
import io.throughline.mapstore.internal.Finding;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A shard as its servers describe it.
 *
 * @param acknowledgesAlone whether a write is acknowledged although no standby has it ({@code write.on-degraded: warn})
 * @param loads null where members read from primaries only
 * @param inUse false if it has neither partitions nor a user's table, so that no write needs it
 */
public record ShardStatus(
        String name,
        List<NodeState> nodes,
        boolean acknowledgesAlone,
        @Nullable ShardLoads loads,
        boolean inUse) {

    Optional<NodeState> primary() {
        return nodes.stream().filter(node -> node.role() == Role.PRIMARY).findFirst();
    }

    List<NodeState> formerPrimaries() {
        return nodes.stream().filter(node -> node.role() == Role.FORMER).toList();
    }

    /** A server that throughline.yaml lists under two addresses counts once, and a former primary does not count. */
    long primaries() {
        return nodes.stream()
                .filter(node -> node.role() == Role.PRIMARY)
                .map(NodeState::startedAt)
                .distinct()
                .count();
    }

    /** Why a write that the primary acknowledges can be lost. */
    List<Finding> dangers() {
        return broken().filter(this::letsWritesPass).toList();
    }

    /** Why the primary refuses writes, or lets them wait. */
    List<Finding> obstacles() {
        return broken().filter(fault -> !letsWritesPass(fault)).toList();
    }

    /** What is wrong although writes are taken and safe. */
    List<Finding> warnings() {
        if (!inUse && primary().isEmpty()) {
            return List.of(new Finding(
                    Finding.Level.COSTS_SPEED,
                    name,
                    "answer",
                    "no primary answers. " + CurrentShards.adviceOnLost(name)));
        }
        Stream<Finding> slow = findings().filter(finding -> finding.level() == Finding.Level.COSTS_SPEED);
        return (inUse ? slow : Stream.concat(obstacles().stream(), slow)).toList();
    }

    private Stream<Finding> broken() {
        return findings().filter(finding -> finding.level() == Finding.Level.BREAKS_PROMISE);
    }

    private Stream<Finding> findings() {
        return primary().stream().flatMap(node -> node.findings().stream());
    }

    /** {@code Inspection.ofWrites} defines the checks. */
    private boolean letsWritesPass(Finding fault) {
        return fault.check().equals("durability")
                || (acknowledgesAlone && fault.check().equals("replication"));
    }

    boolean writable() {
        return primary().isPresent() && obstacles().isEmpty();
    }

    long synchronousStandbys() {
        return primary().map(NodeState::synchronousStandbys).orElse(0L);
    }

    /** What the primary says of this node. Empty also if several standbys have its name, since they can't be told apart. */
    public Optional<Standby> standby(NodeState node) {
        List<Standby> named = namedLike(node);
        return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
    }

    private List<Standby> namedLike(NodeState node) {
        Set<String> started = new HashSet<>();
        return nodes.stream()
                .filter(each -> each.role() == Role.PRIMARY)
                .filter(primary -> started.add(primary.startedAt()))
                .flatMap(primary -> primary.standbys().stream())
                .filter(standby -> standby.name().equals(node.streamsAs()))
                .toList();
    }

    /** Empty where this node is no standby. */
    public Optional<NodeState> standbyNamed(String node) {
        return nodes.stream()
                .filter(each ->
                        each.role() == Role.STANDBY && each.node().name().equals(node))
                .findFirst();
    }

    /** How far behind this standby is, and whether members read from it, if they read from standbys at all. */
    public String freshness(NodeState standby) {
        String readers = standby.readByMembers() ? ", read by members" : ", not read by members";
        return lag(standby) + (loads == null ? "" : readers);
    }

    private String lag(NodeState node) {
        if (node.streamsAs() == null) {
            return "its replication can't be seen by the members' role";
        }
        if (namedLike(node).size() > 1) {
            return "connected as '" + node.streamsAs() + "', a name that several standbys share";
        }
        if (!node.streamsAs().isEmpty() && primary().isEmpty()) {
            return "connected to its primary";
        }
        return standby(node)
                .map(state -> state.lagBytes() == null ? "its lag can't be seen" : state.lagBytes() + " B behind")
                .orElse("not connected to the primary");
    }
}
