package io.throughline.mapstore.store;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import io.throughline.localpostgres.LocalShards;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A primary is killed, and puts arrive before a standby is promoted. */
@ExtendWith(SharedShards.class)
@Tag("slow")
@Tag("gate")
class FailoverPauseTest {

    private static final String SHARD = "shard-1";

    /** With this timeout, a failover is shorter than it even on a busy machine. */
    private static final String PATIENT = "write: {timeout: 60s}\n";

    @Test
    void puts_wait_for_the_new_primary_and_none_fails(GridDatabase database) {
        LocalShards shards = database.shards();
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> PATIENT + yaml)) {
            IMap<String, String> kv = grid.kv();
            List<String> keys = grid.keysOn(grid.member(0), SHARD, "key-", 40);
            keys.subList(0, 20).forEach(key -> kv.set(key, "before"));

            shards.kill(shards.shard(SHARD).primary());
            List<CompletableFuture<Void>> puts;
            try {
                puts = keys.subList(20, 40).stream()
                        .map(key -> kv.setAsync(key, "during").toCompletableFuture())
                        .toList();
                // The other shard answers meanwhile, so the member has had time to try.
                grid.keysOn(grid.member(0), "shard-2", "key-", 20).forEach(key -> kv.set(key, "elsewhere"));
                assertThat(puts).noneMatch(CompletableFuture::isDone);
            } finally {
                shards.promote(shards.shard(SHARD));
            }

            puts.forEach(put -> assertThat(put).succeedsWithin(PATIENCE));
            assertThat(database.query(SHARD, "SELECT value || ' ' || count(*) FROM kv.entries GROUP BY value"))
                    .containsExactlyInAnyOrder("before 20", "during 20");
        }
    }
}
