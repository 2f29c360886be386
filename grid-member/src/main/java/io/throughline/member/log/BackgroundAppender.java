package io.throughline.member.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.common.PeriodicTask;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes the log on a thread of its own, so that no call waits for a pipe whose reader has stalled. It drops the lines that no longer fit
 * into its queue, and says how many they were when it has caught up. Logback's {@code AsyncAppender} drops them without a word. Thread-safe.
 */
final class BackgroundAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

    static final int MOST_WAITING = 4_096;

    private static final Duration FLUSH_PATIENCE = Duration.ofSeconds(1);

    private final Appender<ILoggingEvent> lines;
    private final BlockingQueue<ILoggingEvent> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final AtomicLong unwritten = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final Thread writer = Daemons.unstarted("throughline-log", this::write);

    BackgroundAppender(Appender<ILoggingEvent> lines) {
        this.lines = lines;
    }

    @Override
    public void start() {
        super.start();
        writer.start();
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.prepareForDeferredProcessing();
        unwritten.incrementAndGet();
        if (!waiting.offer(event)) {
            dropped.incrementAndGet();
            unwritten.decrementAndGet();
        }
    }

    private void write() {
        PeriodicTask task = new PeriodicTask("writes the log");
        try {
            while (isStarted()) {
                task.run(() -> {
                    lines.doAppend(waiting.take());
                    long count = waiting.isEmpty() ? dropped.getAndSet(0) : 0;
                    if (count > 0) {
                        lines.doAppend(noteOfDropped(count));
                    }
                });
                unwritten.decrementAndGet();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private ILoggingEvent noteOfDropped(long count) {
        return new LoggingEvent(
                getClass().getName(),
                ((LoggerContext) getContext()).getLogger(MemberLog.class),
                Level.WARN,
                "The log has dropped {} lines, because the member's standard output was not read in time.",
                null,
                new Object[] {count});
    }

    /** Waits briefly until all lines are written. */
    void flush() {
        Deadline end = Deadline.after(FLUSH_PATIENCE);
        while (unwritten.get() > 0 && !end.hasPassed()) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Override
    public void stop() {
        flush();
        super.stop();
        writer.interrupt();
    }
}
