package io.throughline.bench.compare;

import io.throughline.bench.compare.loader.Workload;
import io.throughline.bench.compare.peers.Peer;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What is measured.
 *
 * @param warmUp the longest warm-up of one peer on one workload
 * @param step how long each number of callers is measured
 * @param shards of three PostgreSQL servers each
 * @param partitions of every peer's grid
 * @param keys on the shards from the beginning
 * @param heap of each member, as in -Xmx
 * @param memberConnections of each peer's member to each shard
 * @param directConnections of a peer without a grid, to all shards together
 * @param sameMembers whether members are started once for all rounds, and the peers take turns at each workload
 * @param zipfRate the calls per second of {@link Workload#ZIPF}
 * @param finishIn the time that the warm-ups are shortened to fit the whole run into, or zero
 */
public record Plan(
        List<Peer> peers,
        List<Workload> workloads,
        List<Integer> inFlight,
        int rounds,
        Duration warmUp,
        Duration step,
        int shards,
        int partitions,
        int keys,
        int valueBytes,
        String heap,
        int memberConnections,
        int directConnections,
        boolean sameMembers,
        int zipfRate,
        Duration finishIn) {

    public Plan {
        peers = List.copyOf(peers);
        workloads = List.copyOf(workloads);
        inFlight = List.copyOf(inFlight);
    }

    /**
     * The peers in the order of this round, from 0: each round begins with another, and every second one goes backwards, so that
     * none always comes after the same one.
     */
    public List<Peer> order(int round) {
        int direction = round % 2 == 0 ? 1 : -1;
        return IntStream.range(0, peers.size())
                .mapToObj(place -> peers.get(Math.floorMod(round + direction * place, peers.size())))
                .toList();
    }

    /** Whether this is measured. A map without a store asks no shard, and a table of ten columns takes single puts and gets on one. */
    public boolean includes(Peer peer, Workload workload) {
        if (workload == Workload.JOBS) {
            return List.of(Peer.THROUGHLINE, Peer.EMBEDDED, Peer.MAPSTORE, Peer.JDBC)
                    .contains(peer);
        }
        return switch (peer) {
            case DIRECT ->
                workload == Workload.PUT_ALL || workload == Workload.PUT_ALL_1000 || workload == Workload.GET_ALL;
            case NO_STORE -> !workload.cold() && !workload.delayed() && workload != Workload.ZIPF;
            // Its entries do not expire between the steps, so no key would be cold.
            case KEPT -> !workload.cold();
            // Its puts are too slow to bring the keys into memory before the first of them expire.
            // The backlog of one open step takes it half a minute, which a run with a time limit cannot spare.
            case GENERIC -> !workload.cached() && (workload != Workload.OPEN || finishIn.isZero());
            case TABLE, TABLE_JDBC ->
                workload.entries() == 1
                        && workload != Workload.DELETE
                        && workload != Workload.COUNTER
                        && !workload.delayed();
            case RESILIENT, OBJECTS -> workload != Workload.COUNTER;
            case THROUGHLINE, BASELINE, NEAR, EMBEDDED, SECURE, MAPSTORE, JDBC, IGNITE, INFINISPAN -> true;
        };
    }

    /**
     * Entries in flight: one for each caller, and where an operation has more of them a multiple of that; for operations that are
     * due at a rate, a single 0.
     */
    public List<Integer> callers(Workload workload) {
        int entries = workload.entries();
        if (workload == Workload.PUT_ALL_1000) {
            return callers(Workload.PUT_ALL).stream()
                    .map(count -> Math.min(2, count / Workload.PUT_ALL.entries()) * entries)
                    .distinct()
                    .toList();
        }
        return workload.open()
                ? List.of(0)
                : inFlight.stream()
                        .map(count -> Math.max(1, count / entries) * entries)
                        .distinct()
                        .toList();
    }

    /** Whether a member is frozen. That workload is then the only one. */
    boolean freezes() {
        return workloads.contains(Workload.FREEZE);
    }

    /** Returns how often a load generator is started, and its rows are checked. */
    public int turns() {
        return (sameMembers ? 1 : rounds) * peers.size();
    }

    /** That all rounds have together. */
    public int steps() {
        return workloads.stream().mapToInt(this::stepsOf).sum();
    }

    /** Returns the steps of one workload in all rounds. */
    int stepsOf(Workload workload) {
        return rounds
                * callers(workload).size()
                * (int) peers.stream().filter(peer -> includes(peer, workload)).count();
    }
}
