package io.throughline.mapstore.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.admin.GridUsers;
import io.throughline.admin.users.UserRight;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.Sending;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.shard.ShardConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
class UserCommitGuardTest {

    @Test
    void a_user_sees_which_standby_has_its_write_but_not_the_statements_of_others(GridDatabase database)
            throws SQLException {
        GridConfig config = database.config();
        SchemaMigration.migrate(config);
        Credentials postgres = new Credentials(
                "postgres", PasswordFile.read(database.shards().secrets().postgres()));
        GridUsers users = new GridUsers(config, shard -> new Administrator(postgres, null));
        Credentials user = new Credentials(
                "guarded", PasswordFile.read(database.shards().secrets().application()));
        users.add(user.user(), user.password(), List.of(UserRight.on(Right.WRITE, "kv")));
        GridConfig own = database.config(database.yaml().replace("database:\n", "database:\n  user: guarded\n"));

        try (Connection connection = new ShardConnections(database.name(), user, config.connections(), "test")
                        .primaryOf(config.shards().get(0))
                        .getConnection();
                DirectGrid direct = DirectGrid.open(own, new SimpleMeterRegistry())) {
            assertThat(CommitGuard.STANDBYS.reachesAStandby(connection)).isFalse();
            assertThat(CommitGuard.STANDBYS.forRoleOf(connection).reachesAStandby(connection))
                    .isTrue();
            assertThat(direct.map("kv", String.class)
                            .put("a", "b")
                            .run(null, new Sending(Duration.ofMinutes(1)))
                            .applied())
                    .isTrue();
            assertThat(database.sum("SELECT pg_has_role('guarded', 'pg_read_all_stats', 'MEMBER')::int"))
                    .isZero();
        } finally {
            users.remove(user.user());
        }
    }
}
