package io.throughline.mapstore.member;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.fixture.SecureDatabase.passwordOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.map.IMap;
import example.shop.Shop.Customer;
import io.throughline.admin.ShardChanges;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Secrets;
import io.throughline.mapstore.FeedStatus;
import io.throughline.mapstore.PatchStatus;
import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.fixture.Brackets;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SecureDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.internal.MemberSecurity;
import io.throughline.mapstore.internal.MemberSecurity.Login;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A secure member with all kinds of map starts on one shard, gets another, and loses the first. */
@ExtendWith(SharedShards.class)
@Tag("soak")
class ChangingShardsTest {

    private static final List<String> TEXT_MAPS = List.of("kv", "wrapped", "kept", "timed", "sessions", "orders-eu");
    private static final String SETTINGS = """
            members: 1
            partitions: 7
            durability: provider
            maps:
              kv: {value-format: text}
              wrapped: {value-format: text}
              kept: {value-format: text, outside-writes: seen-at-once, keep-for: 1h}
              timed: {value-format: text, entry-ttl: row}
              sessions: {value-format: text, semantics: plain}
              'orders-*': {value-format: text, schema: orders}
              objects: {value-format: any}
            whole-map-calls: stored
            """;

    @Test
    void every_feature_follows_and_nothing_of_the_removed_shard_stays(GridDatabase database) throws Exception {
        Set<Thread> ofOtherTests = Thread.getAllStackTraces().keySet();
        String oneShard = database.yaml(
                        Map.of("shard-1", database.shards().shard("shard-1").hosts()))
                + SETTINGS;
        try (SecureDatabase secure = new SecureDatabase(database);
                EmbeddedGrid grid = EmbeddedGrid.start(
                        database, 1, yaml -> oneShard + secure.yaml("plain-clients: [127.0.0.0/8]"))) {
            // Adding shard-2 grants this there. Roles outlive the database, and other tests cannot move rows between
            // unequal shards.
            secure.everywhere("GRANT throughline TO throughline_admins");
            String user = secure.addUser("grower", "throughline_admins");
            HazelcastInstance client = grid.newClient(
                    config -> config.getSecurityConfig().setUsernamePasswordIdentityConfig(user, passwordOf(user)));
            try {
                List<LifecycleEvent> logouts = new CopyOnWriteArrayList<>();
                client.getLifecycleService().addLifecycleListener(event -> {
                    if (event.getState() == LifecycleEvent.LifecycleState.CLIENT_DISCONNECTED) {
                        logouts.add(event);
                    }
                });
                grid.member(0).getMap("wrapped").addInterceptor(new Brackets());
                useAllMaps(client, null, "first");
                Throughline member = Throughline.of(grid.member(0)).orElseThrow();
                ShardChanges changes = addSecondShard(database, member.config());
                await().until(() -> member.config().shardNames().contains("shard-2"));

                client.getMap("objects").set("ada", new Customer("Ada", 1));
                awaitOnSecond(database, "SELECT type_name FROM throughline.compact_schema", Customer.class.getName());
                awaitOnSecond(database, "SELECT map FROM throughline.intercepted_map", "wrapped");
                String local = secure.addUser("only_on_first");
                database.execute("shard-2", "ALTER ROLE " + local + " NOLOGIN");
                awaitLogin(grid, local, Login.ACCEPTED);

                StepwiseMove.ofAll(database, "shard-1", "shard-2")
                        .decide()
                        .publish()
                        .cleanUp();
                useAllMaps(client, "first", "second");
                awaitLogin(grid, local, Login.REFUSED);

                changes.remove("shard-1").apply();
                database.execute("shard-1", "ALTER ROLE " + user + " NOLOGIN");
                awaitLogin(grid, user, Login.ACCEPTED);
                useAllMaps(client, "second", "third");
                assertThat(logouts).isEmpty();
                assertThat(member.patches())
                        .anyMatch(patch ->
                                patch.name().equals("store-pool") && patch.state() == PatchStatus.State.ACTIVE);
                assertThat(member.changeFeeds()).extracting(FeedStatus::shard).containsExactly("shard-2");
                awaitNothingOfFirstShard(grid, ofOtherTests);
                assertThatARestoredShardIsUnhealthy(grid);
            } finally {
                client.shutdown();
            }
        }
    }

    private static ShardChanges addSecondShard(GridDatabase database, GridConfig config) {
        Secrets secrets = database.shards().secrets();
        Administrator postgres =
                new Administrator(new Credentials("postgres", new Secret(Secrets.read(secrets.postgres()))), null);
        // Standbys would get replication slots, and other tests share these servers.
        Node primary = database.shards().shard("shard-2").primary();
        ShardConfig second = new ShardConfig("shard-2", List.of(new HostAndPort(primary.host(), primary.port())));
        ShardChanges changes = new ShardChanges(config, shard -> postgres);
        changes.enable(false).apply();
        changes.add(second, () -> new Secret(Secrets.read(secrets.replicator())), false)
                .apply();
        return changes;
    }

    private static void useAllMaps(HazelcastInstance client, @Nullable String old, String value) {
        for (String name : TEXT_MAPS) {
            IMap<String, String> map = client.getMap(name);
            assertThat(map.get("key")).as(name).isEqualTo(old);
            map.set("key", value);
            Stream.generate(() -> map.setAsync("hot", value.repeat(1_000)).toCompletableFuture())
                    .limit(10)
                    .toList()
                    .forEach(CompletableFuture::join);
            map.evict("hot");
            assertThat(map.getAll(Set.of("key", "hot"))).as(name).hasSize(name.equals("sessions") ? 1 : 2);
            assertThat(map.keySet()).as(name).contains("key");
        }
        client.executeTransaction(context -> context.getMap("kept").put("in a transaction", value));
    }

    private static void awaitOnSecond(GridDatabase database, String query, String row) {
        await().until(() -> database.query("shard-2", query), List.of(row)::equals);
    }

    private static void awaitLogin(EmbeddedGrid grid, String user, Login outcome) {
        MemberSecurity security = MemberSecurity.of(grid.member(0)).orElseThrow();
        await().until(
                        () -> security.logIn(user, passwordOf(user), InetAddress.getLoopbackAddress())
                                .join(),
                        outcome::equals);
    }

    private static void awaitNothingOfFirstShard(EmbeddedGrid grid, Set<Thread> ofOtherTests) {
        await().untilAsserted(() -> {
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> !ofOtherTests.contains(thread))
                    .noneMatch(thread -> thread.getName().contains("shard-1"));
            assertThat(
                            grid.database()
                                    .query(
                                            "shard-1",
                                            "SELECT application_name FROM pg_stat_activity WHERE datname = current_database() AND usename = 'throughline'"))
                    .isEmpty();
            assertThat(grid.meters().getMeters())
                    .map(meter -> meter.getId().toString())
                    .noneMatch(id -> id.contains("shard-1"));
        });
    }

    private static void assertThatARestoredShardIsUnhealthy(EmbeddedGrid grid) {

        assertThat(Throughline.of(grid.member(0)).orElseThrow().health())
                .singleElement()
                .returns("", ShardHealth::reason);
        grid.database().execute("shard-2", "UPDATE throughline.routes SET version = 2");
        assertThat(Throughline.of(grid.member(0)).orElseThrow().health())
                .singleElement()
                .returns(false, ShardHealth::writable)
                .matches(shard -> shard.reason().contains("restored from before its last move"));
    }
}
