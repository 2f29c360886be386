package io.throughline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.local.LocalGrid;
import io.throughline.cli.local.LocalGridConfig;
import io.throughline.cli.local.MemberSite;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localmembers.MemberProcessBuilder;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.Secrets;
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
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * One start in which much goes wrong: ports are taken, one by a member of another grid, and a member ends before it joins, and is then
 * taken for dead.
 */
@ExtendWith(Grids.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(Grids.OWN)
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("soak")
class StartTest {

    private static final int FREE = 28_911;

    private final Path home = Grids.newFolder();
    private final GridDirectory directory = GridDirectory.at(home.resolve("data"));
    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final ServerSocket taken = takePort();
    private final ServerSocket takenLate = unbound();
    private final List<HazelcastInstance> neighbours = new ArrayList<>();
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
                .withSite(new Mishaps())
                .withProgress((place, step) -> steps.add(place + " " + step)));
    }

    /** One before each start of the first member. The second one's first JVM doesn't start, and the first can't be ready without it. */
    private final class Mishaps implements MemberSite {

        private final Iterator<Runnable> beforeFirstMember = List.<Runnable>of(
                        StartTest.this::takeFirstMembersPort,
                        StartTest.this::giveSecondMembersPortToAnotherGrid,
                        StartTest.this::fenceSecondMemberOnce)
                .iterator();
        private boolean begun;

        @Override
        public void furnish(int number, MemberProcessBuilder member) {
            launcher.hasten(member);
            if (number != 1) {
                if (!begun) {
                    member.jvmOption("-XX:NoSuchOption");
                }
                begun = true;
            } else if (beforeFirstMember.hasNext()) {
                beforeFirstMember.next().run();
            }
        }
    }

    private int portOf(int number) {
        return Integer.parseInt(
                directory.existingState().memberAddresses().get(number - 1).replaceFirst(".*:", ""));
    }

    private void takeFirstMembersPort() {
        try {
            takenLate.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), portOf(1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As a member within an application, which takes the first port that nobody listens on. It turns the first member away. */
    private void giveSecondMembersPortToAnotherGrid() {
        Config config = new Config().setClusterName("throughline");
        config.getNetworkConfig().setPort(FREE).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true);
        config.setProperty("hazelcast.socket.bind.any", "false");
        config.setProperty("hazelcast.wait.seconds.before.join", "0");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        neighbours.add(Hazelcast.newHazelcastInstance(config));
    }

    /** Its first registration is fenced already, as by others who didn't hear it on a busy machine. */
    private void fenceSecondMemberOnce() {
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
                        FOR EACH ROW EXECUTE FUNCTION fence_first()""".formatted(portOf(2)));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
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
        neighbours.forEach(HazelcastInstance::shutdown);
        directory.delete();
        Files.delete(home);
    }

    @Test
    void a_member_that_ends_or_is_fenced_before_it_is_ready_is_started_again() {
        assertThat(grid.members()).hasSize(2).allMatch(MemberProcess::isAlive);
        assertThat(steps)
                .anyMatch(step -> step.matches("(?s).*exit code 1: .*Unrecognized VM option.*; starts again, 1 of 3"))
                .anyMatch(step -> step.startsWith("member-2 ") && step.endsWith("; starts again, 2 of 3"));
    }

    @Test
    void a_member_whose_port_is_taken_before_it_listens_moves_too() {
        assertThat(portOf(1)).isNotEqualTo(takenLate.getLocalPort());
    }

    @Test
    void a_member_whose_port_another_grid_takes_moves_although_another_member_is_the_one_that_ends() {
        assertThat(portOf(2)).isNotEqualTo(FREE);
    }

    @Test
    void only_the_member_whose_port_is_taken_moves_and_that_is_said() {
        assertThat(steps.stream()
                        .filter(step -> step.contains(" is taken by another program; moves to "))
                        .map(step -> step.replaceFirst(" is taken.*", "")))
                .containsExactly(
                        "member-1 port " + taken.getLocalPort(),
                        "member-1 port " + takenLate.getLocalPort(),
                        "member-2 port " + FREE);
    }
}
