package io.throughline.bench.load;

import io.throughline.bench.load.generator.LoadStep;
import io.throughline.bench.load.generator.Phase;
import io.throughline.bench.load.grid.MemberFreezer;
import io.throughline.bench.load.report.FreezeResult;
import io.throughline.bench.load.report.Progress;
import io.throughline.cli.source.Members;
import org.jspecify.annotations.Nullable;

/**
 * Freezes a member in the middle of one step, for 20 s or a third of the step, whichever is shorter. The phase of the freeze lasts that
 * long even if the member ends earlier, so that it includes the takeover of the member's partitions. For one thread.
 */
final class Freeze {

    private static final double LONGEST_SECONDS = 20;

    private final Members members;
    private final MemberFreezer freezer;
    private final Progress progress;
    private double frozenAtSecond;
    private double resumeAtSecond;
    private @Nullable Double endedAfterSeconds;

    Freeze(Members members, Progress progress) {
        this.members = members;
        this.freezer = MemberFreezer.ofYoungest(members.now());
        this.progress = progress;
    }

    FreezeResult result(LoadStep step) {
        return FreezeResult.of(
                member(),
                endedAfterSeconds,
                endedAfterSeconds != null && freezer.hasSuccessorAmong(members.now()),
                step);
    }

    private String member() {
        return freezer.member();
    }

    /** Freezes or resumes the member if the time for that has come. Call it often. */
    void update(LoadStep step) {
        noticeEndOfMember(step);
        double whole = step.shape().duration().toNanos() / 1e9;
        double length = Math.min(LONGEST_SECONDS, whole / 3);
        if (step.phases().current() == Phase.BEFORE && step.seconds() >= (whole - length) / 2) {
            step.phases().frozen(System.nanoTime());
            frozenAtSecond = step.seconds();
            freezer.freeze();
            resumeAtSecond = step.seconds() + length;
            progress.say(member() + " is frozen.");
        } else if (step.seconds() >= resumeAtSecond) {
            end(step);
        }
    }

    private void noticeEndOfMember(LoadStep step) {
        if (step.phases().current() != Phase.BEFORE && endedAfterSeconds == null && freezer.hasEnded()) {
            endedAfterSeconds = step.seconds() - frozenAtSecond;
            progress.say(member() + " has ended.");
        }
    }

    /** Resumes the member if it is frozen. */
    void end(LoadStep step) {
        noticeEndOfMember(step);
        if (step.phases().current() == Phase.DURING) {
            freezer.resume();
            step.phases().resumed(System.nanoTime());
            if (endedAfterSeconds == null) {
                progress.say(member() + " is resumed.");
            }
        }
    }
}
