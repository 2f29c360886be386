package io.throughline.mapstore.feature.loading;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.LoadProgress;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.InitialLoad;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.routing.LiveRoutes;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.ShardMap;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.table.open.Tables;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The member starts after shard-1 has decided a move, of which shard-2 does not know yet. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class LoadsAcrossMovesTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int PARTITIONS = 8;
    private static final String MAPS =
            "  early: {value-format: text, initial-load: all}\npartitions: " + PARTITIONS + "\n";
    private static final List<String> KEYS =
            IntStream.range(0, 100).mapToObj(n -> "k" + n).toList();

    private GridDatabase database;
    private GridConfig config;
    private EmbeddedGrid grid;
    private Throughline member;

    @BeforeAll
    void start(GridDatabase given) throws Exception {
        database = given;
        config = database.config(database.yaml() + MAPS);
        SchemaMigration.migrate(config);
        StepwiseMove.enable(database, config);
        fill("early");
        StepwiseMove move = new StepwiseMove(database, List.of(0), "shard-1", "shard-2").decide();
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + MAPS);
        member = Throughline.of(grid.member(0)).orElseThrow();
        await().until(() -> member.initialLoads().stream().anyMatch(LoadProgress::ended));
        move.publish().cleanUp();
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @Test
    void the_initial_load_takes_each_row_once() {
        assertThat(member.initialLoads()).containsExactly(new LoadProgress("early", KEYS.size(), 100, true, ""));
    }

    @Test
    void a_load_follows_rows_that_leave_between_two_of_its_queries() throws SQLException {
        StepwiseMove move = new StepwiseMove(database, List.of(2), "shard-1", "shard-2");
        FutureTask<Boolean> once = new FutureTask<>(() -> {
            move.decide().publish().cleanUp();
            return true;
        });

        assertLoadsAll("kv", placementOn("shard-1"), () -> {
            once.run();
            assertThat(once).succeedsWithin(PATIENCE);
        });
    }

    @Test
    void a_load_from_before_the_enable_finds_the_shard_that_was_added_since() {
        Placement fixed = Placement.fixed(
                UUID.randomUUID(), config.shards().subList(0, 1), ShardMap.initial(PARTITIONS, List.of("shard-1")));

        assertLoadsAll("blobs", fixed, () -> {});
    }

    /** Runs an initial load that learns newer routes only when a shard rejects it. */
    private void assertLoadsAll(String map, Placement known, Runnable beforeKeys) {
        fill(map);
        ShardConnections connections = new ShardConnections(
                config.database().name(), config.database().credentials(), config.connections(), "test");
        List<ShardPool> pools = config.shards().stream()
                .map(shard -> new ShardPool(
                        shard.name(), connections.primaryOf(shard), 1, 1, TIMEOUT, new SimpleMeterRegistry()))
                .toList();
        LiveRoutes routes = new LiveRoutes(known, Map.of());
        KeySources sources = new KeySources(pools, routes, shard -> routes.learn(placementOn(shard)));
        MemberInternals internals = MemberInternals.of(grid.member(0));
        SpareMemory memory = SpareMemory.of(internals, () -> {
            beforeKeys.run();
            return false;
        });
        try (MapLoads loads =
                new MapLoads(internals, name -> Tables.of(config.map(name).orElseThrow()), sources, TIMEOUT, memory)) {
            loads.loadAtStart(map, InitialLoad.ALL);
            await().until(() -> loads.progress().get(0).ended());
            assertThat(loads.progress()).containsExactly(new LoadProgress(map, KEYS.size(), 100, true, ""));
            CachedCopies.awaitSeen(grid.member(0).getMap(map), KEYS);
        } finally {
            pools.forEach(ShardPool::close);
        }
    }

    private void fill(String map) {
        ShardMap shards = placementOn("shard-1").shardMap();
        KEYS.stream()
                .collect(Collectors.groupingBy(
                        key -> shards.shardOf(KeyPartition.of(key, PARTITIONS)),
                        Collectors.mapping(
                                key -> "('" + key + "', " + KeyPartition.of(key, PARTITIONS) + ", 'v', now())",
                                Collectors.joining(", "))))
                .forEach((shard, rows) -> database.execute(
                        shard, "INSERT INTO " + map + ".entries (key, partition, value, written_at) VALUES " + rows));
    }

    private Placement placementOn(String shard) {
        try {
            return StepwiseMove.placementOn(database, shard);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }
}
