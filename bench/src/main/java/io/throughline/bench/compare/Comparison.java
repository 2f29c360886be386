package io.throughline.bench.compare;

import io.throughline.bench.compare.cost.MeterReader;
import io.throughline.bench.compare.loader.LoaderSetup;
import io.throughline.bench.compare.loader.Workload;
import io.throughline.bench.compare.peers.Peer;
import io.throughline.bench.compare.topology.Cores;
import io.throughline.bench.compare.topology.Members;
import io.throughline.bench.load.ledger.KeyNames;
import io.throughline.bench.load.ledger.StampedValues;
import io.throughline.cli.terminal.CommandFailed;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs the rounds. Once, by one thread. */
public final class Comparison {

    private static final String RUN = "peers0";

    /** A part of the run that may fail without ending it. */
    private interface Work {
        void run() throws InterruptedException, SQLException, IOException;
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

    private final Map<Peer, Members> grids = new EnumMap<>(Peer.class);
    private final Map<Peer, Turn> turns = new LinkedHashMap<>();
    private final Cores cores = new Cores();
    private final Consumer<ComparisonResult> interim;
    private final long beginNanos = System.nanoTime();

    /**
     * @param stopped asked between steps; once true, what was measured so far is the outcome
     * @param interim is given the results so far after each workload
     */
    public Comparison(
            Plan plan,
            Members.Place place,
            Telling telling,
            BooleanSupplier stopped,
            Consumer<ComparisonResult> interim) {
        this.interim = interim;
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
                takeTurns(plan.peers(), 0, plan.rounds() - 1, meters);
            } else {
                oneAfterTheOther(meters);
            }
            return result();
        } catch (SQLException e) {
            throw new IllegalStateException("a shard failed: " + e.getMessage(), e);
        }
    }

    private ComparisonResult result() {
        List<Measurement> all = new ArrayList<>(measurements);
        turns.values().forEach(turn -> all.addAll(turn.measurements()));
        return new ComparisonResult(plan, all, proofs, mishaps);
    }

    private void oneAfterTheOther(MeterReader meters) throws InterruptedException {
        for (int round = 0; round < plan.rounds(); round++) {
            for (Peer peer : plan.order(round)) {
                if (!stopped.getAsBoolean()) {
                    takeTurns(List.of(peer), round, round, meters);
                }
            }
        }
    }

    /** Starts these peers, measures each workload in these rounds, checks the rows and ends the peers. */
    private void takeTurns(List<Peer> peers, int firstRound, int lastRound, MeterReader meters)
            throws InterruptedException {
        List<Peer> storing = peers.stream().filter(Peer::stores).toList();
        if (!attempt(
                firstRound,
                peers.get(0),
                "filling the tables",
                () -> place.shards().prepare(storing, names, values))) {
            return;
        }
        try {
            for (Peer peer : peers) {
                if (!stopped.getAsBoolean()) {
                    telling.begins(firstRound, peer);
                    attempt(firstRound, peer, "its start", () -> start(peer, meters));
                }
            }
            WarmUpBudget budget = new WarmUpBudget(plan);
            for (Workload workload : plan.workloads()) {
                Map<Peer, Turn> taking = new LinkedHashMap<>(turns);
                taking.entrySet()
                        .removeIf(each -> !plan.includes(each.getKey(), workload)
                                || !each.getValue().running().isAlive());
                warmUp(firstRound, workload, taking, budget.of(workload, since(beginNanos)));
                long begin = System.nanoTime();
                for (int round = firstRound; round <= lastRound; round++) {
                    measure(round, workload, taking);
                }
                budget.measured(workload, since(begin));
                interim.accept(result());
            }
            for (Turn turn : turns.values()) {
                attempt(lastRound, turn.running().peer(), "the proof", () -> prove(lastRound, turn.running()));
            }
        } finally {
            end(lastRound);
        }
    }

    private void start(Peer peer, MeterReader meters) throws SQLException, IOException {
        Members members = grids.get(peer.host());
        if (members == null) {
            cores.giveTo(List.of());
            members = Members.start(peer.host(), place, plan.freezes());
            grids.put(peer.host(), members);
        }
        if (peer.hasOwnDatabase()) {
            place.shards().fillOwnDatabase(peer, names, values);
        }
        Turn turn = new Turn(
                RunningPeer.start(setup(peer, members), members, place, cores),
                plan,
                place.shards(),
                values,
                meters,
                telling);
        turns.put(peer, turn);
        turn.begin();
    }

    /** Each slice goes to the peer that has had the least time, among those that need more. Every peer gets at least one. */
    private void warmUp(int round, Workload workload, Map<Peer, Turn> taking, Duration budget)
            throws InterruptedException {
        long begin = System.nanoTime();
        while (!stopped.getAsBoolean()) {
            Turn next = taking.values().stream()
                    .filter(turn -> !turn.warmUp(workload).isOver())
                    .min(Comparator.comparing(turn -> turn.warmUp(workload).spent()))
                    .orElse(null);
            if (next == null
                    || (since(begin).compareTo(budget) > 0
                            && !next.warmUp(workload).spent().isZero())) {
                return;
            }
            attemptLoad(round, next.running().peer(), workload, taking, () -> next.warm(workload));
        }
    }

    private void measure(int round, Workload workload, Map<Peer, Turn> taking) throws InterruptedException {
        for (Peer peer : plan.order(round)) {
            Turn turn = taking.get(peer);
            if (turn != null) {
                attemptLoad(round, peer, workload, taking, () -> turn.measure(round, workload, stopped));
            }
        }
    }

    /** A peer that fails leaves this workload. It takes part in the next one if its JVMs still run. */
    private void attemptLoad(int round, Peer peer, Workload workload, Map<Peer, Turn> taking, Work load)
            throws InterruptedException {
        if (!attempt(round, peer, workload.id(), load)) {
            taking.remove(peer);
            attempt(
                    round,
                    peer,
                    "ending the shards' delay",
                    () -> place.shards().slowAll(Duration.ZERO));
        }
    }

    private void prove(int round, RunningPeer running) throws InterruptedException {
        running.takeCores();
        Proof proof = new Proof(round, running.peer(), running.loader().prove());
        proofs.add(proof);
        telling.proven(proof);
    }

    private void end(int round) throws InterruptedException {
        for (Turn turn : turns.values()) {
            measurements.addAll(turn.measurements());
            attempt(round, turn.running().peer(), "its end", turn.running()::close);
        }
        for (Map.Entry<Peer, Members> grid : grids.entrySet()) {
            attempt(round, grid.getKey(), "its end", () -> {
                cores.giveTo(Cores.identify(grid.getValue().pids()));
                grid.getValue().close();
            });
        }
        turns.clear();
        grids.clear();
    }

    /** An hour's comparison isn't lost with one member that doesn't start, nor with a defect in one workload. */
    private boolean attempt(int round, Peer peer, String what, Work work) throws InterruptedException {
        try {
            work.run();
            return true;
        } catch (RuntimeException | SQLException | IOException e) {
            Mishap mishap = new Mishap(
                    round,
                    peer,
                    what + " failed: " + (e instanceof CommandFailed failed ? failed.text() : e.toString()));
            mishaps.add(mishap);
            telling.failed(mishap);
            return false;
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private LoaderSetup setup(Peer peer, Members members) {
        return new LoaderSetup(
                peer,
                members.throughlineYaml().toString(),
                place.folder().resolve("load-" + peer.id()).toString(),
                members.addresses(),
                RUN,
                plan.keys(),
                plan.valueBytes(),
                plan.directConnections(),
                plan.freezes());
    }
}
