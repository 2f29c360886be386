package io.throughline.bench.load.report;

import io.throughline.bench.load.generator.Dataset;
import io.throughline.cli.terminal.ExitCode;
import java.util.List;

/**
 * A run from end to end.
 *
 * @param keyPrefix what the name of every key of the run begins with
 * @param firstKey the run's lowest key, which is a number or a UUID where the map takes no strings
 * @param warmUpSeconds before anything was measured
 * @param search the steps of a search for the highest rate; empty where there was none
 * @param load the load that was asked for; with a search, at the highest rate held
 * @param displaced puts that were meant for a hot key while all of them were busy
 * @param timeouts the calls of a resilient client that their member has not answered in time, in all measured steps
 * @param stoppedEarly whether someone asked it to
 */
public record LoadReport(
        String map,
        Dataset dataset,
        String keyPrefix,
        String firstKey,
        double warmUpSeconds,
        List<StepResult> search,
        StepResult load,
        MemoryShare memory,
        long displaced,
        long timeouts,
        boolean stoppedEarly,
        ProofResult proof) {

    public LoadReport {
        search = List.copyOf(search);
    }

    /** A broken or unproven promise outweighs a missed rate. */
    public ExitCode exitCode(boolean requireRate) {
        ExitCode ofProof = proof.conclusion().exitCode();
        return ofProof == ExitCode.DONE && requireRate && !load.verdict().held() ? ExitCode.RATE_MISSED : ofProof;
    }
}
