package io.throughline.torture.clients;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Request;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ChildSeatTest {

    private static final String ENDS_WHEN_ASKED = "echo ready; read line";

    private final AtomicInteger numbers = new AtomicInteger();

    private ChildClient next() {
        return ChildClient.start(
                numbers.incrementAndGet(),
                ClientKind.EMBEDDED,
                RunClock.begin(),
                new ProcessBuilder("/bin/sh", "-c", ENDS_WHEN_ASKED));
    }

    @Test
    void a_client_that_ended_is_followed_by_another_with_another_number() {
        try (ChildSeat seat = new ChildSeat(this::next)) {
            assertThat(seat.awaitReady()).isTrue();
            TortureClient first = seat.holder().orElseThrow();
            assertThat(first.number()).isEqualTo(1);

            assertThat(first.perform(Request.single("k", new Action.Get(null))).outcome())
                    .isEqualTo(AnswerKind.UNKNOWN);

            await().until(() -> seat.holder().map(TortureClient::number).equals(Optional.of(2)));
        }
    }

    @Test
    void nobody_follows_once_it_is_closed() {
        ChildSeat seat = new ChildSeat(this::next);
        assertThat(seat.awaitReady()).isTrue();
        seat.close();

        assertThat(seat.holder()).isEmpty();
        assertThat(numbers).hasValue(1);
    }
}
