package io.throughline.admin.shards;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localpostgres.Secrets;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.shard.ShardConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class ClientSessionsTest {

    /** A client that has lost its session on one server asks the others, just when their turns come. */
    @Test
    void a_client_of_another_role_that_comes_and_goes_does_not_fail_the_ending(GridDatabase database) {
        GridConfig config = database.config();
        ShardConfig shard = config.shards().get(0);
        Credentials postgres = new Credentials(
                "postgres", new Secret(Secrets.read(database.shards().secrets().postgres())));
        ClientSessions sessions =
                new ClientSessions(config, shard, shard.hosts().get(0), any -> new Administrator(postgres, null));
        DataSource client = new ShardConnections(
                        database.name(), postgres, config.connections(), "throughline resilient client")
                .host(shard.hosts().get(0));
        AtomicBoolean done = new AtomicBoolean();
        AtomicInteger visits = new AtomicInteger();
        CompletableFuture<Void> visitor = CompletableFuture.runAsync(() -> {
            while (!done.get()) {
                try (Connection connection = client.getConnection()) {
                    connection.createStatement().execute("SELECT pg_sleep(0.01)");
                } catch (SQLException ended) {
                    // Its session was one of those.
                }
                visits.incrementAndGet();
            }
        });

        try {
            for (int round = 0; round < 40; round++) {
                sessions.end();
            }
        } finally {
            done.set(true);
            visitor.join();
        }

        assertThat(visits).hasValueGreaterThan(1);
    }
}
