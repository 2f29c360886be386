package io.throughline.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.client.KeyOrder.Kind;
import io.throughline.client.KeyOrder.Target;
import io.throughline.client.direct.Sending;
import io.throughline.mapstore.RefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyOrderTest {

    private record Started(Kind kind, Turn turn, CompletableFuture<Boolean> outcome) {}

    private static final Target KEY =
            new Target("kv", "key", "shard-1", (code, what, wayOut, cause) -> new RefusedException(code, what, cause));

    private KeyOrder order = new KeyOrder(6, Duration.ZERO, Runnable::run);
    private final List<Started> running = new ArrayList<>();

    private void call(Kind... kinds) {
        for (Kind kind : kinds) {
            var unused = order.write(KEY, kind, turn -> {
                Started write = new Started(kind, turn, new CompletableFuture<>());
                running.add(write);
                return write.outcome();
            });
        }
    }

    private List<Kind> endTurn() {
        List<Started> ending = List.copyOf(running);
        running.clear();
        ending.forEach(write -> write.outcome().complete(true));
        return ending.stream().map(Started::kind).toList();
    }

    @Test
    void only_consecutive_puts_and_consecutive_removes_share_a_turn_and_a_bursts_last_put_goes_alone() {
        call(Kind.PUT, Kind.PUT, Kind.PUT, Kind.PUT, Kind.REMOVE, Kind.REMOVE);

        assertThat(endTurn()).containsExactly(Kind.PUT);
        assertThat(endTurn()).containsExactly(Kind.PUT, Kind.PUT);
        call(Kind.CONDITIONAL, Kind.CONDITIONAL);
        assertThat(endTurn()).containsExactly(Kind.PUT);
        assertThat(endTurn()).containsExactly(Kind.REMOVE, Kind.REMOVE);
        assertThat(endTurn()).containsExactly(Kind.CONDITIONAL);
        assertThat(endTurn()).containsExactly(Kind.CONDITIONAL);
        assertThat(order.isWriting("kv", "key")).isFalse();
    }

    /** Leaves a turn of two puts running, and a third put waiting. */
    private void beginBurst(Duration cacheTimeout) {
        order = new KeyOrder(6, cacheTimeout, Runnable::run);
        call(Kind.PUT, Kind.PUT, Kind.PUT, Kind.PUT);
        endTurn();
    }

    @Test
    void further_puts_join_a_young_turn_except_for_the_last_one() {
        beginBurst(Duration.ofHours(1));
        call(Kind.PUT, Kind.PUT, Kind.REMOVE, Kind.PUT, Kind.PUT);

        assertThat(running)
                .extracting(Started::turn)
                .hasSize(4)
                .containsOnly(running.get(0).turn());
        endTurn();
        assertThat(endTurn()).containsExactly(Kind.PUT);
        assertThat(endTurn()).containsExactly(Kind.REMOVE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"is old", "has failed", "has a reader", "skips the member"})
    void no_put_joins_a_turn_that(String state) {
        beginBurst(state.equals("is old") ? Duration.ZERO : Duration.ofHours(1));
        switch (state) {
            case "has failed" -> running.get(0).outcome().completeExceptionally(new IllegalStateException());
            case "has a reader" ->
                assertThat(order.read(KEY, false, () -> CompletableFuture.completedFuture(true)))
                        .isNotDone();
            case "skips the member" -> running.get(0).turn().skipMember();
            default -> {}
        }
        call(Kind.PUT, Kind.PUT);

        assertThat(running).hasSize(2);
    }

    @Test
    void another_thread_does_not_wait() {
        call(Kind.PUT);
        CompletableFuture.runAsync(() -> call(Kind.REMOVE), task -> new Thread(task).start())
                .join();

        assertThat(endTurn()).containsExactly(Kind.PUT, Kind.REMOVE);
    }

    @Test
    void the_writes_that_waited_through_a_timeout_skip_the_member_and_later_ones_ask_it() {
        call(Kind.PUT, Kind.REMOVE, Kind.PUT);
        running.get(0).turn().memberTimedOut();
        endTurn();
        call(Kind.REMOVE);

        for (boolean skips : List.of(true, true, false)) {
            assertThat(running.get(0).turn().skipsMember()).isEqualTo(skips);
            endTurn();
        }
    }

    @Test
    void time_counts_from_the_call_only_while_writes_fail() {
        Sending sinceCall = new Sending(Duration.ofSeconds(1));
        call(Kind.PUT, Kind.REMOVE, Kind.PUT);

        running.remove(0).outcome().completeExceptionally(new IllegalStateException());
        assertThat(running.get(0).turn().timeOf(sinceCall)).isSameAs(sinceCall);
        endTurn();
        assertThat(running.get(0).turn().timeOf(sinceCall)).isNotSameAs(sinceCall);
    }

    @Test
    void calls_beyond_the_limit_are_refused_until_there_is_room() {
        call(Kind.REMOVE, Kind.PUT, Kind.PUT, Kind.PUT, Kind.PUT, Kind.PUT, Kind.PUT);

        assertThatThrownBy(() -> call(Kind.PUT)).hasMessageContainingAll("OVERLOADED", "write.queue-limit");
        endTurn();
        call(Kind.PUT);
        assertThat(endTurn()).hasSize(5);
        assertThat(endTurn()).hasSize(1);
    }
}
