package io.throughline.bench.compare;

import io.throughline.bench.compare.cost.Compiling;
import io.throughline.bench.compare.loader.Workload;
import io.throughline.bench.compare.peers.Peer;
import java.time.Duration;

/** Told how a comparison goes. */
public interface Telling {

    /** @param round from 0 */
    void begins(int round, Peer peer);

    /** Is called after each slice of a warm-up. */
    void warming(Peer peer, Workload workload, Duration spent, Compiling lately);

    void measured(Measurement measurement);

    void proven(Proof proof);

    void failed(Mishap mishap);
}
