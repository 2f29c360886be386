package io.throughline.cli.local;

import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.Progress;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Starts members again that have ended, and keeps grid.json true. */
public final class GridWatch implements AutoCloseable {

    private static final long LOOK_EVERY_MILLIS = 250;
    private static final int LOOKS_BETWEEN_MEMORIES = 8;

    private final GridParts grid;
    private final Runnable remember;
    private final Progress progress;
    private final Map<String, MemberWatch> watches = new HashMap<>();
    private final Set<String> ignored = new HashSet<>();
    private int looks;
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("grid-watch"));

    /** @param remember brings grid.json up to date */
    public GridWatch(GridParts grid, Runnable remember, Progress progress) {
        this.grid = grid;
        this.remember = remember;
        this.progress = progress;
        var unused = clock.scheduleWithFixedDelay(
                new PeriodicTask("watches " + grid.directory(), clock::isShutdown).around(this::poll),
                LOOK_EVERY_MILLIS,
                LOOK_EVERY_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    /** Leaves this member to the caller until {@link #resume}. */
    synchronized void ignore(String member) {
        ignored.add(member);
        watches.remove(member);
    }

    synchronized void resume(String member) {
        ignored.remove(member);
    }

    private synchronized void poll() {
        grid.members().all().stream()
                .filter(member -> !ignored.contains(member.name()))
                .forEach(this::poll);
        if (++looks % LOOKS_BETWEEN_MEMORIES == 0) {
            remember.run();
        }
    }

    private void poll(MemberProcess member) {
        long now = System.nanoTime();
        MemberWatch watch = watches.computeIfAbsent(member.name(), name -> new MemberWatch(now));
        switch (watch.next(member.isAlive(), now)) {
            case NOTHING -> {}
            case TELL_END ->
                progress.step(
                        member.name(),
                        "ended with exit code " + exitCode(member) + ", starts again in "
                                + watch.pause().toSeconds() + " s (its log: " + member.log() + ")"
                                + member.whyEnded().map(reason -> ": " + reason).orElse(""));
            case RESTART -> {
                if (RunningMembers.mayStartAnother(grid.members().all())) {
                    grid.members().restart(member.name());
                    remember.run();
                    watch.restarted(now);
                    progress.step(member.name(), "started again");
                }
            }
        }
    }

    /** A process that has just ended may not have been waited for yet. */
    private static int exitCode(MemberProcess member) {
        return member.exitCode().completeOnTimeout(-1, 2, TimeUnit.SECONDS).join();
    }

    /** Nothing is started any more when this returns. */
    @Override
    public void close() {
        clock.shutdown();
        try {
            if (!clock.awaitTermination(1, TimeUnit.MINUTES)) {
                clock.shutdownNow();
            }
        } catch (InterruptedException e) {
            clock.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
