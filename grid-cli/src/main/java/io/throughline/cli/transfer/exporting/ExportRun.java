package io.throughline.cli.transfer.exporting;

import io.throughline.cli.shards.ServerErrors;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.terminal.Sentence;
import io.throughline.cli.transfer.Checkpoint;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Readers of all ranges on one side, the one writer of the file on the other. Each reader hands its block straight to
 * the writer, so the memory in use depends only on the number of readers that run at once. One use.
 */
final class ExportRun {

    private static final long CHECKPOINT_EVERY_NANOS = 1_000_000_000L;
    private static final long LOOK_EVERY_MILLIS = 200;

    private final ExportFile output;
    private final Supplier<String> beforeBlock;
    private final ExportCheckpoint start;
    private final Optional<Checkpoint> checkpoint;
    private final ProgressLine progress;
    private final BlockingQueue<Block> blocks = new SynchronousQueue<>(true);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final List<RangeProgress> ranges;
    private long entries;
    private long lastCheckpoint = System.nanoTime();

    /**
     * @param beforeBlock gives the lines that must precede the next block
     * @param checkpoint empty where the export can't be gone on with
     */
    ExportRun(
            ExportFile output,
            Supplier<String> beforeBlock,
            ExportCheckpoint start,
            Optional<Checkpoint> checkpoint,
            ProgressLine progress) {
        this.output = output;
        this.beforeBlock = beforeBlock;
        this.start = start;
        this.checkpoint = checkpoint;
        this.progress = progress;
        this.ranges = new ArrayList<>(start.ranges());
        this.entries = start.entries();
    }

    BlockingQueue<Block> blocks() {
        return blocks;
    }

    long entries() {
        return entries;
    }

    /** @throws CommandFailed if a shard can't be read; what was written can be gone on with */
    void run(int readersAtOnce, BiFunction<Integer, RangeProgress, RangeReader> readers) throws IOException {
        ExecutorService pool = Executors.newFixedThreadPool(readersAtOnce);
        try {
            writeAll(number -> {
                if (!ranges.get(number).done()) {
                    RangeReader reader = readers.apply(number, ranges.get(number));
                    pool.execute(() -> read(reader));
                }
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(ExitCode.FAILED, "interrupted", e);
        } finally {
            pool.shutdownNow();
        }
    }

    private void read(RangeReader reader) {
        try {
            reader.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Throwable e) { // a full heap, too: whoever writes would else wait for this range for ever
            failure.compareAndSet(null, e);
        }
    }

    private void writeAll(IntConsumer startReader) throws IOException, InterruptedException {
        saveCheckpoint(); // so that what ends the export in its first second can be gone on behind too
        int started = 0;
        while (!ranges.stream().allMatch(RangeProgress::done)) {
            while (started < ranges.size()) {
                startReader.accept(started++);
            }
            Block block = blocks.poll(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
            if (block != null) {
                write(block);
            } else if (failure.get() != null) {
                saveCheckpoint();
                throw ended(failure.get());
            }
            progress.update(0, 0, entries);
        }
    }

    private CommandFailed ended(Throwable cause) {
        String wayOn = checkpoint.isPresent() ? " The same command goes on from here." : "";
        if (cause instanceof CommandFailed unreadableRow) {
            return new CommandFailed(unreadableRow.exitCode(), unreadableRow.text() + wayOn, cause);
        }
        return cause instanceof SQLException unreadable
                ? new CommandFailed(
                        ExitCode.FAILED,
                        "A shard can't be read: " + Sentence.of(ServerErrors.explain(unreadable)) + wayOn,
                        cause)
                : CommandFailed.defect(cause, wayOn);
    }

    private void write(Block block) throws IOException {
        output.write(beforeBlock.get() + block.text());
        entries += block.entries();
        ranges.set(block.range(), new RangeProgress(ranges.get(block.range()).range(), block.lastKey(), block.last()));
        block.successors().forEach(range -> ranges.add(RangeProgress.none(range)));
        if (System.nanoTime() - lastCheckpoint > CHECKPOINT_EVERY_NANOS) {
            saveCheckpoint();
        }
    }

    private void saveCheckpoint() throws IOException {
        if (checkpoint.isPresent()) {
            checkpoint
                    .get()
                    .write(new ExportCheckpoint(
                                    start.map(), start.format(), output.flushed(), output.digest(), entries, ranges)
                            .toJson());
        }
        lastCheckpoint = System.nanoTime();
    }
}
