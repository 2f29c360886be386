package io.throughline.torture.clients;

import io.throughline.mapstore.common.Daemons;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Request;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A client in a process of its own, which does what it reads from its standard input and tells its outcome on its standard
 * output. If it ends, so does what it had under way: as unknown.
 */
final class ChildClient implements TortureClient {

    private static final int END_SECONDS = 30;

    private record Pending(Request asked, long sent, CompletableFuture<Answer> answer) {}

    private final int number;
    private final ClientKind kind;
    private final RunClock clock;
    private final Process process;
    private final BufferedWriter requests;
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private volatile boolean ended;

    private ChildClient(int number, ClientKind kind, RunClock clock, Process process) {
        this.number = number;
        this.kind = kind;
        this.clock = clock;
        this.process = process;
        this.requests = process.outputWriter();
    }

    /** @param command told by its first line that it is ready */
    static ChildClient start(int number, ClientKind kind, RunClock clock, ProcessBuilder command) {
        try {
            ChildClient client = new ChildClient(number, kind, clock, command.start());
            Daemons.start("answers-of-client-" + number, client::read);
            return client;
        } catch (IOException e) {
            throw new UncheckedIOException(command.command().get(0) + " can't be started", e);
        }
    }

    /** False if it ended, or isn't ready by then. */
    boolean awaitReady(long seconds) {
        return ready.completeOnTimeout(false, seconds, TimeUnit.SECONDS).join();
    }

    boolean hasEnded() {
        return ended;
    }

    private void read() {
        try (BufferedReader answers = process.inputReader()) {
            ready.complete(answers.readLine() != null);
            for (String line = answers.readLine(); line != null; line = answers.readLine()) {
                Wire.Response response = Wire.response(line);
                Pending done = pending.remove(response.id());
                if (done != null) {
                    done.answer().complete(response.answer());
                }
            }
        } catch (IOException e) {
            // It has ended in the middle of a line.
        } finally {
            end();
        }
    }

    private void end() {
        ended = true;
        ready.complete(false);
        pending.forEach((id, lost) -> lost.answer().complete(unknown(lost.asked(), lost.sent())));
    }

    private Answer unknown(Request asked, long sent) {
        return new Answer(
                asked.actions(), sent, clock.now(), AnswerKind.UNKNOWN, true, "UNKNOWN: the client's process ended");
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public ClientKind kind() {
        return kind;
    }

    @Override
    public Answer perform(Request asked) {
        return pipeline(List.of(asked)).get(0);
    }

    @Override
    public List<Answer> pipeline(List<Request> burst) {
        List<Wire.Question> questions = new ArrayList<>();
        List<Pending> sent = new ArrayList<>();
        for (Request asked : burst) {
            Pending request = new Pending(asked, clock.now(), new CompletableFuture<>());
            long id = ids.incrementAndGet();
            pending.put(id, request);
            sent.add(request);
            questions.add(new Wire.Question(id, asked));
        }
        if (!send(Wire.questions(questions)) || ended) {
            sent.forEach(request -> request.answer().complete(unknown(request.asked(), request.sent())));
        }
        try {
            return sent.stream().map(request -> request.answer().join()).toList();
        } finally {
            questions.forEach(question -> pending.remove(question.id()));
        }
    }

    private synchronized boolean send(String line) {
        try {
            requests.write(line);
            requests.newLine();
            requests.flush();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The end of its input asks it to end. */
    @Override
    public void close() {
        try {
            requests.close();
        } catch (IOException e) {
            // It has ended already.
        }
        try {
            if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
        end();
    }
}
