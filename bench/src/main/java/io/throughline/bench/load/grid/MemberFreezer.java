package io.throughline.bench.load.grid;

import io.throughline.cli.source.Members;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localmembers.OwnSession;
import io.throughline.localmembers.ProcessIdentity;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Freezes a member on this machine with SIGSTOP, and resumes it. For one thread.
 *
 * <p>Nothing else would ever resume a member that is not expelled, so that must not depend on how this JVM ends. A shell therefore waits for the end of its
 * input, which is a pipe from this JVM, and then sends SIGCONT. The system closes that pipe even after SIGKILL.
 */
public final class MemberFreezer {

    private static final String RESUME_AT_END_OF_INPUT = "trap '' HUP INT TERM; read -r line; kill -s CONT $0";

    private final String member;
    private final ProcessIdentity process;
    private @Nullable Process guard;

    MemberFreezer(String member, ProcessIdentity process) {
        this.member = member;
        this.process = process;
    }

    /**
     * Chooses the member that has started last. It is not the cluster's master, so that runs can be compared with each other.
     *
     * @throws CommandFailed if no member runs
     */
    public static MemberFreezer ofYoungest(List<Members.Member> members) {
        return members.stream()
                .filter(member -> member.pid() != 0)
                .flatMap(member -> ProcessHandle.of(member.pid()).stream()
                        .map(process -> new MemberFreezer(member.name(), ProcessIdentity.of(process))))
                .max(Comparator.comparing(freezer -> freezer.process.started()))
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.NOT_RUNNING, "No member runs that could be frozen. './grid up' starts the grid."));
    }

    public String member() {
        return member;
    }

    /** A frozen member ends when the others have expelled it, unless it is resumed before that. */
    public boolean hasEnded() {
        return !process.isAlive();
    }

    /** Whether one of these members is a new process that has taken this member's place. */
    public boolean hasSuccessorAmong(List<Members.Member> members) {
        return members.stream()
                .anyMatch(other -> other.name().equals(member) && other.pid() != 0 && other.pid() != process.pid());
    }

    /** @throws CommandFailed if the member has ended, or cannot be signalled */
    public void freeze() {
        if (!process.isAlive()) {
            throw new CommandFailed(ExitCode.FAILED, member + " has ended before the load could freeze it.");
        }
        try {
            guard = new ProcessBuilder(OwnSession.of(
                            List.of("/bin/sh", "-c", RESUME_AT_END_OF_INPUT, Long.toString(process.pid()))))
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            process.pause();
        } catch (IOException | IllegalStateException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    member + " cannot be frozen (" + e.getMessage()
                            + "). Run the load as the user who ran './grid up'.",
                    e);
        }
    }

    /** Does nothing unless the member is frozen. */
    public void resume() {
        Process waiting = guard;
        if (waiting == null) {
            return;
        }
        guard = null;
        try {
            waiting.getOutputStream().close();
            if (waiting.onExit().join().exitValue() != 0) {
                process.resume(); // Somebody has killed the shell, or the member.
            }
        } catch (IOException e) {
            process.resume();
        }
    }
}
