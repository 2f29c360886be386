package io.throughline.mapstore.feature.excuses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class PromotedCopiesTest {

    /** SQL makes the copies old here, as a put would that the member has missed. */
    @Test
    void a_promoted_member_drops_only_its_copies_if_one_shard_does_not_answer(GridDatabase database)
            throws SQLException {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 3);
                Connection connection = database.connect("shard-2");
                Statement statement = connection.createStatement()) {
            IMap<String, String> kv = grid.kv();
            kv.set("first", "assigns the partitions");
            grid.awaitSafe();
            HazelcastInstance killed = grid.member(2);
            List<String> inherited = grid.keysOf(killed, "inherited-");
            List<String> own = grid.keysOf(grid.member(0), "own-");
            inherited.forEach(key -> kv.set(key, "old", 5, TimeUnit.MINUTES));
            own.forEach(key -> kv.set(key, "old", 5, TimeUnit.MINUTES));
            List.of("shard-1", "shard-2")
                    .forEach(shard -> database.execute(shard, "UPDATE kv.entries SET value = 'new'"));
            statement.execute("BEGIN; LOCK TABLE throughline.backup_claim");

            grid.kill(killed);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> inherited.stream()
                            .allMatch(key -> grid.ownersOf(key).size() == 1));

            assertThat(inherited).extracting(kv::get).containsOnly("new");
            assertThat(own).extracting(kv::get).containsOnly("old");
        }
    }
}
