package io.throughline.bench.compare;

import io.throughline.bench.compare.cost.Compiling;
import io.throughline.bench.compare.loader.Workload;
import io.throughline.bench.compare.peers.Peer;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;

/** Tells how a comparison goes. Not thread-safe. */
public final class Progress implements Telling {

    /** Starting and ending members, filling tables, and comparing rows. */
    private static final Duration AROUND = Duration.ofSeconds(14);

    private final Plan plan;
    private final PrintWriter out;
    private final long beginNanos = System.nanoTime();
    private int steps;

    public Progress(Plan plan, PrintWriter out) {
        this.plan = plan;
        this.out = out;
    }

    /** Returns what the whole takes if every warm-up reaches its limit. */
    public Duration longest() {
        if (!plan.finishIn().isZero()) {
            return plan.finishIn();
        }
        return AROUND.plus(plan.warmUp().multipliedBy(plan.workloads().size()))
                .multipliedBy(plan.turns())
                .plus(plan.step().multipliedBy(plan.steps()));
    }

    @Override
    public void begins(int round, Peer peer) {
        say(
                plan.sameMembers()
                        ? "starting " + peer.id()
                        : "round " + (round + 1) + " of " + plan.rounds() + ", " + peer.id());
    }

    @Override
    public void warming(Peer peer, Workload workload, Duration spent, Compiling lately) {
        say(String.format(
                Locale.ROOT,
                "warm-up, %-13s  %-10s %4d s  %s",
                peer.id(),
                workload.id(),
                spent.toSeconds(),
                lately.text()));
    }

    @Override
    public void measured(Measurement measured) {
        steps++;
        say(String.format(
                Locale.ROOT,
                "%s  %-10s %s %,9.0f/s  p50 %s ms  p99 %s ms  %s%s",
                plan.sameMembers()
                        ? String.format(
                                Locale.ROOT,
                                "round %d, %-13s",
                                measured.round() + 1,
                                measured.peer().id())
                        : "",
                measured.workload().id(),
                measured.inFlight() == 0
                        ? "    at a rate   "
                        : String.format(Locale.ROOT, "%,6d in flight", measured.inFlight()),
                measured.perSecond(),
                TextTable.millis(measured.report().p50(), 2),
                TextTable.millis(measured.report().p99(), 1),
                measured.cost().compiling().text() + (measured.frozenMemberEnded() ? "  the frozen member ended" : ""),
                measured.report().failed() == 0
                        ? ""
                        : "  failed " + measured.report().failed() + ": "
                                + measured.report().firstFailure()));
    }

    @Override
    public void proven(Proof proof) {
        if (!proof.report().holds()) {
            say("  NOT PROVEN: " + proof.report().wrong() + proof.report().notCompared());
        }
    }

    @Override
    public void failed(Mishap mishap) {
        say("  FAILED: " + mishap);
    }

    private void say(String line) {
        Duration spent = Duration.ofNanos(System.nanoTime() - beginNanos);
        out.printf(
                Locale.ROOT,
                "[%d:%02d, %d of %d steps] %s%n",
                spent.toMinutes(),
                spent.toSecondsPart(),
                steps,
                plan.steps(),
                line);
        out.flush();
    }
}
