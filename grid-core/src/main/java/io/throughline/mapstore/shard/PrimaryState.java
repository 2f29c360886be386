package io.throughline.mapstore.shard;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.shard.Receivers.Receiver;
import io.throughline.mapstore.shard.ShardFault.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What a probe found on a primary, and what that means for writes. It explains what {@code CommitGuard} decides for each write, so
 * the two must agree.
 *
 * @param seesReceivers whether the members' role is in pg_read_all_stats
 * @param unlogged the grid's tables, or their partitions, that PostgreSQL writes no WAL for
 * @param filtered the grid's tables whose row-level security applies to the members' role
 */
record PrimaryState(
        boolean readOnly,
        String synchronousStandbyNames,
        String synchronousCommit,
        boolean fsync,
        String role,
        boolean seesReceivers,
        List<Receiver> receivers,
        List<String> unlogged,
        List<String> filtered) {

    /** With these values of synchronous_commit, a commit waits until standbys have flushed it. */
    private static final Set<String> DURABLE = Set.of("on", "remote_apply");

    private static final String WHERE_IT_IS_SET =
            " Set it to on; ALTER ROLE and ALTER DATABASE can override the server's value, and \\drds in psql lists those";

    int streamingStandbys() {
        return (int) receivers.stream()
                .filter(each -> each.standby() && each.streaming())
                .count();
    }

    int synchronousStandbys() {
        return (int) receivers.stream()
                .filter(each -> each.standby() && each.streaming() && each.inQuorum())
                .filter(each -> !each.sync().equals("potential"))
                .count();
    }

    /** @param acknowledgesDegraded whether a write that can be lost is acknowledged with a warning */
    List<ShardFault> faults(Durability durability, boolean acknowledgesDegraded) {
        if (readOnly) {
            return List.of(new ShardFault(Effect.NOT_TAKEN, "primary", "its primary is read-only"));
        }
        Effect degraded = acknowledgesDegraded ? Effect.UNSAFE : Effect.NOT_TAKEN;
        List<ShardFault> faults =
                new ArrayList<>(durability == Durability.STANDBYS ? ofStandbys(degraded) : ofFlush(durability));
        for (String table : unlogged) {
            faults.add(new ShardFault(
                    degraded,
                    "replication",
                    table + " is an unlogged table: no standby has its rows, and a crash empties it."
                            + " Run as its owner: ALTER TABLE " + table + " SET LOGGED"));
        }
        for (String table : filtered) {
            faults.add(new ShardFault(
                    Effect.NOT_TAKEN,
                    "tables",
                    "row-level security on " + table
                            + " could hide rows from the members' role, so its reads and writes"
                            + " are refused. Run as its owner: ALTER TABLE " + table + " DISABLE ROW LEVEL SECURITY,"
                            + " or give the role BYPASSRLS"));
        }
        return faults;
    }

    private List<ShardFault> ofStandbys(Effect degraded) {
        if (!DURABLE.contains(synchronousCommit)) {
            return List.of(weakCommit(degraded, "wait for no standby's disk"));
        }
        if (quorum() == 0) {
            return List.of(
                    new ShardFault(
                            degraded,
                            "replication",
                            "synchronous_standby_names is empty: its writes are on one machine only. Name its standbys there, or,"
                                    + " if it is not meant to have any, set durability to provider or single in throughline.yaml"));
        }
        if (!seesReceivers) {
            return List.of(new ShardFault(
                    Effect.NOT_TAKEN,
                    "standbys",
                    "its replication can't be seen, so writes are acknowledged without a check of who has confirmed them:"
                            + " GRANT pg_read_all_stats TO " + role));
        }
        List<Receiver> eligible = receivers.stream()
                .filter(each -> each.inQuorum() && each.streaming())
                .toList();
        List<ShardFault> faults = new ArrayList<>();
        if (eligible.size() < quorum()) {
            faults.add(tooFewStandbys());
        }
        String others = eligible.stream()
                .filter(each -> !each.standby())
                .map(Receiver::describe)
                .collect(joining(" and "));
        if (!others.isEmpty()) {
            faults.add(othersInQuorum(others, eligible.stream().anyMatch(Receiver::standby), degraded));
        }
        return faults;
    }

    private ShardFault othersInQuorum(String others, boolean besideAStandby, Effect degraded) {
        String found = "synchronous_standby_names = '" + synchronousStandbyNames + "' lets " + others
                + " acknowledge commits, but only a physical standby can take over";
        String wayOut = ". List only physical standbys there, each under a name of its own";
        return besideAStandby
                ? new ShardFault(Effect.SLOW, "quorum", found + ", so every write also asks the standbys" + wayOut)
                : new ShardFault(degraded, "replication", found + ", and none in that list is connected" + wayOut);
    }

    /** A commit is flushed, and it still waits for standbys if the server has been told to. */
    private List<ShardFault> ofFlush(Durability durability) {
        if (synchronousCommit.equals("off")) {
            return List.of(weakCommit(Effect.NOT_TAKEN, "are not flushed to disk"));
        }
        if (quorum() > 0 && !DURABLE.contains(synchronousCommit)) {
            return List.of(weakCommit(Effect.NOT_TAKEN, "wait for no standby's disk"));
        }
        if (durability == Durability.SINGLE && !fsync) {
            return List.of(new ShardFault(
                    Effect.NOT_TAKEN,
                    "replication",
                    "fsync is off: its commits are not flushed to disk. Set it to on"));
        }
        return List.of();
    }

    private ShardFault weakCommit(Effect effect, String consequence) {
        return new ShardFault(
                effect,
                "replication",
                "synchronous_commit is " + synchronousCommit + ": its commits " + consequence + "." + WHERE_IT_IS_SET);
    }

    private ShardFault tooFewStandbys() {
        return new ShardFault(
                Effect.NOT_TAKEN,
                "standbys",
                "a commit needs " + quorum() + " synchronous standby(s), and " + synchronousStandbys()
                        + " are connected");
    }

    /** How many receivers must acknowledge a commit. */
    private int quorum() {
        return Quorum.size(synchronousStandbyNames);
    }
}
