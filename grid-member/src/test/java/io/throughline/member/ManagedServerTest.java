package io.throughline.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.admin.Inspection;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.Finding;
import io.throughline.member.init.GridSetup;
import io.throughline.member.init.PostgresUrl;
import io.throughline.member.init.SecureFolder;
import io.throughline.member.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code init} and {@code doctor} on one server, with the rights that a managed service gives its administrator. */
@Tag("slow")
class ManagedServerTest {

    private static final String PASSWORD = "s3cret/@";

    private static HandMadeServer server;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        server = HandMadeServer.start("wal_level = logical");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void only_an_administrator_and_a_database_of_its_own() {
        server.execute(
                "postgres",
                "DROP DATABASE IF EXISTS shop WITH (FORCE)",
                "DROP DATABASE IF EXISTS throughline WITH (FORCE)",
                "DROP ROLE IF EXISTS throughline_admin, throughline_admins, throughline_monitors, throughline_processors, throughline_users",
                "DROP ROLE IF EXISTS throughline, throughline_owner, throughline_shop, throughline_shop_owner, admin");
        addAdministrator(server);
    }

    private static void addAdministrator(HandMadeServer to) {
        to.execute(
                "postgres",
                "CREATE ROLE admin LOGIN CREATEROLE CREATEDB PASSWORD '" + PASSWORD + "'",
                "CREATE DATABASE shop OWNER admin");
    }

    private static String url(HandMadeServer of, String rest) {
        return "postgresql://admin:s3cret%2F%40@" + of.address() + rest;
    }

    private InitRun apply(String url, String... options) {
        return InitRun.of(
                folder,
                Stream.concat(
                                Stream.of("--postgres", url, "--members", "127.0.0.1:5901", "--apply", "--open"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private static String roles() {
        return server.one("SELECT string_agg(rolname, ' ' ORDER BY rolname) FROM pg_roles WHERE rolname !~ '^pg_'");
    }

    @Test
    void a_database_that_exists_gets_the_schemas_and_keeps_its_owner_and_rights() throws IOException {
        server.execute("postgres", "ALTER DATABASE shop SET synchronous_commit = off");

        InitRun run = apply(url(server, "/shop?sslmode=disable"), "--durability", "provider");

        assertThat(run.status()).as(run.remarks()).isZero();
        assertThat(run.remarks()).contains(Durability.PROVIDER.promise()).doesNotContain("s3cret", "superuser");
        assertThat(server.one("shop", "SELECT count(*) FROM kv.entries")).isEqualTo("0");
        assertThat(server.one("SELECT datdba::regrole || ' ' || datacl::text FROM pg_database WHERE datname = 'shop'"))
                .isEqualTo("admin {=Tc/admin,admin=CTc/admin,throughline_owner=C/admin}");
        assertThat(roles()).isEqualTo("admin postgres throughline throughline_owner");
        assertThat(server.one("SELECT pg_has_role('throughline', 'pg_read_all_stats', 'MEMBER')"))
                .isEqualTo("f");
        assertThat(server.one("SELECT rolconfig FROM pg_roles WHERE rolname = 'throughline'"))
                .isEqualTo("{synchronous_commit=on}");
        assertThat(folder.resolve("throughline.yaml")).content().contains("\nconnections:\n  tls: disable\n");
        assertThat(folder.resolve("secrets/replicator.password")).doesNotExist();
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("s3cret"));
        }
    }

    @Test
    void a_new_grid_is_secure_needs_no_superuser_and_stays_secure_when_its_files_are_written_anew() throws Exception {
        SecureFolder grid = SecureFolder.at(folder.resolve("grid"));
        String[] options = {url(server, "/shop"), "--members=127.0.0.2:5901", "--durability=provider"};
        InitRun script = InitRun.of(grid.path(), options);
        String password = grid.providePassword().value();
        assertThat(script.output())
                .contains("throughline_users", "throughline_admin")
                .doesNotContain(password);
        assertThat(script.remarks())
                .contains("::1, 127.0.0.2", folder.resolve("grid-authority.key").toString());

        InitRun run = InitRun.of(grid.path(), options[0], options[1], options[2], "--apply");

        assertThat(run.status()).as(run.remarks()).isZero();
        assertThat(run.remarks())
                .contains("- Create the groups", "GridTls.login", "ssl_check_hostname=True")
                .doesNotContain(password);
        assertThat(grid.hasAdministrator()).isTrue();
        DriverManager.getConnection("jdbc:postgresql://" + server.address() + "/shop", "throughline_admin", password)
                .close();

        assertThat(InitRun.of(grid.path(), "--open").remarks()).contains("says security.mode: require where --open");

        grid.setMode(Mode.PREFER);
        assertThat(InitRun.of(grid.path(), "--secure").remarks()).contains("./grid secure --require");
        assertThat(InitRun.of(grid.path(), options[0], options[2], "--overwrite", "--drop-in")
                        .remarks())
                .contains("wrote");
        assertThat(grid.mode()).isEqualTo(Mode.PREFER);
    }

    @Test
    void an_open_grid_says_so_in_its_file_and_is_secured_only_on_request() throws IOException {
        SecureFolder grid = SecureFolder.at(folder, folder.resolve("authority.key"));
        assertThat(apply(url(server, "/shop"), "--durability=single").remarks()).contains("The grid is open");
        String open = Files.readString(grid.throughlineYaml());
        assertThat(open).containsOnlyOnce("\nsecurity: {mode: off}\n");

        // The folder of an earlier release lacks the line.
        Files.writeString(grid.throughlineYaml(), open.replace("security: {mode: off}\n", ""));
        assertThat(InitRun.of(folder).remarks()).contains("start only on loopback", "--open");
        assertThat(grid.statesSecurity()).isFalse();
        assertThat(InitRun.of(folder, "--open").status()).isZero();
        assertThat(grid.throughlineYaml()).hasContent(open);

        InitRun.of(folder, url(server, "/shop"), "--members=127.0.0.1:5901", "--overwrite", "--drop-in");
        assertThat(grid.throughlineYaml()).content().containsOnlyOnce("\nsecurity: {mode: off}\n");
        assertThat(folder.resolve("tls")).doesNotExist();

        InitRun.of(folder, "--secure", "--authority-key=" + grid.authorityKey());
        assertThat(grid.mode()).isEqualTo(Mode.REQUIRE);
    }

    @Test
    void a_first_run_that_fails_before_the_grid_is_secure_does_not_leave_an_open_one() throws IOException {
        SecureFolder grid = SecureFolder.at(folder.resolve("grid"));
        String[] options = {url(server, "/shop"), "--members=127.0.0.1:5901"};
        Path key = Files.createFile(folder.resolve("no-folder")).resolve("authority.key");

        assertThat(InitRun.of(grid.path(), options[0], options[1], "--authority-key=" + key)
                        .status())
                .isEqualTo(ExitCode.CONFIG.status());
        InitRun.of(grid.path(), options);

        assertThat(grid.mode()).isEqualTo(Mode.REQUIRE);
    }

    @Test
    void the_plan_changes_nothing_and_is_empty_once_it_is_applied() throws IOException {
        GridSetup setup = new GridSetup(folder, List.of(PostgresUrl.parse(url(server, "/throughline"))));
        setup.writeConfig(null, Durability.SINGLE, 1);

        assertThat(String.join("\n", setup.plan()))
                .contains("Create the role throughline_owner", "Create the database throughline")
                .contains("Create the schemas throughline, kv, documents, blobs");
        assertThat(roles()).isEqualTo("admin postgres");

        assertThat(setup.apply()).isEqualTo(new GridSetup.Problems(List.of(), List.of()));
        assertThat(setup.plan()).isEmpty();
        assertThat(server.one("SELECT has_database_privilege('public', 'throughline', 'CONNECT')"))
                .isEqualTo("f");
    }

    @Test
    void a_second_grid_gets_its_own_roles_and_waits_for_the_subscribers() {
        InitRun first = InitRun.of(
                folder.resolve("first"),
                url(server, "/throughline"),
                "--members=127.0.0.1:5902",
                "--durability=single",
                "--open",
                "--apply");
        assertThat(first.status()).as(first.remarks()).isZero();
        server.execute(
                "shop",
                "ALTER ROLE admin NOINHERIT",
                "CREATE PUBLICATION to_reports FOR ALL TABLES",
                "SELECT pg_create_logical_replication_slot('reports', 'pgoutput')");
        // This attempt leaves passwords in the folder that no server knows.
        assertThat(apply(url(server, "/shop").replace("s3cret", "wrong"), "--durability=single")
                        .status())
                .isNotZero();

        InitRun waiting = apply(url(server, "/shop"));
        assertThat(waiting.status()).isEqualTo(ExitCode.START_REFUSED.status());
        assertThat(waiting.remarks()).contains("publication to_reports", "--subscribers-ready");
        assertThat(waiting.output()).contains("CREATE TABLE IF NOT EXISTS \"kv\".entries");
        assertThat(roles()).doesNotContain("throughline_shop");

        InitRun ready = apply(url(server, "/shop"), "--subscribers-ready");
        assertThat(ready.status()).as(ready.remarks()).isZero();
        assertThat(roles()).endsWith("throughline_shop throughline_shop_owner");
        assertThat(server.one("shop", "SELECT has_table_privilege('admin', 'kv.entries', 'SELECT')"))
                .isEqualTo("t");

        InitRun rewritten = InitRun.of(
                folder,
                url(server, "/shop"),
                "--members=127.0.0.1:5901",
                "--durability=single",
                "--overwrite",
                "--any-map");
        assertThat(rewritten.remarks()).contains("publication to_reports", "undeclared_maps");
        assertThat(MemberCommand.commandLine().execute("migrate", "--config=" + folder, "--subscribers-ready"))
                .isZero();
        assertThat(server.one("shop", "SELECT count(*) FROM undeclared_maps.entries"))
                .isEqualTo("0");
    }

    /** PostgreSQL 16 changed what CREATEROLE allows. */
    @Test
    void the_same_rights_are_enough_on_postgresql_15() {
        Path programs = HandMadeServer.installedPrograms();
        assumeTrue(Files.isDirectory(programs), "Debian's package postgresql-15 is not installed");
        try (HandMadeServer old = HandMadeServer.start(programs)) {
            addAdministrator(old);

            InitRun run = apply(url(old, "/shop"), "--database", "grid", "--durability", "single");

            assertThat(run.status()).as(run.remarks()).isZero();
            assertThat(old.one("SELECT datdba::regrole FROM pg_database WHERE datname = 'grid'"))
                    .isEqualTo("throughline_owner");
            assertThat(old.one("shop", "SELECT to_regnamespace('kv') IS NULL")).isEqualTo("t");
        }
    }

    @Test
    void one_host_without_durability_is_told_the_choices_and_the_answer_is_added_to_the_file() {
        InitRun asked = apply(url(server, "/shop"));

        assertThat(asked.remarks()).contains("--durability provider", "--durability single", "--durability standbys");
        assertThat(asked.status()).isEqualTo(ExitCode.START_REFUSED.status());
        assertThat(roles()).isEqualTo("admin postgres");

        InitRun answered = apply(url(server, "/shop"), "--durability", "single");
        assertThat(answered.status()).as(answered.remarks()).isZero();
        assertThat(folder.resolve("throughline.yaml")).content().contains("\ndurability: single ");

        InitRun other = apply(url(server, "/shop"), "--durability", "provider");
        assertThat(other.remarks()).contains("says single where --durability says provider");
        assertThat(other.status()).isEqualTo(ExitCode.CONFIG.status());
    }

    @Test
    void an_administrator_who_may_not_grant_on_the_database_changes_nothing() {
        server.execute("postgres", "ALTER DATABASE shop OWNER TO postgres");

        InitRun run = apply(url(server, "/shop"), "--durability", "provider");

        assertThat(run.remarks()).contains("GRANT CREATE ON DATABASE shop TO throughline_owner");
        assertThat(run.status()).isEqualTo(ExitCode.START_REFUSED.status());
        assertThat(roles()).isEqualTo("admin postgres");
    }

    @Test
    void what_the_administrator_may_not_set_is_reported_with_its_statement() {
        try (HandMadeServer primary = HandMadeServer.start("full_page_writes = off");
                HandMadeServer standby = primary.standby("zone_b")) {
            addAdministrator(primary);
            primary.execute("postgres", "GRANT pg_monitor TO admin WITH ADMIN OPTION");

            InitRun run = apply(url(primary, "," + standby.address() + "/shop"));

            assertThat(run.status()).isEqualTo(ExitCode.START_REFUSED.status());
            assertThat(run.remarks())
                    .contains("Grant pg_monitor to throughline")
                    .contains("admin may not run: ALTER SYSTEM SET full_page_writes = 'on'")
                    .contains("admin may not run: ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (zone_b)'")
                    .contains("admin may not run: CREATE ROLE replicator LOGIN REPLICATION PASSWORD '…'");

            InitRun provided = apply(url(primary, "," + standby.address() + "/shop"), "--durability", "provider");
            assertThat(provided.status()).as(provided.remarks()).isZero();
        }
    }

    /** As on Aurora, where the functions that report on WAL raise errors. */
    @Test
    void doctor_says_what_safe_means_and_needs_neither_wal_functions_nor_settings() {
        server.execute("shop", "REVOKE SELECT ON pg_settings FROM PUBLIC", "GRANT SELECT ON pg_settings TO admin", """
                DO $$ DECLARE name regprocedure; BEGIN
                    FOR name IN SELECT oid FROM pg_proc WHERE proname ~ '^pg_.*(wal|replication|control)' LOOP
                        EXECUTE format('REVOKE EXECUTE ON FUNCTION %s FROM PUBLIC', name);
                    END LOOP;
                END $$""");
        InitRun run = apply(url(server, "/shop"), "--durability", "provider");
        assertThat(run.status()).as(run.remarks()).isZero();

        List<Finding> findings = Inspection.ofServers(new GridConfigReader().read(folder.resolve("throughline.yaml")))
                .findings();

        assertThat(findings).extracting(Finding::level).containsOnly(Finding.Level.FINE);
        assertThat(findings)
                .extracting(Finding::check)
                .containsExactly("durability", "archive", "settings", "connections", "disk");
        assertThat(findings).extracting(Finding::checked).containsExactly(true, false, false, true, false);
        assertThat(findings.get(0).text()).contains(Durability.PROVIDER.promise());
        assertThat(findings.get(2).text()).startsWith("not looked at: ");
    }

    @Test
    void a_url_that_is_misplaced_or_wrong_is_not_printed() {
        for (String[] arguments : List.of(
                new String[] {url(server, "/shop")},
                new String[] {"--shard", "admin:s3cret@db/shop"},
                new String[] {"--postgres", url(server, "/shop?options=x")})) {
            InitRun run = InitRun.of(folder, arguments);

            assertThat(run.status()).isEqualTo(ExitCode.USAGE.status());
            assertThat(run.remarks() + run.output()).isNotEmpty().doesNotContain("s3cret");
        }
    }
}
