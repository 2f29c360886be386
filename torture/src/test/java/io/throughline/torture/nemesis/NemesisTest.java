package io.throughline.torture.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.throughline.torture.history.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NemesisTest {

    /** What a fault is without the processes. */
    private static class Noted implements FaultInjector {

        private final List<String> deeds = new ArrayList<>();
        private final CountDownLatch begun = new CountDownLatch(1);

        @Override
        public synchronized String begin(int target) {
            deeds.add("begin");
            begun.countDown();
            return "victim";
        }

        @Override
        public synchronized void heal() {
            deeds.add("heal");
        }

        synchronized List<String> deeds() {
            return List.copyOf(deeds);
        }
    }

    private Noted fault = new Noted();
    private final List<String> said = new ArrayList<>();

    private Nemesis nemesis(FaultName name, int rounds, BooleanSupplier well) {
        return new Nemesis(
                new Schedule(1, List.of(name)),
                rounds,
                Map.of(name, fault),
                () -> well.getAsBoolean() ? List.of() : List.of("member-1 is down"),
                Duration.ofSeconds(5),
                System::nanoTime,
                said::add);
    }

    private static Thread started(Nemesis nemesis) {
        Thread thread = new Thread(() -> {
            try {
                nemesis.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        thread.start();
        return thread;
    }

    @Test
    void what_was_begun_is_healed_when_the_nemesis_is_stopped() throws InterruptedException {
        Nemesis nemesis = nemesis(FaultName.CLOCK, 1, () -> true);
        Thread running = started(nemesis);
        fault.begun.await();
        nemesis.stop();
        running.join();

        assertThat(fault.deeds()).containsExactly("begin", "heal");
        Fault event = nemesis.events().get(0);
        assertThat(event.name()).isEqualTo("clock");
        assertThat(event.target()).isEqualTo("victim");
        assertThat(event.struck()).isTrue();
        assertThat(nemesis.unrest().get(0).faults()).containsExactly(FaultName.CLOCK);
    }

    @Test
    void it_ends_after_its_rounds() throws InterruptedException {
        Nemesis nemesis = nemesis(FaultName.KILL_MEMBER, 2, () -> true);
        nemesis.run();

        assertThat(fault.deeds()).containsExactly("begin", "heal", "begin", "heal");
    }

    @Test
    void a_round_waits_until_the_grid_is_well_again() throws InterruptedException {
        AtomicInteger looks = new AtomicInteger();
        Nemesis nemesis = nemesis(FaultName.KILL_MEMBER, 1, () -> looks.incrementAndGet() > 5);
        nemesis.run();

        assertThat(looks).hasValue(6);
        Nemesis.Unrest unrest = nemesis.unrest().get(0);
        Fault event = nemesis.events().get(0);
        assertThat(unrest.begun()).isLessThanOrEqualTo(event.begun());
        assertThat(unrest.ended()).isGreaterThan(event.ended());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_last_unrest_lasts_until_a_late_recovery_or_else_to_the_end(boolean recovers) throws InterruptedException {
        AtomicInteger looks = new AtomicInteger();
        Nemesis nemesis = new Nemesis(
                new Schedule(1, List.of(FaultName.RESTART_ALL)),
                1,
                Map.of(FaultName.RESTART_ALL, fault),
                () -> looks.incrementAndGet() < 4 ? List.of("member-1 is down") : List.of(),
                Duration.ofNanos(-1),
                looks::get,
                said::add);
        nemesis.run();

        assertThat(nemesis.awaitWell(Duration.ofMinutes(recovers ? 1 : -1))).hasSize(recovers ? 0 : 1);
        looks.set(9);
        assertThat(nemesis.unrest()).extracting(Nemesis.Unrest::ended).containsExactly(recovers ? 4L : 9L);
    }

    @Test
    void an_exception_that_ends_the_rounds_is_reported() {
        Nemesis nemesis = nemesis(FaultName.KILL_MEMBER, 1, () -> true);
        nemesis.betweenRounds(() -> {
            throw new IllegalStateException("it broke");
        });

        assertThatIllegalStateException().isThrownBy(nemesis::run);
        assertThat(nemesis.unrecovered()).singleElement().asString().contains("it broke");
    }

    @Test
    void a_fault_that_strikes_nobody_ends_no_run() throws InterruptedException {
        Nemesis nemesis = new Nemesis(
                new Schedule(1, List.of(FaultName.KILL_MEMBER)),
                1,
                Map.of(FaultName.KILL_MEMBER, new FaultInjector() {
                    @Override
                    public String begin(int target) {
                        throw new IllegalStateException("there is none");
                    }

                    @Override
                    public void heal() {}
                }),
                List::of,
                Duration.ofSeconds(5),
                System::nanoTime,
                said::add);
        nemesis.run();

        assertThat(nemesis.events().get(0).target()).isEqualTo("nobody (there is none)");
        assertThat(nemesis.events().get(0).struck()).isFalse();
    }

    @Test
    void a_fault_that_fails_in_the_background_has_not_struck() throws InterruptedException {
        fault = new Noted() {
            @Override
            public Optional<String> whyMissed() {
                return Optional.of("the backup failed");
            }
        };
        Nemesis nemesis = nemesis(FaultName.RESTORE_SHARD, 1, () -> true);
        nemesis.run();

        assertThat(nemesis.events().get(0).struck()).isFalse();
        assertThat(nemesis.events().get(0).target()).isEqualTo("nobody (the backup failed)");
    }

    @Test
    void a_fault_that_cannot_be_undone_is_reported() throws InterruptedException {
        fault = new Noted() {
            @Override
            public synchronized void heal() {
                throw new IllegalStateException("it is stuck");
            }
        };
        Nemesis nemesis = nemesis(FaultName.KILL_MEMBER, 1, () -> true);
        nemesis.run();

        assertThat(nemesis.unrecovered()).singleElement().asString().contains("kill-member", "it is stuck");
    }
}
