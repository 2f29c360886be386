package io.throughline.bench.compare;

import io.throughline.bench.compare.loader.StepOrder;
import io.throughline.bench.compare.loader.StepReport;
import io.throughline.localmembers.ProcessIdentity;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Stops one member during a step, as a long garbage collection would. Stateless. */
final class Freeze {

    static final int STEP_SECONDS = 20;
    static final int FROM_SECOND = 5;

    /**
     * Throughline expels and ends the member before this time is over. Unpatched members would replace it after 11 s here, so their result
     * does not depend on that setting, whose stock value is 60 s.
     */
    static final int SECONDS = 8;

    /** All puts of the freeze fit under the load generator's bound of 2,048 in flight, so none waits for another to be sent. */
    static final int PUTS_PER_SECOND = 200;

    private Freeze() {}

    static StepReport run(RunningPeer running, StepOrder order) throws InterruptedException {
        ProcessIdentity member = running.youngestMember();
        CompletableFuture<StepReport> load =
                CompletableFuture.supplyAsync(() -> running.loader().run(order));
        TimeUnit.SECONDS.sleep(FROM_SECOND);
        member.pause();
        try {
            TimeUnit.SECONDS.sleep(SECONDS);
        } finally {
            member.resume();
        }
        return load.join();
    }

    /** Whether this put was due while the member was frozen. */
    static boolean covers(StepReport.Put put) {
        return put.second() >= FROM_SECOND && put.second() < FROM_SECOND + SECONDS;
    }
}
