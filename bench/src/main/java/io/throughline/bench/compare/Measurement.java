package io.throughline.bench.compare;

import io.throughline.bench.compare.cost.Meter;
import io.throughline.bench.compare.loader.StepReport;
import io.throughline.bench.compare.loader.Workload;
import io.throughline.bench.compare.peers.Peer;
import java.time.Duration;

/**
 * One step of one peer in one round.
 *
 * @param cost of the step as a whole
 * @param warmUp how long the peer ran this workload before it was measured
 * @param frozenMemberEnded whether the step froze a member whose process then ended
 */
public record Measurement(
        int round,
        Peer peer,
        Workload workload,
        int inFlight,
        StepReport report,
        Meter cost,
        Duration warmUp,
        boolean frozenMemberEnded) {

    public double perSecond() {
        return report.perSecond();
    }

    /** Per operation. */
    public double each(double total) {
        return report.operations() == 0 ? 0 : total / report.operations();
    }
}
