package io.throughline.mapstore.member;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

@ExtendWith(SharedShards.class)
@Tag("slow")
class MemoryOnlyMapsTest {

    @Test
    void where_nothing_was_chosen_an_undeclared_map_works_and_is_reported(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1)) {
            use(grid.member(0));

            await().untilAsserted(() -> assertThat(reported(grid)).containsExactly("in-a-transaction", "orders"));
            assertThat(grid.meters().get("throughline.maps.undeclared").gauge().value())
                    .isEqualTo(2);
            assertThat(grid.member(0).getMap("orders").get("k")).isEqualTo("v");
        }
    }

    @Test
    @Tag("soak")
    void where_memory_was_chosen_nothing_is_reported(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> "undeclared-maps: memory\n" + yaml)) {
            use(grid.member(0));

            await().during(Duration.ofSeconds(3))
                    .untilAsserted(() -> assertThat(reported(grid)).isEmpty());
            assertThat(grid.member(0).getMap("orders").get("k")).isEqualTo("v");
        }
    }

    /** An application may make and destroy them all the time, each of another name. */
    @Test
    void nothing_is_kept_of_a_map_that_was_destroyed(GridDatabase database) {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger(MemoryOnlyMaps.class);
        log.addAppender(lines);
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1)) {
            for (int made = 1; made <= 2; made++) {
                grid.member(0).getMap("session").set("k", "v");
                await().until(() -> reported(grid), List.of("session")::equals);
                grid.member(0).getMap("session").destroy();
                await().until(() -> reported(grid), List::isEmpty);
            }
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list).hasSize(2);
    }

    private static void use(HazelcastInstance member) {
        member.getConfig().addMapConfig(new MapConfig("by-hand"));
        member.getMap("by-hand").set("k", "v");
        member.getMap("__mc.anything").set("k", "v");
        member.getMap("kv").set("k", "v");
        member.getMap("orders").set("k", "v");
        member.executeTransaction(context -> context.getMap("in-a-transaction").put("k", "v"));
    }

    private static List<String> reported(EmbeddedGrid grid) {
        return ((Throughline)
                        Objects.requireNonNull(grid.member(0).getUserContext().get(Throughline.class.getName())))
                .undeclaredMaps();
    }
}
