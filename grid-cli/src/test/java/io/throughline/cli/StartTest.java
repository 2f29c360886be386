package io.throughline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.Secrets;
import io.throughline.member.MemberProcess;
import io.throughline.member.MemberProcessBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.postgresql.ds.PGSimpleDataSource;

/** One start in which much goes wrong: a port is taken, and a member ends before it joins, and is then taken for dead. */
@ExtendWith(Grids.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(Grids.OWN)
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StartTest {

    private static final int FREE = 28_911;

    private final Path home = Grids.newFolder();
    private final GridDirectory directory = GridDirectory.at(home.resolve("data"));
    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final ServerSocket taken = takePort();
    private final ServerSocket takenLate = unbound();
    private final Launcher launcher;
    private final LocalGrid grid;

    StartTest(Launcher launcher) {
        this.launcher = launcher;
        this.grid = start();
    }

    private static ServerSocket takePort() {
        try {
            return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ServerSocket unbound() {
        try {
            return new ServerSocket();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As if an earlier start had had these ports. */
    private LocalGrid start() {
        directory.open();
        new GridState(
                        GridState.Phase.STOPPED,
                        1,
                        List.of(
                                new GridState.Member("member-1", "127.0.0.1:" + taken.getLocalPort(), "", 0),
                                new GridState.Member("member-2", "127.0.0.1:" + FREE, "", 0)),
                        List.of())
                .write(directory.stateFile());
        return LocalGrid.start(LocalGridConfig.in(directory.path())
                .withShards(1)
                .withHeap("256m")
                .withSite(new EndsSecondMemberTwice())
                .withProgress((place, step) -> steps.add(place + " " + step)));
    }

    /**
     * Its first JVM doesn't start, when the first member can't be ready without it. Then its first registration is fenced already,
     * as by others who didn't hear it on a busy machine.
     */
    private final class EndsSecondMemberTwice implements MemberSite {

        private boolean begun;
        private boolean prepared;

        @Override
        public void furnish(int number, MemberProcessBuilder member) {
            launcher.hasten(member);
            if (number != 1) {
                if (!begun) {
                    member.jvmOption("-XX:NoSuchOption");
                }
                begun = true;
                return;
            }
            if (prepared) {
                return;
            }
            prepared = true;
            takeFirstMembersPort();
            PGSimpleDataSource shard = new PGSimpleDataSource();
            shard.setURL("jdbc:postgresql://"
                    + LocalShards.describe(directory.postgres())
                            .shards()
                            .get(0)
                            .primary()
                            .address()
                    + "/throughline");
            shard.setUser("postgres");
            shard.setPassword(Secrets.read(directory.postgres().resolve("secrets/postgres.password")));
            try (Connection connection = shard.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("""
                        CREATE FUNCTION fence_first() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                            NEW.fenced := NEW.address LIKE '%%:%d'
                                AND NOT EXISTS (SELECT FROM throughline.writer WHERE address = NEW.address);
                            RETURN NEW;
                        END $$;
                        CREATE TRIGGER fence_first BEFORE INSERT ON throughline.writer
                            FOR EACH ROW EXECUTE FUNCTION fence_first()""".formatted(FREE));
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void all_is_stopped_although_grid_json_can_not_be_written() throws IOException {
        Path inTheWay = Files.createDirectory(directory.path().resolve("grid.json.new"));

        assertThatThrownBy(grid::close).hasMessageContaining("grid.json");

        assertThat(grid.members()).noneMatch(MemberProcess::isAlive);
        Files.delete(inTheWay);
    }

    @AfterAll
    void stop() throws IOException {
        grid.close();
        taken.close();
        takenLate.close();
        directory.delete();
        Files.delete(home);
    }

    @Test
    void a_member_that_ends_or_is_fenced_before_it_is_ready_is_started_again() {
        assertThat(grid.members()).hasSize(2).allMatch(MemberProcess::isAlive);
        assertThat(steps)
                .anyMatch(step ->
                        step.contains("exit code 1: Unrecognized VM option") && step.endsWith("; starts again, 1 of 3"))
                .anyMatch(step -> step.startsWith("member-2 ") && step.endsWith("; starts again, 2 of 3"));
    }

    private void takeFirstMembersPort() {
        String address = directory.existingState().memberAddresses().get(0);
        try {
            takenLate.bind(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), Integer.parseInt(address.replaceFirst(".*:", ""))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_member_whose_port_is_taken_before_it_listens_moves_too() {
        assertThat(steps)
                .anyMatch(step -> step.startsWith(
                        "member-1 port " + takenLate.getLocalPort() + " is taken by another program; moves"));
        assertThat(grid.member("member-1").address()).isNotEqualTo("127.0.0.1:" + takenLate.getLocalPort());
    }

    @Test
    void only_the_member_whose_port_is_taken_moves_and_that_is_said() {
        assertThat(steps)
                .anyMatch(step -> step.startsWith(
                        "member-1 port " + taken.getLocalPort() + " is taken by another program; moves"))
                .noneMatch(step -> step.startsWith("member-2 port"));
        assertThat(grid.member("member-2").address()).isEqualTo("127.0.0.1:" + FREE);
    }
}
