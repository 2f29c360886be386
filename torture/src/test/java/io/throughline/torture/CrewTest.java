package io.throughline.torture;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.clients.Answer;
import io.throughline.torture.clients.RunClock;
import io.throughline.torture.clients.Seat;
import io.throughline.torture.clients.TortureClient;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Request;
import io.throughline.torture.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class CrewTest {

    private static final RunClock CLOCK = RunClock.begin();
    private static final Worker.Job JOB =
            new Worker.Job(List.of(Workload.ONCE), Duration.ofSeconds(5), Duration.ofMillis(40), false, false);

    private final Recorder recorder = new Recorder();
    private final CountDownLatch stop = new CountDownLatch(1);

    /** Its grid never answers some of what it is asked. */
    private static final class Client implements TortureClient {

        private final int number;
        private final boolean answered;
        private final CompletableFuture<Thread> askedBy = new CompletableFuture<>();
        private final CountDownLatch closed = new CountDownLatch(1);

        Client(int number, boolean answered) {
            this.number = number;
            this.answered = answered;
        }

        @Override
        public int number() {
            return number;
        }

        @Override
        public ClientKind kind() {
            return ClientKind.PLAIN;
        }

        @Override
        public Answer perform(Request request) {
            long invoked = CLOCK.now();
            askedBy.complete(Thread.currentThread());
            return answered
                    ? new Answer(request.actions(), invoked, CLOCK.now(), AnswerKind.OK, false, "")
                    : new Answer(request.actions(), invoked, afterClose(), AnswerKind.UNKNOWN, false, "closed");
        }

        /** On a busy machine, a worker may need longer to end than the crew waits for it. */
        void awaitWorker() throws InterruptedException {
            askedBy.join().join(30_000);
        }

        private long afterClose() {
            try {
                closed.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return CLOCK.now();
        }

        @Override
        public void close() {
            closed.countDown();
        }
    }

    private Crew crew(Duration answeredWithin, Client... clients) {
        Crew crew = new Crew(answeredWithin);
        for (Client client : clients) {
            Seat seat = Seat.of(client);
            crew.add("c", seat, List.of(new Worker(seat, JOB, 0, 1, recorder, CLOCK, stop)));
        }
        crew.start();
        for (Client client : clients) {
            client.askedBy.join();
        }
        return crew;
    }

    @Test
    void what_has_no_answer_is_named_and_unknown() throws InterruptedException {
        Client answered = new Client(1, true);
        Client unanswered = new Client(7, false);
        Crew crew = crew(Duration.ofMillis(300), answered, unanswered);
        stop.countDown();
        answered.awaitWorker();

        assertThat(crew.end()).singleElement().asString().contains("Put").endsWith(" by client 7");
        unanswered.awaitWorker();

        assertThat(recorder.operations())
                .filteredOn(operation -> operation.outcome() == AnswerKind.UNKNOWN)
                .isNotEmpty()
                .allMatch(operation -> operation.client() == 7);
        assertThat(crew.end()).isEmpty();
    }

    @Test
    void where_everything_is_answered_nothing_is_named() {
        Crew crew = crew(Duration.ofMinutes(1), new Client(1, true));
        await().until(() -> recorder.count() > 0);
        stop.countDown();

        assertThat(crew.end()).isEmpty();
        assertThat(recorder.operations()).allMatch(operation -> operation.outcome() == AnswerKind.OK);
    }
}
