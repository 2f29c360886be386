package io.throughline.mapstore.member;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.fixture.SecureDatabase.passwordOf;
import static org.assertj.core.api.Assertions.assertThat;

import example.shop.Shop.Customer;
import io.throughline.admin.ShardChanges;
import io.throughline.localpostgres.Node;
import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.FaultProxy;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SecureDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import io.throughline.mapstore.internal.MemberSecurity;
import io.throughline.mapstore.internal.MemberSecurity.Login;
import io.throughline.mapstore.migration.SchemaMigration;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Secure members start after the drained first shard has gone. */
@ExtendWith(SharedShards.class)
@Tag("soak")
class LostShardTest {

    private static final String SETTINGS = """
            members: 3
            partitions: 7
            maps:
              kv: {value-format: text, outside-writes: seen-at-once}
              objects: {value-format: any}
            """;

    @Test
    void members_admit_users_fence_each_other_and_follow_the_removal(GridDatabase database) throws Exception {
        GridConfig config = database.config(database.yaml(database.hosts()) + SETTINGS);
        SchemaMigration.migrate(config);
        StepwiseMove.enable(database, config);
        StepwiseMove.ofAll(database, "shard-1", "shard-2").decide().publish().cleanUp();
        Node drained = database.shards().shard("shard-1").primary();
        try (FaultProxy gone = FaultProxy.to(() -> new InetSocketAddress(drained.host(), drained.port()));
                SecureDatabase secure = new SecureDatabase(database)) {
            gone.refuseNew(true);
            Map<String, List<String>> hosts = new TreeMap<>(database.hosts());
            hosts.put("shard-1", List.of(gone.address()));
            String user = secure.addUser("survivor", "throughline_admins");
            try (EmbeddedGrid grid = EmbeddedGrid.start(
                    database, 3, yaml -> database.yaml(hosts) + SETTINGS + secure.yaml("mode: require"))) {
                Throughline member = Throughline.of(grid.member(0)).orElseThrow();
                MemberSecurity security = MemberSecurity.of(grid.member(0)).orElseThrow();
                await().until(
                                () -> security.logIn(user, passwordOf(user), InetAddress.getLoopbackAddress())
                                        .join(),
                                Login.ACCEPTED::equals);
                assertThat(member.health()).extracting(ShardHealth::writable).containsExactly(false, true);
                grid.member(0).getMap("objects").set("ada", new Customer("Ada", 1));
                String key = grid.keysOf(grid.member(2), "key").get(0);
                grid.kv().set(key, "kept");

                grid.kill(grid.member(2));
                await().until(
                                () -> database.query(
                                        "shard-2",
                                        "SELECT count(*) FROM throughline.writer WHERE fenced_by <> member AND fenced"),
                                List.of("1")::equals);
                assertThat(grid.kv().put(key, "new")).isEqualTo("kept");

                new ShardChanges(member.config(), shard -> {
                            throw new AssertionError("a removal needs no administrator");
                        })
                        .remove("shard-1")
                        .apply();
                await().until(() -> member.config().shardNames(), List.of("shard-2")::equals);
                assertThat(grid.kv().put(key, "last")).isEqualTo("new");
            }
        }
    }
}
