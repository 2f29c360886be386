package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.client.Breaker.Permit;
import io.throughline.client.MemberBreakers.Work;
import io.throughline.member.SharedGrid;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedGrid.Once.class)
class MemberBreakersTest {

    /** A refusal by another member than the one that was asked does not say that nothing is stored. */
    @Test
    void whether_the_member_that_was_asked_still_owns_the_key_is_known(SharedGrid grid) {
        MemberBreakers breakers = new MemberBreakers(grid.client());
        String key = grid.freshKey();
        Permit permit = Objects.requireNonNull(breakers.ask(key, "shard-1", Work.WRITE));
        assertThat(breakers.stillOwns(permit, key)).isTrue();
        try {
            grid.ownerOf(key).kill();
            await().until(() -> !breakers.stillOwns(permit, key));
        } finally {
            grid.restore();
        }
    }

    /** Else the console shows the breakers of a member that was lost as open for as long. */
    @Test
    void a_breaker_that_nobody_asks_is_forgotten_after_a_minute(SharedGrid grid) {
        AtomicLong nanos = new AtomicLong();
        MemberBreakers breakers = new MemberBreakers(grid.client(), nanos::get);
        String key = grid.freshKey();
        for (int call = 0; call < 3; call++) {
            Permit permit = breakers.ask(key, "shard-1", Work.READ);
            nanos.addAndGet(Duration.ofMillis(250).toNanos());
            Permit.giveBack(permit, true);
        }
        assertThat(breakers.open()).isOne();
        nanos.addAndGet(Duration.ofSeconds(61).toNanos());
        assertThat(breakers.open()).isZero();
    }
}
