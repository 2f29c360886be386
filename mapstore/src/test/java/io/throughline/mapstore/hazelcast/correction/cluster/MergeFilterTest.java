package io.throughline.mapstore.hazelcast.correction.cluster;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

/** Clusters of one name find each other; only members whose shards are the same may become one. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class MergeFilterTest {

    private static final List<String> SHARDS = List.of("shard-1", "shard-2");

    /** They look for each other every second. */
    private static final Duration SEVERAL_SEARCHES = Duration.ofSeconds(3);

    @Test
    void a_member_of_another_grid_is_turned_away_and_told_why(GridDatabase ours, GridDatabase theirs) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(ours, 1);
                EmbeddedGrid namesake = grid.namesake(theirs)) {
            assertThatThrownBy(namesake::join)
                    .isInstanceOf(StartRefusedException.class)
                    .hasMessageContaining("its shards are those of grid " + gridId(theirs))
                    .hasMessageContaining("and not of grid " + gridId(ours));

            assertWrites(grid);
        }
    }

    @Test
    void a_member_without_throughline_is_turned_away_and_puts_go_on(GridDatabase ours) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(ours, 1)) {
            assertThatThrownBy(grid::joinWithoutThroughline).isInstanceOf(IllegalStateException.class);

            assertWrites(grid);
        }
    }

    /** Their addresses were those of members of ours, or stand in a list that was copied. */
    @Test
    void grids_that_find_each_other_stay_two(GridDatabase ours, GridDatabase theirs) {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger(MergeFilter.class);
        log.addAppender(lines);
        try (EmbeddedGrid grid = EmbeddedGrid.start(ours, 1);
                EmbeddedGrid namesake = grid.namesake(theirs)) {
            namesake.joinUnawareOfOthers();

            await().until(() -> !lines.list.isEmpty());
            assertThat(lines.list.get(0).getFormattedMessage()).startsWith("not merging with the cluster of member ");
            await().during(SEVERAL_SEARCHES)
                    .until(() -> grid.member(0).getCluster().getMembers().size() == 1
                            && namesake.member(0).getCluster().getMembers().size() == 1);
            assertWrites(grid);
            assertWrites(namesake);
        } finally {
            log.detachAppender(lines);
        }
    }

    private static void assertWrites(EmbeddedGrid grid) {
        HazelcastInstance member = grid.member(0);
        for (String shard : SHARDS) {
            String key = grid.keyOn(member, shard);
            grid.kv().set(key, "written");
            assertThat(grid.database().query(shard, "SELECT value FROM kv.entries WHERE key = '" + key + "'"))
                    .containsExactly("written");
        }
    }

    private static String gridId(GridDatabase database) {
        return database.query("shard-1", "SELECT grid_id FROM throughline.grid").get(0);
    }
}
