package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.ReadOnly;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import com.hazelcast.transaction.TransactionContext;
import io.throughline.mapstore.fixture.Brackets;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.PassiveInterceptor;
import io.throughline.mapstore.fixture.SharedShards;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A map is never served without the interceptor that Hazelcast has forgotten at a restart. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class ForgottenInterceptorsTest {

    private static final class Watching extends PassiveInterceptor implements ReadOnly {}

    private static final class Reading implements EntryProcessor<String, String, String>, ReadOnly {
        @Override
        public String process(Map.Entry<String, String> entry) {
            return entry.getValue();
        }
    }

    private static EmbeddedGrid start(GridDatabase database, int members) {
        return EmbeddedGrid.start(database, members, yaml -> yaml.replace(database.maps(), """
                maps:
                  kv: {value-format: text, whole-map-calls: stored}
                  given_up: {value-format: text, whole-map-calls: stored}
                """));
    }

    @Test
    void calls_are_refused_until_the_interceptor_is_added_again_or_removed(GridDatabase database) {
        try (EmbeddedGrid grid = start(database, 1)) {
            for (String name : List.of("kv", "given_up")) {
                grid.member(0).getMap(name).addInterceptor(new Brackets());
                grid.member(0).getMap(name).set("k", "v");
            }
        }
        try (EmbeddedGrid grid = start(database, 2)) {
            grid.awaitSafe();
            HazelcastInstance client = grid.newClient();
            IMap<String, String> kv = client.getMap("kv");
            assertRefusesCalls(client);
            kv.loadAll(true);
            CachedCopies.awaitSeen(grid.kv(), Set.of("k"));
            kv.removeInterceptor(kv.addInterceptor(new Watching()));
            assertRefusesCalls(client);
            assertRefusesCalls(grid.member(0));
            assertThat(kv.values()).containsExactly("(v)");

            kv.addInterceptor(new Brackets());
            kv.set("new", "w");
            assertThat(kv.get("k")).isEqualTo("v");
            assertThat(kv.values()).containsExactlyInAnyOrder("(v)", "(w)");

            client.getMap("given_up").removeInterceptor("any");
            assertThat(client.getMap("given_up").get("k")).isEqualTo("(v)");
            client.shutdown();
        }
        try (EmbeddedGrid grid = start(database, 1)) {
            assertThat(grid.member(0).getMap("given_up").get("k")).isEqualTo("(v)");
            assertRefusesCalls(grid.member(0));

            // This is all that a starting member learns of another member's removeInterceptor.
            database.hosts()
                    .keySet()
                    .forEach(shard -> database.execute(shard, "DELETE FROM throughline.intercepted_map"));
            await().ignoreExceptions().until(() -> "(v)".equals(grid.kv().get("k")));
        }
    }

    private static void assertRefusesCalls(HazelcastInstance caller) {
        IMap<String, String> kv = caller.getMap("kv");
        List<ThrowingCallable> calls = List.of(
                () -> kv.get("k"),
                () -> kv.getAll(Set.of("k", "absent")),
                () -> kv.set("k", "clear"),
                () -> kv.put("absent", "clear"),
                () -> kv.putIfAbsent("absent", "clear"),
                () -> kv.replace("k", "clear"),
                () -> kv.putAll(Map.of("k", "clear")),
                () -> kv.remove("k"),
                () -> kv.delete("k"),
                () -> kv.executeOnKey("k", new Reading()),
                () -> kv.executeOnKeys(Set.of("k"), new Reading()),
                () -> kv.executeOnEntries(new Reading()),
                () -> kv.removeAll(Predicates.alwaysTrue()),
                kv::clear,
                () -> {
                    TransactionContext transaction = caller.newTransactionContext();
                    transaction.beginTransaction();
                    try {
                        transaction.getMap("kv").set("k", "clear");
                    } finally {
                        transaction.rollbackTransaction();
                    }
                });
        for (ThrowingCallable call : calls) {
            assertThatThrownBy(call, "call %d", calls.indexOf(call))
                    .hasMessageContainingAll("[REFUSED MAP_OUT_OF_SERVICE]", "addInterceptor", "removeInterceptor");
        }
    }
}
