package io.throughline.member.clients;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.EntryView;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.member.SharedGrid;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Memory holds an entry for its time to live; the shard keeps the row, and a read refills memory from it. */
@ExtendWith(SharedGrid.Once.class)
class ExpiryTest {

    private final SharedGrid grid;
    private final IMap<String, String> kv;
    private final Rows rows;
    private final String key;

    ExpiryTest(SharedGrid grid) {
        this.grid = grid;
        this.kv = grid.client().getMap("kv");
        this.rows = new Rows(grid);
        this.key = grid.freshKey();
    }

    /** A TTL of 0 is the map's own. */
    @Test
    void after_the_ttl_a_get_refills_also_where_0_was_given() {
        String given0 = grid.freshKey();
        kv.set(given0, "put", 0, TimeUnit.SECONDS);
        rows.overwrite("kv", given0, "changed by SQL");

        // Reading the members' metrics can take seconds, so none of that falls into an entry's time to live.
        assertThat(Traffic.during(grid, this::setAndReadUntilExpired))
                .as("memory serves it")
                .isEqualTo(new Traffic(2, 0));
        AtomicBoolean late = new AtomicBoolean();
        Traffic refill = Traffic.during(grid, () -> late.set(readTwice()));
        assertThat(refill.stores()).isZero();
        assertThat(refill.loads()).as("the shard serves it once in a TTL").isBetween(1L, late.get() ? 2L : 1L);
        Memory.awaitGone(kv, given0);
        assertThat(kv.get(given0)).isEqualTo("changed by SQL");
    }

    private void setAndReadUntilExpired() {
        long sent = System.nanoTime();
        kv.set(key, "put");
        long written = System.nanoTime();
        String held = grid.freshKey();
        CachedCopies.setLasting(kv, held, "put");
        assertThat(kv.get(held)).isEqualTo("put");
        kv.evict(held);
        rows.overwrite("kv", key, "changed by SQL");

        // Hazelcast keeps time in whole seconds, from some moment within the set.
        Memory.awaitGone(kv, key, written + Memory.TTL.plusSeconds(3).toNanos());
        assertThat(System.nanoTime() - sent)
                .isGreaterThanOrEqualTo(Memory.TTL.minusSeconds(1).toNanos());
    }

    /** Returns whether the refilled entry may have expired meanwhile. */
    private boolean readTwice() {
        long asked = System.nanoTime();
        assertThat(List.of(kv.get(key), kv.get(key))).containsOnly("changed by SQL");
        EntryView<String, String> refilled = CachedCopies.view(kv, key);
        boolean late = Memory.mayHaveExpired(asked);
        if (refilled != null || !late) {
            assertThat(refilled)
                    .as("what was refilled expires as well")
                    .returns(Memory.TTL.toMillis(), EntryView::getTtl);
        }
        return late;
    }

    @Test
    void an_entrys_own_time_to_live_ends_the_entry_or_is_refused() {
        IMap<String, String> codes = grid.client().getMap("codes");
        codes.set(key, "short", 1, TimeUnit.SECONDS);

        await().until(() -> codes.get(key) == null);
        // Its purge must not be among the stores that the next test counts.
        await().until(() -> !rows.values("codes", List.of(key)).containsValue("short"));

        assertThatThrownBy(() -> kv.set(key, "short", 1, TimeUnit.SECONDS)).hasMessageContaining("EXPIRY_UNSUPPORTED");
    }

    @Test
    void put_transient_is_forgotten_with_its_ttl() {
        kv.set(key, "kept");
        kv.putTransient(key, "forgotten", 1, TimeUnit.HOURS);
        CachedCopies.endIn(kv, key, Duration.ofHours(1));

        assertThat(kv.get(key)).isEqualTo("forgotten");
        rows.assertRow("kv", key, "kept");
        kv.putTransient(key, "forgotten", 1, TimeUnit.SECONDS);
        Memory.awaitGone(kv, key);
        assertThat(kv.get(key)).isEqualTo("kept");
    }

    @Test
    void a_locked_entry_leaves_memory_on_time() {
        kv.lock(key);
        try {
            kv.set(key, "locked");
            CachedCopies.endIn(kv, key, Duration.ofSeconds(1));
            Memory.awaitGone(kv, key);
        } finally {
            kv.unlock(key);
        }
        assertThat(kv.get(key)).isEqualTo("locked");
    }
}
