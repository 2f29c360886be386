package io.throughline.mapstore.feature.wholemap;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.map.QueryCache;
import com.hazelcast.map.listener.EntryExpiredListener;
import com.hazelcast.query.Predicates;
import io.throughline.admin.move.Move;
import io.throughline.admin.move.MoveListener;
import io.throughline.admin.move.MoveOptions;
import io.throughline.admin.move.Mover;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.AppendX;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldLock;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.inventory.InventorySource;
import io.throughline.mapstore.migration.RoutesSetup;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.schema.SchemaCheck;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.entries.SharedTable;
import io.throughline.mapstore.table.open.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a member reads and maintains outside its lanes, in each state of a move. The member has started without shard-2. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class ScansAcrossMovesTest {

    private static final String MAPS = """
              "app-*": {value-format: text, semantics: plain, schema: app}
              replicated: {value-format: text, read-from: standby}
            whole-map-calls: stored
            partitions: 8
            read: {timeout: 2m}
            """;
    private static final List<Integer> MOVED = List.of(0, 4);
    private static final String OF_MOVED = " WHERE partition IN (0, 4)";
    private static final String SCANS =
            " FROM pg_stat_activity WHERE datname = current_database() AND xact_start IS NOT NULL AND query LIKE 'SELECT key, partition,%'";

    /** Java and PostgreSQL order the last two of these beginnings differently. */
    private static final Map<String, String> ENTRIES = IntStream.range(0, 150)
            .boxed()
            .collect(Collectors.toMap(
                    n -> Character.toString(List.of(0x61, 0xFF21, 0x1F600).get(n % 3)) + n, n -> "v"));

    private GridDatabase database;
    private EmbeddedGrid grid;
    private HazelcastInstance client;
    private GridConfig config;
    private Placement fixed;
    private List<String> listedDuringEnable;
    private String source = "shard-2";
    private String receiver = "shard-1";

    @BeforeAll
    void start(GridDatabase given) throws SQLException {
        database = given;
        GridConfig both = database.config(database.yaml() + MAPS);
        SchemaMigration.migrate(both);
        database.execute(
                "shard-1",
                "DELETE FROM throughline.shard_map WHERE shard = 'shard-2'; UPDATE throughline.shard_map SET partitions = '{0,1,2,3,4,5,6,7}' WHERE shard = 'shard-1'");
        UnaryOperator<String> withOneShard = yaml -> yaml.replaceAll("  shard-2:.*", "") + MAPS;
        grid = EmbeddedGrid.start(database, 1, withOneShard);
        client = grid.newClient();
        config = database.config(withOneShard.apply(database.yaml()));
        fixed = SchemaCheck.verify(config).placement();
        grid.kv().putAll(ENTRIES);
        assertThat(refuses(fixed)).isFalse();
        assertThat(refuses(fixed.enabled()))
                .as("a shard that enable has not reached")
                .isFalse();
        grid.member(0).getMap("app-early").set("key", "v");
        try (Connection early = database.connect("shard-1");
                Statement statement = early.createStatement()) {
            statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
            StepwiseMove.enable(database, config);
            // A session looks for changes of the catalog when it takes a lock.
            statement.execute("LOCK app.entries IN ACCESS SHARE MODE");
            listedDuringEnable = new SharedTable("app").maps(early);
        }

        Placement grown = fixed.enabled().with(both.shards().get(1));
        try (Connection owner = database.connect("shard-2");
                Statement statement = owner.createStatement()) {
            owner.setAutoCommit(false);
            statement.execute("SET ROLE throughline_owner");
            RoutesSetup.install(owner, both, "shard-2", grown);
            RoutesSetup.markComplete(owner);
            owner.commit();
        }
        decide(grown);
    }

    private void decide(Placement next) throws SQLException {
        try (Connection owner = database.connect(next.decidedBy());
                Statement statement = owner.createStatement()) {
            owner.setAutoCommit(false);
            statement.execute("LOCK throughline.writer IN EXCLUSIVE MODE");
            RoutesTable.prepare(owner, next.decidedBy(), next);
            assertThat(RoutesTable.adopt(owner, next)).isTrue();
            owner.commit();
        }
    }

    private void returnToFirstShard() {
        if (!receiver.equals("shard-1")) {
            move();
        }
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(50));
    }

    /** The partitions go back and forth. */
    private StepwiseMove nextMove() throws SQLException {
        String former = source;
        source = receiver;
        receiver = former;
        return new StepwiseMove(database, MOVED, source, receiver);
    }

    private void move() {
        try {
            nextMove().decide().publish().cleanUp();
        } catch (SQLException | IOException e) {
            throw new AssertionError(e);
        }
    }

    private boolean refuses(Placement placement) throws SQLException {
        Share share =
                Share.of(placement, config.map("kv").orElseThrow(), Set.of(0)).get(0);
        try (Connection connection = database.connect(share.shard())) {
            return share.read(connection, any -> false);
        } catch (SQLException failure) {
            if (Share.hasMoved(failure)) {
                return true;
            }
            throw failure;
        }
    }

    @Test
    void a_shard_rejects_outdated_routes_even_if_the_partitions_have_come_back() throws SQLException {
        Placement before = StepwiseMove.placementOn(database, receiver);
        assertThat(refuses(fixed)).isTrue();
        assertThat(refuses(before)).isFalse();
        move();
        assertThat(refuses(before)).isTrue();
        move();
        assertThat(refuses(before)).isTrue();
    }

    @Test
    void reading_calls_see_each_entry_once_in_every_state() throws Exception {
        for (int round = 0; round < 2; round++) {
            StepwiseMove move = nextMove().copy();
            assertWholeDespiteCopiesOn(receiver);
            move.decide();
            assertWholeDespiteCopiesOn(source);
            move.cleanUp();
            assertWholeDespiteCopiesOn(source);
        }
    }

    private void assertWholeDespiteCopiesOn(String shard) {
        database.execute(shard, "UPDATE kv.entries SET value = 'stale'" + OF_MOVED);
        IMap<String, String> map = client.getMap("kv");
        assertThat(map.containsValue("stale")).isFalse();
        assertThat(map.size()).isEqualTo(ENTRIES.size());
        assertThat(map.values(Predicates.equal("this", "v"))).hasSameSizeAs(ENTRIES.values());
        assertThat(map.entrySet()).containsExactlyInAnyOrderElementsOf(ENTRIES.entrySet());
    }

    @Test
    void a_query_keeps_its_large_values_when_they_move_away_under_it() {
        IMap<String, byte[]> blobs = grid.member(0).getMap("blobs");
        database.execute(
                receiver,
                "INSERT INTO blobs.entries (key, partition, value, written_at) SELECT n, 0, repeat('x', CASE n WHEN 1200 THEN 900000 ELSE 1 END)::bytea, now() FROM generate_series(1, 1200) AS n");
        AtomicBoolean moved = new AtomicBoolean();
        assertThat(blobs.keySet(entry -> {
                    if (!moved.getAndSet(true)) {
                        move();
                    }
                    return true;
                }))
                .hasSize(1_200);
        database.execute(receiver, "DELETE FROM blobs.entries");
    }

    @Test
    void an_iterator_neither_skips_nor_repeats() {
        List<String> keys = new ArrayList<>();
        client.<String, String>getMap("kv").iterator(7).forEachRemaining(entry -> {
            keys.add(entry.getKey());
            if (List.of(10, 45, 110).contains(keys.size())) {
                move();
            }
        });
        assertThat(keys).containsExactlyInAnyOrderElementsOf(ENTRIES.keySet());
    }

    @Test
    void writing_calls_reach_each_entry_once() throws Exception {
        IMap<String, String> map = grid.member(0).getMap("app-written");
        map.putAll(ENTRIES);
        StepwiseMove move = nextMove().decide();
        map.executeOnEntries(new AppendX());
        assertThat(map.values()).hasSize(ENTRIES.size()).containsOnly("vx");
        map.clear();
        assertThat(map.isEmpty()).isTrue();
        assertThat(InventorySource.of(grid.member(0)).estimatedRows(source)).doesNotContainKey(map.getName());
        try (Connection connection = database.connect(source)) {
            assertThat(new SharedTable("app").maps(connection)).doesNotContain(map.getName());
        }
        move.cleanUp();
    }

    @Test
    void a_snapshot_from_before_the_enable_still_shows_its_maps() {
        assertThat(listedDuringEnable).containsExactly("app-early");
    }

    @Test
    void a_scan_that_waits_for_a_rewrite_of_its_table_finds_the_rows() throws Exception {
        assertThat(HeldLock.behindRewrite(database, "shard-1", "kv.entries", grid.kv()::size))
                .isEqualTo(ENTRIES.size());
    }

    /** This is how a user's table is exported, whose share takes no lock. */
    @Test
    void an_export_that_waits_for_a_rewrite_of_its_table_finds_the_rows() throws Exception {
        List<String> keys = new ArrayList<>();
        HeldLock.behindRewrite(database, "shard-1", "kv.entries", () -> {
            try (Connection connection = database.connect("shard-1")) {
                Tables.of(config.map("kv").orElseThrow())
                        .export()
                        .read(connection, new Table.Range(null, null), new Table.Export.EntryConsumer() {
                            @Override
                            public void entry(Key key, Object value, EntryEnd end) {
                                keys.add(key.text());
                            }

                            @Override
                            public void damaged(Key key, String fault) {
                                throw new AssertionError(fault);
                            }
                        });
                return keys;
            }
        });
        assertThat(keys).hasSameElementsAs(database.query("shard-1", "SELECT key FROM kv.entries"));
    }

    private IMap<String, String> filled(String name) {
        IMap<String, String> map = client.getMap(name);
        map.putAll(ENTRIES);
        return map;
    }

    /** Decides a move, and begins a call while no shard serves its partitions. */
    private <T> T beforePublication(StepwiseMove move, Callable<T> call) throws Exception {
        try (HeldLock writers = new HeldLock(database, receiver, "throughline.writer", "ROW SHARE")) {
            move.decide();
            return writers.releaseDuring(call);
        }
    }

    private long entriesOfMapsLike(String pattern) {
        return database.sum("SELECT count(value) FROM app.entries WHERE map LIKE '" + pattern + "'");
    }

    /** Only the real mover notes changes. */
    @Test
    void what_is_cleared_or_destroyed_in_any_phase_of_a_move_stays_away() throws SQLException {
        Map<MoveState.Phase, List<Runnable>> due = new EnumMap<>(MoveState.Phase.class);
        for (MoveState.Phase phase : MoveState.Phase.values()) {
            due.put(
                    phase,
                    List.of(
                            filled("app-gone-cleared-" + phase)::clear,
                            filled("app-gone-destroyed-" + phase)::destroy));
        }
        Mover mover = new Mover(
                config, SchemaMigration.ownerOf(config, null), MoveOptions.DEFAULT.withListener(new MoveListener() {
                    @Override
                    public void progress(Move move, MoveState.Phase phase, long rowsDone) {
                        Optional.ofNullable(due.remove(phase)).ifPresent(calls -> calls.forEach(Runnable::run));
                    }
                }));
        nextMove();

        mover.run(mover.planMove(MOVED, receiver));

        assertThat(entriesOfMapsLike("app-gone-%")).isZero();
    }

    @Test
    void destroy_waits_for_partitions_that_no_shard_serves_yet() throws Exception {
        IMap<String, String> map = filled("app-destroyed");
        new MemberMaps(MemberInternals.of(grid.member(0))).dropCopies(map.getName());
        StepwiseMove move = nextMove();

        beforePublication(move, Executors.callable(map::destroy));
        move.publish().cleanUp();

        assertThat(entriesOfMapsLike("app-destroyed")).isZero();
    }

    @Test
    void query_caches_from_every_state_are_whole_and_follow_later_writes() throws Exception {
        IMap<String, String> map = filled("app-cached");
        List<QueryCache<String, String>> caches = new ArrayList<>();
        Callable<Boolean> open =
                () -> caches.add(map.getQueryCache("cache-" + caches.size(), Predicates.alwaysTrue(), true));
        Map<String, String> expected = new HashMap<>(ENTRIES);
        Consumer<Integer> delete = number -> {
            map.delete(movingKeys().get(number));
            expected.remove(movingKeys().get(number));
        };

        StepwiseMove move = nextMove().copy();
        delete.accept(0);
        open.call();
        beforePublication(move, open);
        delete.accept(1);
        open.call();
        move.cleanUp();
        open.call();
        delete.accept(2);

        soon().untilAsserted(() -> assertThat(caches)
                .allSatisfy(cache -> assertThat(cache.keySet()).isEqualTo(expected.keySet())));
        caches.forEach(QueryCache::destroy);
    }

    @Test
    void standbys_show_no_copies_and_do_not_answer_from_before_a_switch() throws Exception {
        filled("replicated");
        IMap<String, String> map = grid.member(0).getMap("replicated");
        returnToFirstShard();
        StepwiseMove move = nextMove().decide().publish();
        assertWholeOnStandby(map, "shard-1", ENTRIES.size());
        assertWholeOnStandby(map, "shard-2", ENTRIES.size());
        move.cleanUp();

        move = nextMove().copy();
        assertWholeOnStandby(map, "shard-1", ENTRIES.size());
        try {
            askStandbys("SELECT pg_wal_replay_pause()", source, receiver);
            soon().until(() -> askStandbys(
                            "SELECT 1 WHERE pg_get_wal_replay_pause_state() <> 'paused'", source, receiver)
                    .isEmpty());
            move.decide().publish();
            // A write through the member would tell it the new routes.
            database.execute(receiver, "DELETE FROM replicated.entries" + OF_MOVED);
            assertThat(map.size()).isEqualTo(ENTRIES.size() - movingKeys().size());
        } finally {
            askStandbys("SELECT pg_wal_replay_resume()", source, receiver);
            move.cleanUp();
        }
        assertWholeOnStandby(map, "shard-1", ENTRIES.size() - movingKeys().size());
    }

    /** Repeats a query until a standby of this shard has answered it. Every answer must be right. */
    private void assertWholeOnStandby(IMap<String, String> map, String shard, int entries) {
        AtomicBoolean onStandby = new AtomicBoolean();
        soon().until(() -> {
            Set<Thread> scans = ConcurrentHashMap.newKeySet();
            assertThat(map.values(entry -> {
                        if (scans.add(Thread.currentThread())
                                && !askStandbys("SELECT pid" + SCANS, shard).isEmpty()) {
                            onStandby.set(true);
                        }
                        return true;
                    }))
                    .hasSize(entries);
            return onStandby.get();
        });
    }

    private List<String> askStandbys(String sql, String... shards) {
        return Stream.of(shards)
                .flatMap(shard -> database.shards().shard(shard).standbys().stream())
                .flatMap(node -> database.query(node, sql).stream())
                .toList();
    }

    @Test
    void loadAll_finds_the_rows_that_have_just_moved() throws Exception {
        grid.kv().evictAll();
        nextMove().decide().cleanUp();
        grid.kv().loadAll(false);
        CachedCopies.awaitSeen(grid.kv(), ENTRIES.keySet());
    }

    @Test
    void maintenance_leaves_the_leftovers_alone() throws Exception {
        Table table = Tables.of(config.map("app-left").orElseThrow());
        StepwiseMove move = nextMove().decide().publish();
        database.execute(
                source,
                "INSERT INTO app.entries (map, key, partition, value, written_at) VALUES ('app-left', 'tombstone', 0, NULL, '2000-01-01'), ('app-left', 'entry', 0, 'v', now())");
        try (Connection connection = database.connect(source)) {
            table.tombstones().purge(connection, 0, 1_000, Duration.ofHours(1));
            table.lifetimes().complete(connection, MOVED, Set.of(), map -> Lifetime.ENDLESS);
            assertThatThrownBy(() -> table.lifetimes()
                            .renew(connection, List.of(RowAddress.of(Verb.LOAD, table, "gone", 0, source))))
                    .matches(Share::hasMoved);
        }
        assertThat(database.query(source, "SELECT key FROM app.entries WHERE map = 'app-left' AND max_idle_ms IS NULL"))
                .hasSize(2);
        move.cleanUp();
        database.execute(
                receiver,
                "INSERT INTO app.entries (map, key, partition, written_at) VALUES ('app-left', 'tombstone', 0, '2000-01-01')");
        try (Connection connection = database.connect(receiver)) {
            soon().pollInSameThread().until(() -> {
                table.tombstones().purge(connection, 0, 1_000, Duration.ofHours(1));
                return database.query(receiver, "SELECT key FROM app.entries WHERE map = 'app-left'")
                        .isEmpty();
            });
        }
    }

    @Test
    void a_waiting_renewal_follows_its_row_which_then_expires_there() throws Exception {
        returnToFirstShard();
        IMap<String, String> map = grid.member(0).getMap("app-idle");
        List<String> expired = new CopyOnWriteArrayList<>();
        map.addEntryListener((EntryExpiredListener<String, String>) event -> expired.add(event.getKey()), false);
        String key = movingKeys().get(0);
        String row = " WHERE map = 'app-idle'";
        map.set(key, "v", 0, TimeUnit.HOURS, 10, TimeUnit.HOURS);
        database.execute(receiver, "UPDATE app.entries SET expires_at = now() + '1 hour'" + row);
        new MemberMaps(MemberInternals.of(grid.member(0))).dropCopies(map.getName());
        StepwiseMove move = nextMove();
        try (Connection other = database.connect(source);
                Statement lock = other.createStatement()) {
            lock.execute("BEGIN; SELECT FROM app.entries" + row + " FOR UPDATE");
            assertThat(map.get(key)).isEqualTo("v");
            move.decide().publish();
        }
        soon().until(() -> database.query(receiver, "SELECT expires_at > now() + '9 hours' FROM app.entries" + row)
                .contains("t"));

        List.of(source, receiver)
                .forEach(shard -> database.execute(shard, "UPDATE app.entries SET expires_at = now()" + row));
        soon().untilAsserted(() -> assertThat(expired).containsExactly(key));
        assertThat(database.query(source, "SELECT value FROM app.entries" + row))
                .containsExactly("v");
        move.cleanUp();
    }

    @Test
    void a_query_still_goes_through_its_index() throws Exception {
        IMap<String, HazelcastJsonValue> map = grid.member(0).getMap("documents");
        List.of(source, receiver)
                .forEach(shard -> database.execute(shard, "CREATE INDEX ON documents.entries ((value ->> 'name'))"));
        map.putAll(movingKeys().stream()
                .collect(Collectors.toMap(key -> key, key -> new HazelcastJsonValue("{\"name\": \"" + key + "\"}"))));
        StepwiseMove move = nextMove().decide().publish();
        List<Object> seen = new CopyOnWriteArrayList<>();
        String key = movingKeys().get(0);
        assertThat(map.values(Predicates.and(entry -> seen.add(entry.getKey()), Predicates.equal("name", key))))
                .hasSize(1);
        assertThat(seen).containsOnly(key);
        move.cleanUp();
    }

    @Test
    void the_statements_of_the_sql_guide_do_what_it_says() throws Exception {
        String section = Files.readString(Path.of("../docs/guides/sql.md"))
                .replaceFirst("(?s).*\n## When partitions move(.*?)\n## .*", "$1");
        List<String> blocks = Stream.of(section.split("\n\n"))
                .filter(block -> block.startsWith("    "))
                .toList();
        StepwiseMove move = nextMove().decide().publish();
        assertThat(database.sum("SELECT count FROM (" + blocks.get(0).replace(";", "") + ") AS shown"))
                .isEqualTo(ENTRIES.size());
        String write = blocks.get(1).replace("PARTITION", "0");
        database.execute(receiver, write);
        assertThatThrownBy(() -> database.execute(source, write)).cause().matches(Share::hasMoved);
        move.cleanUp();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void calls_go_on_when_a_shard_is_drained_and_removed() throws SQLException {
        returnToFirstShard();
        move();
        assertThat(grid.kv().size()).isEqualTo(ENTRIES.size());
        move();
        decide(StepwiseMove.placementOn(database, "shard-1").without("shard-2"));
        assertWholeDespiteCopiesOn("shard-2");
    }

    private List<String> movingKeys() {
        return ENTRIES.keySet().stream()
                .filter(key -> MOVED.contains(partitionOf(key)))
                .toList();
    }

    private int partitionOf(String key) {
        return grid.member(0).getPartitionService().getPartition(key).getPartitionId();
    }
}
