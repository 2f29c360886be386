package io.throughline.cli.movein;

import com.hazelcast.nio.serialization.HazelcastSerializationException;
import io.throughline.cli.client.Failure;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.internal.Serialized;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Sends a batch of writes to different keys, and repeats those that fail without being at fault. For one thread. */
record Writes(int inFlight, Duration retryFor) {

    private static final Duration PAUSE = Duration.ofMillis(250);

    /** A write to a key that an application has locked would otherwise wait for ever. */
    private static final int ANSWER_SECONDS = 120;

    /** @param send starts one attempt, which completes with what it has done */
    record Write(Serialized key, Supplier<CompletionStage<Tally.Kind>> send) {}

    /** @throws CommandFailed if a write has failed for longer than {@code retryFor} */
    void run(List<Write> writes, Tally tally) {
        Deadline deadline = Deadline.after(retryFor);
        List<Write> due = writes;
        for (int width = inFlight; !due.isEmpty(); width = Math.max(1, width / 2)) {
            List<CompletableFuture<Tally.Kind>> answers = send(due, width);
            List<Write> again = new ArrayList<>();
            CommandFailed last = null;
            for (int index = 0; index < answers.size(); index++) {
                Write write = due.get(index);
                try {
                    tally.add(answers.get(index).join(), write.key(), "");
                    deadline = Deadline.after(retryFor);
                } catch (CompletionException e) {
                    Failure failure = Failure.of(Objects.requireNonNullElse(e.getCause(), e));
                    if (failure.isDenial()) {
                        throw failure.toWriteFailed("a write", e);
                    } else if (isFinal(e)) {
                        tally.add(Tally.Kind.REFUSED, write.key(), failure.message());
                    } else {
                        again.add(write);
                        last = failure.toWriteFailed("a write of the key " + Tally.shown(write.key()), e);
                    }
                }
            }
            if (last != null) {
                if (deadline.hasPassed()) {
                    throw last;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
            again.addAll(due.subList(answers.size(), due.size()));
            due = again;
        }
    }

    /** A member deserializes a value for an index or for the OBJECT format, and may lack its class. */
    private static boolean isFinal(Throwable failure) {
        return Failure.of(failure).entryIsAtFault() || failure.getCause() instanceof HazelcastSerializationException;
    }

    /** Sends no further writes once the grid is in trouble, so the result may be shorter than the list. */
    private static List<CompletableFuture<Tally.Kind>> send(List<Write> writes, int width) {
        Semaphore room = new Semaphore(width);
        AtomicBoolean troubled = new AtomicBoolean();
        List<CompletableFuture<Tally.Kind>> answers = new ArrayList<>();
        for (Write write : writes) {
            room.acquireUninterruptibly();
            if (troubled.get()) {
                break;
            }
            answers.add(CompletableFuture.completedFuture(write.send())
                    .thenCompose(Supplier::get)
                    .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                    .whenComplete((done, failure) -> {
                        if (failure != null && !isFinal(failure)) {
                            troubled.set(true);
                        }
                        room.release();
                    }));
        }
        return answers;
    }
}
