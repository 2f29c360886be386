package io.throughline.cli.local;

import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Sentence;
import io.throughline.localmembers.MemberNotReadyException;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Restarts the members one by one, inside {@code up}. One use.
 *
 * <p>No put fails, because a serving member is stopped only while all others are ready, and only if they are a majority without it. A grid of
 * one or two members has no such majority, so a spare member joins it for that time. The first member that does not come back ends the
 * restart, and the others keep serving. Members that are already down go first, so that a second restart repairs a failed one.
 */
final class RollingRestart {

    private static final int FEWEST_WITHOUT_SPARE = 3;
    private static final int MOST_STARTS = 3;
    private static final Duration QUIET_WAIT = Duration.ofSeconds(10);
    private static final long LOOK_EVERY_NANOS = 100_000_000L;

    private final GridParts parts;
    private final RunningMembers members;
    private final GridWatch watch;
    private final Progress progress;
    private final BooleanSupplier cancelled;
    private final BooleanSupplier gridStops;
    private final List<String> restarted = new ArrayList<>();

    /**
     * @param cancelled ends the restart before the next member is stopped
     * @param gridStops ends it at the next step
     */
    RollingRestart(
            GridParts parts, GridWatch watch, Progress progress, BooleanSupplier cancelled, BooleanSupplier gridStops) {
        this.parts = parts;
        this.members = parts.members();
        this.watch = watch;
        this.progress = progress;
        this.cancelled = cancelled;
        this.gridStops = gridStops;
    }

    RestartOutcome run(boolean subscribersReady) {
        RestartChecks.Verdict verdict = new RestartChecks(parts, subscribersReady, progress).run();
        if (!verdict.problems().isEmpty()) {
            return outcome(ExitCode.NO, verdict.problems());
        }
        try {
            restartAll(verdict.settings());
            return outcome(ExitCode.DONE, List.of());
        } catch (CommandFailed e) {
            return outcome(e.exitCode(), e.exitCode() == ExitCode.INTERRUPTED ? List.of() : List.of(e.text()));
        } finally {
            parts.remember(GridState.Phase.RUNNING);
        }
    }

    private void restartAll(SharedSettings next) {
        Set<String> downFirst = new LinkedHashSet<>();
        members.all().stream().filter(member -> !serves(member)).forEach(member -> downFirst.add(member.name()));
        members.all().forEach(member -> downFirst.add(member.name()));
        for (String name : downFirst) {
            restart(name);
            members.runWith(members.settings().and(next));
        }
        members.runWith(next);
        awaitAllReady();
        if (members.spare().isPresent()) {
            members.stopSpare(progress);
            awaitAllReady();
        }
    }

    private static boolean serves(MemberProcess member) {
        return member.isAlive() && member.hasJoined();
    }

    private void makeOneDispensable() {
        awaitAllReady();
        if (members.all().size() >= FEWEST_WITHOUT_SPARE || members.spare().isPresent()) {
            return;
        }
        progress.step(GridDirectory.SPARE, "starting, to serve while a member is away");
        join(members::startSpare, "");
        awaitAllReady();
        if (members.spare().isEmpty()) {
            throw new CommandFailed(ExitCode.FAILED, "The spare member has ended. './grid logs spare' says why.");
        }
    }

    private void restart(String name) {
        watch.ignore(name);
        try {
            stop(members.named(name));
            await(() -> RunningMembers.mayStartAnother(members.all())
                    ? Optional.empty()
                    : Optional.of("another member is starting"));
            progress.step(name, "starting");
            join(
                    () -> members.restart(name),
                    " './grid up' keeps trying to start it, and no further member was stopped.");
            restarted.add(name);
            progress.step(
                    name,
                    "has joined (" + restarted.size() + " of " + members.all().size() + ")");
        } finally {
            watch.resume(name);
        }
    }

    /** A member that is still starting may already own partitions, and would not hand them over. */
    private void stop(MemberProcess member) {
        endIfCancelled();
        awaitJoinOrEnd(member);
        if (member.isAlive()) {
            makeOneDispensable();
            progress.step(member.name(), "handing its partitions over");
            member.close();
        }
    }

    private void awaitJoinOrEnd(MemberProcess member) {
        await(() -> member.isAlive() && !member.hasJoined()
                ? Optional.of(member.name() + " has not joined (its log: " + member.log() + ")")
                : Optional.empty());
    }

    /** On a busy machine the others can take a new member for dead, so one that has named no fault is started again. */
    private void join(Supplier<MemberProcess> start, String meanwhile) {
        for (int starts = 1; ; starts++) {
            MemberProcess member = start.get();
            awaitJoinOrEnd(member);
            try {
                member.awaitJoined(Duration.ZERO);
                return;
            } catch (MemberNotReadyException end) {
                if (starts == MOST_STARTS || RunningMembers.wouldEndAgain(end)) {
                    throw new CommandFailed(
                            ExitCode.FAILED,
                            Sentence.of(String.valueOf(end.getMessage())) + meanwhile + " See './grid logs "
                                    + member.name()
                                    + "'. Correct or undo the change, and run './grid restart' again. If all members must take it at once, run './grid down' and './grid up'.",
                            end);
                }
            }
        }
    }

    private void awaitAllReady() {
        await(() -> {
            endIfCancelled();
            return RunningMembers.whyNotReady(Stream.concat(members.all().stream(), members.spare().stream())
                    .toList());
        });
    }

    /** @param obstacle says what is still missing */
    private void await(Supplier<Optional<String>> obstacle) {
        long begun = System.nanoTime();
        boolean told = false;
        while (!gridStops.getAsBoolean()) {
            Optional<String> reason = obstacle.get();
            if (reason.isEmpty()) {
                return;
            }
            Duration waited = Duration.ofNanos(System.nanoTime() - begun);
            if (waited.compareTo(members.startTimeout()) > 0) {
                throw new CommandFailed(
                        ExitCode.FAILED,
                        "After " + waited.toSeconds() + " s, " + Sentence.of(reason.get() + members.reasonBehindLogin())
                                + " Run './grid restart' again when './grid status' succeeds, or restart all members at once with './grid down' and './grid up'.");
            }
            if (!told && waited.compareTo(QUIET_WAIT) > 0) {
                progress.step("", "waiting, because " + reason.get() + members.reasonBehindLogin());
                told = true;
            }
            LockSupport.parkNanos(LOOK_EVERY_NANOS);
        }
        throw new CommandFailed(
                ExitCode.NOT_RUNNING, "The grid was stopped. './grid up' starts it with the current configuration.");
    }

    private void endIfCancelled() {
        if (cancelled.getAsBoolean()) {
            throw new CommandFailed(ExitCode.INTERRUPTED, "The restart was interrupted.");
        }
    }

    private RestartOutcome outcome(ExitCode exitCode, List<String> problems) {
        List<String> remaining = members.all().stream()
                .map(MemberProcess::name)
                .filter(name -> !restarted.contains(name))
                .toList();
        return new RestartOutcome(exitCode, restarted, remaining, problems);
    }
}
