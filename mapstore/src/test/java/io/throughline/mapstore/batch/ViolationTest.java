package io.throughline.mapstore.batch;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
class ViolationTest {

    private static final int ROWS = 32;
    private static final String PATIENT =
            "connections: {socket-timeout: 30s}\nwrite: {timeout: 40s}\nread: {timeout: 40s}\n";

    @Test
    void a_bad_row_of_a_users_table_costs_its_batch_one_more_round_trip(GridDatabase database) throws SQLException {
        Shop shop = Shop.create(database, "CREATE TABLE users (id text PRIMARY KEY, age integer CHECK (age > 0))");
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> yaml + Shop.map("users") + PATIENT)) {
            IMap<String, HazelcastJsonValue> users = grid.member(0).getMap("users");
            String gate = grid.keyOn(grid.member(0), Shop.SHARD);
            grid.kv().set(gate, "first");
            Counter retries = grid.meters()
                    .get("throughline.batch.retries")
                    .tag("shard", Shop.SHARD)
                    .counter();
            Gauge waiting = grid.meters()
                    .get("throughline.queue.waiting")
                    .tags("shard", Shop.SHARD, "lane", "write")
                    .gauge();
            List<CompletableFuture<Void>> puts = new ArrayList<>();
            double before;
            try (HeldRow held = HeldRow.of(database, Shop.SHARD, gate)) {
                grid.kv().setAsync(gate, "holds the lane");
                await().until(() -> !shop.query(
                                "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'advisory'")
                        .isEmpty());
                for (String key : grid.keysOn(grid.member(0), "shard-1", "user-", ROWS)) {
                    puts.add(users.setAsync(key, Shop.json("{'age':" + puts.size() + "}"))
                            .toCompletableFuture());
                }
                await().until(() -> waiting.value() == ROWS);
                before = retries.count();
                held.letGo();
            }

            assertThatThrownBy(puts.get(0)::join)
                    .hasMessageContainingAll("[REFUSED DATABASE_REFUSED]", "users_age_check");
            puts.stream().skip(1).forEach(CompletableFuture::join);
            assertThat(retries.count() - before).isOne();
            assertThat(shop.query("SELECT id FROM shop.users")).hasSize(ROWS - 1);
        }
    }
}
