package io.throughline.cli.shards;

import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.MoveState;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node as it answers.
 *
 * @param startedAt when a primary started, which tells two servers from one with two addresses
 * @param standbys the physical standbys that stream from a primary
 * @param findings of a primary: why it takes no writes, or why they aren't safe there
 * @param streamsAs the name by which a standby is connected; empty if it isn't, and null if the members' role can't see that
 * @param readByMembers whether members have connections to this standby, for rows that they miss
 * @param refuses whether it counts as down although it runs, because it answered with an error
 * @param reason why it is down or a former primary, else empty
 * @param move the unfinished move that a primary records
 */
public record NodeState(
        ShardNode node,
        Role role,
        String startedAt,
        List<Standby> standbys,
        List<Finding> findings,
        @Nullable String streamsAs,
        boolean readByMembers,
        boolean refuses,
        String reason,
        @Nullable MoveState move) {

    /** What it is to its shard. */
    public enum Role {
        PRIMARY,
        /** It takes itself for the primary, and members refuse it because another host has replaced it. */
        FORMER,
        STANDBY,
        DOWN
    }

    /**
     * @param name its {@code application_name}
     * @param sync its {@code sync_state} in pg_stat_replication
     * @param lagBytes of WAL that it hasn't replayed; null if the primary's WAL functions fail
     */
    public record Standby(
            String name,
            boolean streaming,
            String sync,
            @Nullable Long lagBytes) {

        public boolean synchronous() {
            return streaming && (sync.equals("quorum") || sync.equals("sync"));
        }
    }

    public NodeState {
        standbys = List.copyOf(standbys);
        findings = List.copyOf(findings);
    }

    public static NodeState primary(
            ShardNode node,
            String startedAt,
            List<Standby> standbys,
            List<Finding> findings,
            @Nullable MoveState move) {
        return new NodeState(node, Role.PRIMARY, startedAt, standbys, findings, "", false, false, "", move);
    }

    public long synchronousStandbys() {
        return standbys.stream().filter(Standby::synchronous).count();
    }

    NodeState asFormerPrimary(String verdict) {
        return new NodeState(node, Role.FORMER, startedAt, List.of(), List.of(), "", false, false, verdict, null);
    }

    public static NodeState standby(ShardNode node, @Nullable String streamsAs, boolean readByMembers) {
        return new NodeState(node, Role.STANDBY, "", List.of(), List.of(), streamsAs, readByMembers, false, "", null);
    }

    public static NodeState failed(ShardNode node, SQLException failure) {
        return down(node, ServerErrors.isRefusal(failure), ServerErrors.explain(failure));
    }

    /** Of a grid that was stopped in order. */
    public static NodeState stopped(ShardNode node) {
        return down(node, false, "it is stopped");
    }

    private static NodeState down(ShardNode node, boolean refuses, String reason) {
        return new NodeState(node, Role.DOWN, "", List.of(), List.of(), "", false, refuses, reason, null);
    }
}
