package io.throughline.localpostgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.throughline.localpostgres.LocalPostgresException.Code;
import io.throughline.localpostgres.account.Account;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Root's home is closed to the user that PostgreSQL then runs as. One shard's life there, in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class ClosedFolderTest {

    private static final TestFolder FOLDER = new TestFolder();
    private static final Path HOME = FOLDER.root().resolve("home");
    private static final Path FIRST = HOME.resolve("the first/postgres");
    private static final Path MOVED = HOME.resolve("moved here/postgres");
    private static final Path COPY = HOME.resolve("copy/postgres");

    @BeforeAll
    static void makeHome() throws IOException {
        Assumptions.assumeTrue(Account.root(), "NOT NEEDED: PostgreSQL runs as the user whose folder it is");
        Files.createDirectory(HOME, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    @AfterAll
    static void removeAll() {
        if (Files.exists(HOME)) {
            LocalShards.delete(COPY);
            LocalShards.delete(MOVED);
            LocalShards.delete(FIRST);
        }
        FOLDER.close();
    }

    @Test
    @Order(1)
    void its_data_is_elsewhere_and_nobody_gets_into_it_who_could_not_before() throws IOException, SQLException {
        Files.createDirectories(FIRST); // as a start that gave up on it has left it
        try (LocalShards shards = LocalShards.start(shard(FIRST))) {
            new Rows(shards, "shard-1", "kept").insert(1);
        }
        Path place = FIRST.toRealPath();
        assertThat(place).startsWith(Path.of("/var/lib/throughline-postgres"));
        assertThat(permissions(HOME)).isEqualTo("rwx------");
        assertThat(permissions(place.resolve("secrets"))).isEqualTo("rwx------");
        Path node = place.resolve("shard-1/node-1");
        assertThat(permissions(node)).isEqualTo("rwx------");
        assertThat(Files.getAttribute(node, "unix:uid")).isEqualTo(65534);
        assertThat(LocalShards.describe(FIRST).shards()).hasSize(1);
    }

    @Test
    @Order(2)
    void a_folder_that_is_moved_keeps_its_data() throws IOException {
        Files.move(FIRST.getParent(), MOVED.getParent());
        LocalShards.start(shard(MOVED)).close();
        assertThat(LocalShards.describe(MOVED).directory()).isEqualTo(MOVED.toRealPath());
    }

    @Test
    @Order(3)
    void a_copy_is_told_how_to_get_data_of_its_own_and_until_then_leaves_the_first_ones_alone() throws IOException {
        Path place = MOVED.toRealPath();
        assertThat(Commands.run(
                        "cp",
                        "-a",
                        MOVED.resolveSibling("").toString(),
                        COPY.resolveSibling("").toString()))
                .isTrue();
        LocalPostgresException refusal = refusal(COPY);
        assertThat(refusal.code()).isEqualTo(Code.FOLDER_IN_USE);
        LocalShards.delete(COPY);
        assertThat(place.resolve("state")).exists();

        assertThat(Commands.run("cp", "-a", MOVED.toString(), COPY.toString())).isTrue();
        follow(refusal(COPY));
        LocalShards.start(shard(COPY)).close();
        assertThat(COPY.toRealPath()).isNotEqualTo(place);
        LocalShards.start(shard(MOVED)).close();
    }

    @Test
    @Order(4)
    void deleting_it_deletes_the_data_and_no_one_elses() throws IOException {
        Path place = COPY.toRealPath();
        LocalShards.delete(COPY);
        assertThat(place).doesNotExist();
        assertThat(MOVED.toRealPath().resolve("state")).exists();
    }

    @Test
    @Order(5)
    void data_that_came_there_as_a_folder_is_kept_where_the_message_says() throws IOException {
        Path place = MOVED.toRealPath();
        Files.delete(MOVED);
        assertThat(Commands.run("mv", place.toString(), MOVED.toString())).isTrue();

        LocalPostgresException refusal = refusal(MOVED);
        assertThat(refusal.code()).isEqualTo(Code.FOLDER_NOT_REACHABLE);
        follow(refusal);
        LocalShards.start(shard(MOVED)).close();
    }

    @Test
    @Order(6)
    void data_that_is_gone_is_not_made_anew_as_if_nothing_had_been() throws IOException {
        Path place = MOVED.toRealPath();
        Path away = place.resolveSibling(place.getFileName() + "-away");
        Files.move(place, away);
        LocalPostgresException refusal = refusal(MOVED);
        Files.move(away, place);
        assertThat(refusal).hasMessageContaining(place + ", which is gone");
    }

    @Test
    @Order(7)
    void data_that_was_left_when_its_folder_was_removed_is_named_by_the_next_one() throws IOException {
        Path place = MOVED.toRealPath();
        Files.delete(MOVED);
        List<String> steps = new CopyOnWriteArrayList<>();
        LocalShards.start(shard(FIRST).withProgress((where, step) -> steps.add(step)))
                .close();
        Files.createSymbolicLink(MOVED, place);
        assertThat(steps).anyMatch(step -> step.startsWith(place + " has data of a folder that is gone"));
    }

    /** Does what the message ends with, as a user would. */
    private static void follow(LocalPostgresException refusal) {
        String message = String.valueOf(refusal.getMessage());
        String commands = message.substring(message.lastIndexOf(": ") + 2);
        assertThat(Commands.run("sh", "-c", commands)).as(commands).isTrue();
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static LocalShardsConfig shard(Path folder) {
        return LocalShardsConfig.in(folder).withShards(1).withProgress(new PrintedProgress());
    }

    private static LocalPostgresException refusal(Path folder) {
        LocalPostgresException refusal = catchThrowableOfType(
                LocalPostgresException.class,
                () -> LocalShards.start(shard(folder)).close());
        assertThat(refusal).as("a refusal").isNotNull();
        return refusal;
    }
}
