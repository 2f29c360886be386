package io.throughline.bench.load;

import io.throughline.bench.load.generator.LoadStep;
import io.throughline.bench.load.generator.Phase;
import io.throughline.bench.load.grid.MemberFreezer;
import io.throughline.bench.load.report.Progress;

/** Freezes a member in the middle of one step, for 20 s or a third of the step, whichever is shorter. For one thread. */
final class Freeze {

    private static final double LONGEST_SECONDS = 20;

    private final MemberFreezer freezer;
    private final Progress progress;
    private double resumeAtSecond;

    Freeze(MemberFreezer freezer, Progress progress) {
        this.freezer = freezer;
        this.progress = progress;
    }

    String member() {
        return freezer.member();
    }

    /** Freezes or resumes the member if the time for that has come. Call it often. */
    void update(LoadStep step) {
        double whole = step.shape().duration().toNanos() / 1e9;
        double length = Math.min(LONGEST_SECONDS, whole / 3);
        if (step.phases().current() == Phase.BEFORE && step.seconds() >= (whole - length) / 2) {
            step.phases().frozen(System.nanoTime());
            freezer.freeze();
            resumeAtSecond = step.seconds() + length;
            progress.say(member() + " is frozen.");
        } else if (step.seconds() >= resumeAtSecond) {
            end(step);
        }
    }

    /** Resumes the member if it is frozen. */
    void end(LoadStep step) {
        if (step.phases().current() == Phase.DURING) {
            freezer.resume();
            step.phases().resumed(System.nanoTime());
            progress.say(member() + " is resumed.");
        }
    }
}
