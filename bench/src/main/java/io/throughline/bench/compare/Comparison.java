package io.throughline.bench.compare;

import io.throughline.bench.compare.cost.MeterReader;
import io.throughline.bench.compare.cost.Metered;
import io.throughline.bench.compare.loader.LoaderSetup;
import io.throughline.bench.compare.loader.Workload;
import io.throughline.bench.compare.peers.Peer;
import io.throughline.bench.compare.topology.LoaderProcess;
import io.throughline.bench.compare.topology.Members;
import io.throughline.bench.load.ledger.KeyNames;
import io.throughline.bench.load.ledger.StampedValues;
import io.throughline.cli.CommandFailed;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Runs the rounds. Once, by one thread. */
public final class Comparison {

    private static final String RUN = "peers0";

    /** What is measured on one set of members. */
    private record Sitting(List<Peer> peers, int firstRound, int lastRound) {

        /** Returns a peer whose members serve the others too, if any of them needs members. */
        Peer host() {
            return peers.stream()
                    .filter(peer -> peer.grid() != Peer.Grid.NONE)
                    .findFirst()
                    .orElse(peers.get(0));
        }
    }

    private final Plan plan;
    private final Members.Place place;
    private final Telling telling;
    private final BooleanSupplier stopped;
    private final KeyNames names;
    private final StampedValues values;
    private final List<Measurement> measurements = new ArrayList<>();
    private final List<Proof> proofs = new ArrayList<>();
    private final List<Mishap> mishaps = new ArrayList<>();

    /** @param stopped asked between steps; once true, what was measured so far is the outcome */
    public Comparison(Plan plan, Members.Place place, Telling telling, BooleanSupplier stopped) {
        this.plan = plan;
        this.place = place;
        this.telling = telling;
        this.stopped = stopped;
        this.names = new KeyNames(RUN, plan.keys());
        this.values = new StampedValues(names, plan.valueBytes());
    }

    public ComparisonResult run() throws InterruptedException {
        try (MeterReader meters = new MeterReader(place.shards().shards())) {
            if (plan.sameMembers()) {
                allRoundsAtOnce(meters);
            } else {
                oneAfterTheOther(meters);
            }
            return new ComparisonResult(plan, measurements, proofs, mishaps);
        } catch (SQLException e) {
            throw new IllegalStateException("a shard failed: " + e.getMessage(), e);
        }
    }

    /** The peers that can take turns come first. Each other peer then runs all its rounds on members of its own. */
    private void allRoundsAtOnce(MeterReader meters) throws InterruptedException {
        List<Peer> together = plan.peers().stream().filter(Peer::takesTurns).toList();
        if (!together.isEmpty()) {
            attempt(new Sitting(together, 0, plan.rounds() - 1), meters);
        }
        for (Peer peer : plan.peers()) {
            if (!peer.takesTurns() && !stopped.getAsBoolean()) {
                attempt(new Sitting(List.of(peer), 0, plan.rounds() - 1), meters);
            }
        }
    }

    private void oneAfterTheOther(MeterReader meters) throws InterruptedException {
        for (int round = 0; round < plan.rounds(); round++) {
            for (Peer peer : plan.order(round)) {
                if (!stopped.getAsBoolean()) {
                    telling.begins(round, peer);
                    attempt(new Sitting(List.of(peer), round, round), meters);
                }
            }
        }
    }

    /** An hour's comparison isn't lost with one member that doesn't start, nor with a defect in one workload. */
    private void attempt(Sitting sitting, MeterReader meters) throws InterruptedException {
        try {
            List<Peer> storing = sitting.peers().stream().filter(Peer::stores).toList();
            if (!storing.isEmpty()) {
                place.shards().prepare(storing, names, values);
            }
            try (Members members = Members.start(sitting.host(), place)) {
                startLoaders(sitting, members, meters, new EnumMap<>(Peer.class));
            }
        } catch (CommandFailed failed) {
            failed(sitting, failed.text());
        } catch (RuntimeException | SQLException | IOException failed) {
            failed(sitting, failed.toString());
        }
    }

    private void failed(Sitting sitting, String reason) {
        for (Peer peer : sitting.peers()) {
            Mishap mishap = new Mishap(sitting.firstRound(), peer, reason);
            mishaps.add(mishap);
            telling.failed(mishap);
        }
    }

    /** Starts the load generator of each peer that has no turn yet, and measures while they all run. */
    private void startLoaders(Sitting sitting, Members members, MeterReader meters, Map<Peer, Turn> turns)
            throws InterruptedException, SQLException, IOException {
        if (turns.size() == sitting.peers().size()) {
            measure(sitting, turns);
            return;
        }
        Peer peer = sitting.peers().get(turns.size());
        try (LoaderProcess loader = LoaderProcess.start(setup(peer), place.classPaths(), place.folder());
                Metered metered = Metered.of(loader.pid(), members.pids(), members.healthUrls())) {
            Turn turn = new Turn(peer, plan, place.shards(), values, loader, metered, meters, telling);
            turns.put(peer, turn);
            try {
                startLoaders(sitting, members, meters, turns);
            } finally {
                measurements.addAll(turn.measurements());
            }
            Proof proof = new Proof(sitting.lastRound(), peer, loader.prove());
            proofs.add(proof);
            telling.proven(proof);
        }
    }

    private void measure(Sitting sitting, Map<Peer, Turn> turns)
            throws InterruptedException, SQLException, IOException {
        turns.values().forEach(Turn::warmUp);
        for (Workload workload : plan.workloads()) {
            for (Turn turn : turns.values()) {
                turn.rehearse(workload, stopped);
            }
            for (int round = sitting.firstRound(); round <= sitting.lastRound(); round++) {
                for (Peer peer : plan.order(round)) {
                    Turn turn = turns.get(peer);
                    if (turn != null) {
                        turn.measure(round, workload, stopped);
                    }
                }
            }
        }
    }

    private LoaderSetup setup(Peer peer) {
        return new LoaderSetup(
                peer,
                place.shards().throughlineYaml().toString(),
                place.folder().resolve("load-" + peer.id()).toString(),
                place.addresses(),
                RUN,
                plan.keys(),
                plan.valueBytes(),
                plan.directConnections());
    }
}
