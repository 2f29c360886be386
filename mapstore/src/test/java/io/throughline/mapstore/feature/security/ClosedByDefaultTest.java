package io.throughline.mapstore.feature.security;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SecureDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.shard.DriverSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Nobody gets an open grid without asking for it. */
@ExtendWith(SharedShards.class)
class ClosedByDefaultTest {

    private static final String OPEN = "security: {mode: off}\n";

    private static void listenEverywhere(Config config) {
        config.setProperty("hazelcast.socket.bind.any", "true");
    }

    private static EmbeddedGrid start(GridDatabase database, String security, Consumer<Config> hazelcast) {
        return EmbeddedGrid.start(database, 1, yaml -> yaml + security, hazelcast);
    }

    private static EmbeddedGrid start(GridDatabase database, String security) {
        return start(database, security, _ -> {});
    }

    private static void awaitMarks(GridDatabase database, int count) {
        for (String shard : database.hosts().keySet()) {
            await().until(() -> database.query(shard, "SELECT required FROM throughline.secured")
                            .size()
                    == count);
        }
    }

    @Test
    @Tag("slow")
    void a_member_listens_beyond_loopback_only_if_the_file_asks_for_an_open_grid(GridDatabase database) {
        assertThatThrownBy(() -> start(database, "", ClosedByDefaultTest::listenEverywhere)
                        .close())
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContainingAll("every network interface", "--secure", "security: {mode: off}");

        try (EmbeddedGrid grid = start(database, OPEN, ClosedByDefaultTest::listenEverywhere)) {
            assertThat(grid.kv().get("absent")).isNull();
        }
    }

    @Test
    @Tag("slow")
    void a_member_whose_address_is_on_loopback_listens_only_there(GridDatabase database) {
        try (EmbeddedGrid grid =
                start(database, "", config -> config.getProperties().remove("hazelcast.socket.bind.any"))) {
            assertThat(grid.member(0).getConfig().getProperty("hazelcast.socket.server.bind.any"))
                    .isEqualTo("false");
        }
    }

    @Test
    @Tag("slow")
    void only_the_mode_accept_opens_a_secured_grid(GridDatabase database) throws Exception {
        try (SecureDatabase secure = new SecureDatabase(database)) {
            try (var _ = start(database, secure.yaml("mode: require"))) {
                awaitMarks(database, 1);
            }
            for (String older : List.of("", OPEN, secure.yaml("mode: prefer"))) {
                assertThatThrownBy(() -> start(database, older).close())
                        .isInstanceOf(StartRefusedException.class)
                        .hasMessageContainingAll("shard-1", "is secure", "accept");
            }

            try (var _ = start(database, secure.yaml("mode: accept"))) {
                awaitMarks(database, 0);
                Path file = secure.authority().resolveSibling("../throughline.yaml");
                String accepting = Files.readString(file);
                Files.writeString(file, accepting.replace("mode: accept", "mode: require"));
                awaitMarks(database, 1);
                Files.writeString(file, accepting);
                awaitMarks(database, 0);
            }
            start(database, "").close();
        }
    }

    @Test
    void a_secure_grid_verifies_a_server_beyond_loopback_unless_its_file_asks_for_less(GridDatabase database) {
        assertThat(sslmode(database, "security: {}\n", "db.example")).isEqualTo("verify-full");
        assertThat(sslmode(database, "security: {mode: accept}\n", "127.example"))
                .isEqualTo("verify-full");
        assertThat(sslmode(database, "security: {}\nconnections: {root-certificate: system}\n", "db.example"))
                .isEqualTo("verify-full");
        assertThat(List.of("127.0.0.1", "localhost", "::1"))
                .allMatch(host -> sslmode(database, "security: {}\n", host).equals("prefer"));
        assertThat(sslmode(database, "security: {}\nconnections: {tls: require}\n", "db.example"))
                .isEqualTo("require");
        assertThat(sslmode(database, "security: {}\nconnections: {tls: prefer}\n", "db.example"))
                .isEqualTo("prefer");
        assertThat(sslmode(database, OPEN, "db.example")).isEqualTo("prefer");
    }

    private static String sslmode(GridDatabase database, String settings, String host) {
        return String.valueOf(DriverSettings.of(
                        new HostAndPort(host, 5432),
                        database.config(database.yaml() + settings).connections())
                .getSslMode());
    }
}
