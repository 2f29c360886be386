package io.throughline.cli;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.OutOfMemoryHandler;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.common.Daemons;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process with exit code 70 when a background thread meets an {@link Error} such as a full heap, because the main thread might wait
 * for that thread for ever. The shutdown hook of an import or export then says how to go on.
 *
 * <p>The failing thread only wakes a thread that was started beforehand: it may be unable to allocate, and it may be a
 * shutdown hook, in which {@code System.exit} never returns.
 */
final class CrashGuard extends OutOfMemoryHandler {

    private final CountDownLatch crashed = new CountDownLatch(1);
    private volatile @Nullable Throwable cause;

    /** Released at a crash, which leaves room for the message and the checkpoint. */
    @SuppressWarnings("UnusedVariable")
    private volatile byte @Nullable [] reserve = new byte[2 << 20];

    private CrashGuard() {}

    static void install(Consumer<CommandFailed> report) {
        CrashGuard guard = new CrashGuard();
        Daemons.start("crash-guard", () -> guard.exitAtCrash(report));
        Thread.setDefaultUncaughtExceptionHandler(guard::uncaught);
        // Hazelcast's threads catch an OutOfMemoryError, pass it to this handler, and end.
        HazelcastClient.setOutOfMemoryHandler(guard);
    }

    @Override
    public void onOutOfMemory(OutOfMemoryError error, HazelcastInstance[] clients) {
        crash(error);
    }

    /** A mere exception is only printed, as without this guard: a library's thread may throw one while it shuts down. */
    private void uncaught(Thread thread, Throwable thrown) {
        if (thrown instanceof Error) {
            crash(thrown);
        } else {
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            thrown.printStackTrace(System.err);
        }
    }

    private void crash(Throwable thrown) {
        reserve = null;
        cause = thrown;
        crashed.countDown();
    }

    private void exitAtCrash(Consumer<CommandFailed> report) {
        try {
            crashed.await();
            Throwable thrown = cause;
            if (thrown != null) {
                report.accept(CommandFailed.defect(thrown, ""));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            System.exit(ExitCode.DEFECT.status());
        }
    }
}
