package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localpostgres.Shard;
import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.Throughline;
import io.throughline.member.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A first member on servers that exist, whose roles another grid uses already. */
@ExtendWith(SharedGrid.Once.class)
@Tag("slow")
class InitCommandTest {

    private static final String DATABASE = "founded";

    @TempDir
    Path folder;

    private final SharedGrid grid;
    private final List<String> servers = new ArrayList<>();

    InitCommandTest(SharedGrid grid) {
        this.grid = grid;
        for (Shard shard : grid.shards().shards()) {
            servers.addAll(List.of(
                    "--shard", shard.hosts().stream().map(Object::toString).collect(joining(","))));
        }
        servers.addAll(List.of("--members", "127.0.0.1:5901,127.0.0.1:5902", "--database", DATABASE, "--open"));
    }

    @BeforeEach
    void no_database_and_the_passwords_that_the_roles_have() throws IOException {
        for (Shard shard : grid.shards().shards()) {
            grid.sql(shard.name()).update("DROP DATABASE IF EXISTS " + DATABASE);
        }
        Path secrets = Files.createDirectory(folder.resolve("secrets"));
        var known = grid.shards().secrets();
        Files.copy(known.application(), secrets.resolve("throughline.password"));
        Files.copy(known.owner(), secrets.resolve("throughline_owner.password"));
    }

    @Test
    void what_it_applied_carries_a_grid_and_is_kept_when_it_runs_again() throws IOException {
        InitRun applied = init(servers, "--apply", "--any-map", "--password-file", superuser());

        assertThat(applied.remarks()).contains("--name member-2 --address 127.0.0.1 --port 5902 --health-port 9702");
        assertThat(applied.status()).isZero();
        try (Throughline opened = Throughline.open(folder.resolve("throughline.yaml"))) {
            assertThat(opened.config().members()).isEqualTo(2);
            assertThat(opened.config().map("anything")).isPresent();
            assertThat(opened.health()).hasSize(2).allMatch(ShardHealth::writable);
        }
        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(folder.resolve("secrets/replicator.password"))))
                .isEqualTo("rw-------");

        String edited = Files.readString(folder.resolve("throughline.yaml")) + "# mine\n";
        Files.writeString(folder.resolve("throughline.yaml"), edited);
        assertThat(init(servers).status()).isZero();
        InitRun other = init(List.of("--shard", "127.0.0.1:1"));
        assertThat(other.remarks()).contains("--shard", "--overwrite");
        assertThat(other.status()).isEqualTo(ExitCode.CONFIG.status());
        assertThat(Files.readString(folder.resolve("throughline.yaml"))).isEqualTo(edited);
    }

    @Test
    void without_apply_it_prints_the_sql_and_says_what_is_wrong_with_each_server() throws IOException {
        InitRun bare = init(servers);

        assertThat(bare.status()).isEqualTo(ExitCode.START_REFUSED.status());
        assertThat(bare.remarks()).contains("shard-2, ", "has no database founded yet");
        assertThat(bare.output())
                .contains("SET throughline.database = 'founded';", "\\gexec")
                .doesNotContain(Files.readString(folder.resolve("secrets/throughline.password"))
                        .strip());

        for (Shard shard : grid.shards().shards()) {
            grid.sql(shard.name()).update("CREATE DATABASE " + DATABASE + " OWNER throughline_owner");
        }
        grid.sql("shard-1").update("ALTER DATABASE " + DATABASE + " SET synchronous_commit = off");
        fullPageWrites("SET full_page_writes = off", "off");
        try {
            assertThat(init(List.of()).remarks())
                    .contains("synchronous_commit is off", "ALTER SYSTEM SET full_page_writes = on")
                    .doesNotContain("shard-2, ");
        } finally {
            fullPageWrites("RESET full_page_writes", "on");
        }
    }

    @Test
    void a_table_of_the_users_gets_a_map_its_rights_and_its_triggers() throws IOException {
        for (Shard shard : grid.shards().shards()) {
            grid.sql(shard.name()).update("CREATE DATABASE " + DATABASE + " OWNER throughline_owner");
        }
        grid.sql("shard-1", DATABASE).update("CREATE TABLE customers (id bigint PRIMARY KEY)");

        InitRun bare = init(servers, "--table", "customers");
        assertThat(bare.remarks()).contains("GRANT SELECT, INSERT, UPDATE, DELETE ON \"public\".\"customers\"");
        assertThat(bare.status()).isEqualTo(ExitCode.START_REFUSED.status());

        assertThat(init(servers, "--table", "customers", "--apply", "--password-file", superuser())
                        .status())
                .isZero();

        InitRun other = init(servers, "--table", "orders");
        assertThat(other.remarks()).contains("has no map with table: orders");
        assertThat(other.status()).isEqualTo(ExitCode.CONFIG.status());

        Path file = folder.resolve("throughline.yaml");
        Files.writeString(
                file,
                Files.readString(file).replace("shard: shard-1}", "shard: shard-1, outside-writes: seen-at-once}"));
        String triggers = "SELECT count(*) FROM pg_trigger WHERE tgrelid = 'customers'::regclass";
        assertThat(init(servers, "--apply", "--password-file", superuser()).status())
                .isZero();
        assertThat(migrate()).isZero();
        assertThat(grid.sql("shard-1", DATABASE).one(triggers)).isEqualTo(3L);

        assertThat(migrate("--remove-triggers")).isZero();
        assertThat(grid.sql("shard-1", DATABASE).one(triggers)).isEqualTo(0L);
    }

    private int migrate(String... options) {
        return MemberCommand.commandLine()
                .execute(Stream.concat(Stream.of("migrate", "--config", folder.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    /** As PostgreSQL's packages start them. */
    @Test
    void of_several_primaries_it_prepares_the_one_that_is_left_running() {
        String primaries = grid.shards().shards().stream()
                .map(shard -> shard.primary().address())
                .collect(joining(","));

        InitRun several = init(
                List.of("--shard", primaries, "--members", "127.0.0.1:5901", "--open"),
                "--apply",
                "--password-file",
                superuser());

        assertThat(several.remarks()).contains("each for itself. Stop all but the one to keep, and run this again");
        assertThat(several.status()).isEqualTo(ExitCode.START_REFUSED.status());
    }

    @Test
    void without_a_terminal_a_missing_option_is_named() {
        InitRun unanswered = init(List.of());

        assertThat(unanswered.remarks()).contains("--shard is missing");
        assertThat(unanswered.status()).isEqualTo(ExitCode.USAGE.status());
        assertThat(folder.resolve("throughline.yaml")).doesNotExist();
    }

    @Test
    void a_member_that_is_named_twice_is_not_counted_twice() {
        InitRun twice = init(
                servers.subList(0, servers.indexOf("--members")),
                "--members",
                "[::1]:5901,127.0.0.1:5901,[0:0:0:0:0:0:0:1]:5901");

        assertThat(twice.remarks()).contains("--members: [0:0:0:0:0:0:0:1]:5901 is named twice");
        assertThat(twice.status()).isEqualTo(ExitCode.USAGE.status());
        assertThat(folder.resolve("hazelcast.yaml")).doesNotExist();
    }

    private void fullPageWrites(String change, String then) {
        Sql primary = grid.sql("shard-1");
        primary.update("ALTER SYSTEM " + change);
        primary.one("SELECT pg_reload_conf()");
        await().until(() -> primary.one("SHOW full_page_writes").equals(then));
    }

    private String superuser() {
        return grid.shards().secrets().postgres().toString();
    }

    private InitRun init(List<String> options, String... more) {
        return InitRun.of(
                folder, Stream.concat(options.stream(), Stream.of(more)).toArray(String[]::new));
    }
}
