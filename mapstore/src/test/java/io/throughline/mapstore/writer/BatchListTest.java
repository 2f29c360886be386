package io.throughline.mapstore.writer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The list of committed batches gives back the space that it has taken beside a dump. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class BatchListTest {

    private static final String IS_LARGE = "SELECT pg_total_relation_size('throughline.committed_batch') > 1024 * 1024";

    /** Wide rows of another writer stand in for the commits, which would take minutes. */
    private static final String GROW = """
            INSERT INTO throughline.committed_batch
            SELECT '00000000-0000-0000-0000-000000000001', generate_series(-20000, -1), repeat('1', 1900);
            DELETE FROM throughline.committed_batch WHERE number < -1""";

    @Test
    void the_list_shrinks_when_the_dump_has_ended_and_keeps_its_entries(GridDatabase database) throws SQLException {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1)) {
            Shop shard = new Shop(database);
            String key = grid.keyOn(grid.member(0), Shop.SHARD);
            // After two of its own purges, the member is past its hourly one, which would delete the other writer's
            // entries.
            for (int purges = 0; purges < 2; purges++) {
                grid.kv().set(key, "before");
                await().until(() -> shard.query("SELECT number FROM throughline.committed_batch"), List::isEmpty);
            }

            Connection dump = shard.begin("LOCK throughline.committed_batch IN ACCESS SHARE MODE");
            try (dump) {
                shard.execute(GROW);
                shard.execute("VACUUM throughline.committed_batch");

                assertThat(shard.query("SELECT throughline.shrink_committed_batch()"))
                        .containsExactly("f");
                grid.kv().set(key, "beside the dump");
                assertThat(shard.query(IS_LARGE)).containsExactly("t");
            }

            await().until(() -> shard.query(IS_LARGE), List.of("f")::equals);
            assertThat(shard.query("SELECT number FROM throughline.committed_batch WHERE number < 0"))
                    .containsExactly("-1");
            grid.kv().set(key, "afterwards");
        }
    }
}
