package io.throughline.cli;

import static io.throughline.cli.fixture.ForegroundUp.soon;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.cli.fixture.ForegroundUp;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localmembers.MemberState;
import io.throughline.localpostgres.Secrets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.postgresql.ds.PGSimpleDataSource;

/** What an {@code up} starts again while it runs. */
@ExtendWith(Grids.class)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("faults")
@ResourceLock(Grids.OWN)
class BroughtBackTest {

    private final ForegroundUp up;

    BroughtBackTest(Launcher launcher) {
        this.up = new ForegroundUp(launcher);
    }

    @BeforeEach
    void awaitReady() {
        up.awaitReady();
    }

    @AfterAll
    void destroy() {
        up.close();
    }

    private JsonNode member(int index) {
        return up.status().path("members").path(index);
    }

    @Test
    void a_member_that_is_killed_is_started_again_at_its_address() {
        JsonNode before = member(1);
        ProcessHandle member = Objects.requireNonNull(up.members().get("member-2"));
        assertThat(member.pid()).isEqualTo(before.path("pid").asLong());

        member.destroyForcibly();

        soon().untilAsserted(() -> {
            JsonNode after = member(1);
            assertThat(after.path("pid").asLong())
                    .isNotEqualTo(before.path("pid").asLong());
            assertThat(after.path("ready").asBoolean()).isTrue();
            assertThat(after.path("address")).isEqualTo(before.path("address"));
        });
        assertThat(up.said()).contains("member-2        ended with exit code 137");
    }

    /** Two that start at the same moment may each believe to be the first: then there are two clusters, until they merge. */
    @Test
    void of_members_that_are_killed_together_the_second_waits_until_the_first_has_joined() {
        Collection<ProcessHandle> killed = up.members().values();
        killed.forEach(ProcessHandle::destroyForcibly);
        killed.forEach(member -> member.onExit().join());

        await().pollInterval(Duration.ofMillis(20)).until(() -> {
            Map<String, ProcessHandle> alive = up.members();
            boolean oneHasJoined = alive.entrySet().stream()
                    .anyMatch(member -> hasJoined(up.directory().member(member.getKey()), member.getValue()));
            assertThat(alive).hasSizeLessThanOrEqualTo(oneHasJoined ? 2 : 1);
            return alive.size() == 2;
        });
    }

    private static boolean hasJoined(Path home, ProcessHandle member) {
        return MemberState.read(home.resolve("state.json"))
                .filter(state -> state.pid() == member.pid())
                .filter(state -> !state.member().isEmpty())
                .isPresent();
    }

    @Test
    @Tag("soak")
    void a_member_that_others_have_fenced_is_started_again() throws SQLException {
        JsonNode before = member(0);

        fence(before.path("address").asText());

        soon().untilAsserted(() -> {
            JsonNode after = member(0);
            assertThat(after.path("pid").asLong())
                    .isNotEqualTo(before.path("pid").asLong());
            assertThat(after.path("ready").asBoolean()).as(up.said()).isTrue();
        });
        assertThat(up.said()).contains("member-1        ended with exit code 76");
    }

    private void fence(String address) throws SQLException {
        PGSimpleDataSource shard = new PGSimpleDataSource();
        shard.setURL("jdbc:postgresql://"
                + up.status().path("shards").path(0).path("primary").asText() + "/throughline");
        shard.setUser("throughline");
        shard.setPassword(Secrets.read(up.directory().postgres().resolve("secrets/throughline.password")));
        try (Connection connection = shard.getConnection();
                PreparedStatement fence = connection.prepareStatement(
                        "UPDATE throughline.writer SET fenced = true WHERE address = ? AND NOT fenced")) {
            fence.setString(1, address);
            assertThat(fence.executeUpdate()).isEqualTo(1);
        }
    }

    @Test
    void a_primary_that_is_killed_is_replaced_and_comes_back_as_a_standby() {
        up.grid("put", "kv", "a", "kept").expect(ExitCode.DONE);
        JsonNode before = up.status().path("shards").path(0);
        String primary = before.path("primary").asText();
        before.path("nodes").forEach(node -> {
            if (node.path("address").asText().equals(primary)) {
                ProcessHandle.of(node.path("pid").asLong()).ifPresent(ProcessHandle::destroyForcibly);
            }
        });

        Path export = up.home().resolve("during-failover.csv");
        up.grid("export", "kv", export.toString()).expect(ExitCode.DONE);
        assertThat(export).content().contains("a,kept");
        soon().untilAsserted(() -> {
            JsonNode after = up.status().path("shards").path(0);
            assertThat(after.path("primary").asText()).isNotEmpty().isNotEqualTo(primary);
            assertThat(after.path("synchronousStandbys").asInt()).isEqualTo(2);
        });
        soon().until(() -> up.grid("put", "kv", "b", "after").status() == ExitCode.DONE.status());
        assertThat(up.grid("get", "kv", "a").expect(ExitCode.DONE).out()).contains("kept");
    }
}
