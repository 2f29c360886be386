package io.throughline.bench.compare;

import io.throughline.bench.compare.cost.Compiling;
import io.throughline.bench.compare.cost.Metered;
import io.throughline.bench.compare.loader.LoaderSetup;
import io.throughline.bench.compare.peers.Peer;
import io.throughline.bench.compare.topology.Cores;
import io.throughline.bench.compare.topology.LoaderProcess;
import io.throughline.bench.compare.topology.Members;
import io.throughline.localmembers.ProcessIdentity;
import java.util.List;
import java.util.stream.Stream;

/** A peer's load generator and members, which may be paused. Closing it leaves the members, because peers can share them. For one thread. */
record RunningPeer(Peer peer, LoaderProcess loader, Metered metered, List<ProcessIdentity> processes, Cores cores)
        implements AutoCloseable {

    private static final int LOOK_MILLIS = 80;
    private static final int MOST_LOOKS = 15;
    private static final double QUIET_SECONDS = 0.035;

    static RunningPeer start(LoaderSetup setup, Members members, Members.Place place, Cores cores) {
        cores.giveTo(Cores.identify(members.pids()));
        LoaderProcess loader = LoaderProcess.start(setup, place);
        try {
            List<ProcessIdentity> processes =
                    Cores.identify(Stream.concat(members.pids().stream(), Stream.of(loader.pid()))
                            .toList());
            cores.giveTo(processes);
            // A frozen member may end and take its counters with it, so it is left out for every peer.
            int lasting = members.pids().size() - (setup.freezes() ? 1 : 0);
            // An embedded member serves no metrics, and the batches and hits of the others alone would mislead.
            int withMetrics = setup.peer() == Peer.EMBEDDED ? 0 : lasting;
            Metered metered = Metered.of(
                    loader.pid(),
                    members.pids().subList(0, lasting),
                    members.pages().stream().limit(withMetrics).toList());
            return new RunningPeer(setup.peer(), loader, metered, processes, cores);
        } catch (RuntimeException e) {
            loader.close();
            throw e;
        }
    }

    /** Pauses the other peers, and lets this one catch up on the timers and the expiry that became due while it was paused. */
    void takeCores() throws InterruptedException {
        boolean busy = cores.giveTo(processes);
        for (int look = 0; busy && look < MOST_LOOKS; look++) {
            Compiling before = metered.processorTime();
            Thread.sleep(LOOK_MILLIS);
            Compiling used = metered.processorTime().since(before);
            busy = used.allSeconds() - used.seconds() > QUIET_SECONDS;
        }
    }

    /** Returns the member that joined last. The load generator follows it in the list. */
    ProcessIdentity youngestMember() {
        return processes.get(processes.size() - 2);
    }

    boolean isAlive() {
        return processes.stream().allMatch(ProcessIdentity::isAlive);
    }

    @Override
    public void close() {
        cores.giveTo(processes);
        metered.close();
        loader.close();
    }
}
