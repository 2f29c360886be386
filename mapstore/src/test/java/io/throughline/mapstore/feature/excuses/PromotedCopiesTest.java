package io.throughline.mapstore.feature.excuses;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.internal.partition.impl.PartitionStateManager;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.table.ChangeNotes;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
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
            inherited.forEach(key -> CachedCopies.setLasting(kv, key, "old"));
            own.forEach(key -> CachedCopies.setLasting(kv, key, "old"));
            List.of("shard-1", "shard-2")
                    .forEach(shard -> database.execute(shard, "UPDATE kv.entries SET value = 'new'"));
            statement.execute("BEGIN; LOCK TABLE throughline.backup_claim");

            grid.kill(killed);
            await().until(() ->
                    inherited.stream().allMatch(key -> grid.ownersOf(key).size() == 1));

            assertThat(inherited).extracting(kv::get).containsOnly("new");
            assertThat(own).extracting(kv::get).containsOnly("old");
        }
    }

    /** The long time to live keeps the old copies alive until the promotion, and the lock keeps a new lease from dropping them. */
    @Test
    void excused_backups_serve_no_old_entry_of_a_map_with_keep_for_after_their_promotion(GridDatabase database)
            throws SQLException {
        String settings = "  kept: {value-format: text, keep-for: 1h}\nfallback: {overlay: 30s}\npartitions: 61\n";
        try (EmbeddedGrid grid =
                        EmbeddedGrid.start(database, 3, yaml -> yaml + settings, PromotedCopiesTest::withLongTtl);
                Connection connection = database.connect("shard-1");
                Statement statement = connection.createStatement()) {
            IMap<String, String> kept = grid.member(0).getMap("kept");
            kept.set("first", "assigns the partitions");
            grid.awaitSafe();
            HazelcastInstance owner = grid.member(2);
            String key = grid.keyOn(owner, "shard-1");
            int partition = Partitions.of(owner, key);
            List<PartitionStateManager> backups = List.of(partitionsOf(grid.member(0)), partitionsOf(grid.member(1)));
            statement.execute("BEGIN; LOCK TABLE throughline.change");
            kept.set(key, "old");

            // A member holds back the backups of a migrating partition, and is excused for that.
            backups.forEach(backup -> await().until(() -> backup.trySetMigratingFlag(partition)));
            // Not so if another backup overtakes the held one, as an eviction by the starting feed may. So the write is
            // repeated.
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> {
                        var unused = kept.setAsync(key, "old");
                        return grid.meters()
                                        .counter("throughline.backups.excused")
                                        .count()
                                > 0;
                    });
            kept.set(key, "old");
            backups.forEach(backup -> backup.clearMigratingFlag(partition));
            // Held backups arrive in the end, so SQL stands for a put that is lost with its owner. The feed does not
            // report it.
            database.execute("shard-1", ChangeNotes.OF_MEMBER + "; UPDATE kept.entries SET value = 'new'");
            grid.kill(owner);

            assertThat(kept.get(key)).isEqualTo("new");
        }
    }

    private static void withLongTtl(Config config) {
        config.addMapConfig(new MapConfig("kept").setBackupCount(2).setTimeToLiveSeconds(30));
        config.setProperty("hazelcast.max.no.heartbeat.seconds", "36");
        config.setProperty("hazelcast.operation.backup.timeout.millis", "30000");
    }

    private static PartitionStateManager partitionsOf(HazelcastInstance member) {
        return ((InternalPartitionServiceImpl) Partitions.engine(member).getPartitionService())
                .getPartitionStateManager();
    }
}
