package io.throughline.member.running;

import io.throughline.mapstore.common.Daemons;
import io.throughline.member.log.MemberLog;
import io.throughline.member.process.ExitCode;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Handles SIGTERM and SIGINT. The member shuts down gracefully, and the process ends with the resulting exit code instead of the JVM's
 * 143. A second signal changes nothing, because the JVM runs its hooks only once. A shutdown that hangs is ended by a timeout.
 */
public final class LeaveHook implements Runnable {

    /** The last words may never be written, because standard output and standard error can be a full pipe. */
    private static final Duration FOR_LAST_WORDS = Duration.ofSeconds(5);

    private final AtomicReference<@Nullable GridMember> serving = new AtomicReference<>();
    private volatile boolean decided;

    public static LeaveHook install() {
        LeaveHook hook = new LeaveHook();
        Runtime.getRuntime().addShutdownHook(new Thread(hook, "leave"));
        return hook;
    }

    public void serving(GridMember member) {
        serving.set(member);
    }

    /** The process is about to end with an exit code of its own. It does so soon, even if it hangs on the way. */
    public void decided(ExitCode code) {
        decided = true;
        haltAfter(FOR_LAST_WORDS, code);
    }

    @Override
    public void run() {
        if (decided) {
            MemberLog.end();
            return;
        }
        if (isExitCalled()) {
            haltAfter(FOR_LAST_WORDS, ExitCode.UNEXPECTED);
            System.err.println(
                    "grid-member: a class in this member has called System.exit; check the jars in member-jars");
            end(ExitCode.UNEXPECTED);
            return;
        }
        GridMember member = serving.get();
        if (member == null) {
            // Still starting: it has served nothing, and others see it go as they'd see it crash.
            end(ExitCode.LEFT_IN_ORDER);
            return;
        }
        after(member.leaveBound(), () -> end(ExitCode.LEFT_IN_HASTE));
        end(member.leave());
    }

    /** The JVM runs the hook after System.exit too. The caller then waits for ever, so a handover might never end. */
    private static boolean isExitCalled() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                        && frame.getMethodName().equals("exit"));
    }

    private static void haltAfter(Duration bound, ExitCode code) {
        after(bound, () -> Runtime.getRuntime().halt(code.status()));
    }

    private static void after(Duration bound, Runnable ending) {
        Daemons.start("leave-bound", () -> {
            try {
                Thread.sleep(bound.toMillis());
                ending.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private static void end(ExitCode code) {
        haltAfter(FOR_LAST_WORDS, code);
        MemberLog.end();
        System.out.flush();
        Runtime.getRuntime().halt(code.status());
    }
}
