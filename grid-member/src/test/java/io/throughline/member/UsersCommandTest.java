package io.throughline.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.core.HazelcastJsonValue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.admin.GridUsers;
import io.throughline.admin.Inspection;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.DirectMap;
import io.throughline.client.direct.DirectOperation;
import io.throughline.client.direct.Sending;
import io.throughline.localpostgres.UnusualSettings;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.migration.SchemaMigration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UsersCommandTest {

    private static final int REFUSED = 69;

    private static UsersServers grid;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(
                Files.isDirectory(HandMadeServer.installedPrograms()), "Debian's package postgresql is not installed");
        grid = new UsersServers();
        grid.prepare();
    }

    @AfterAll
    static void stop() {
        if (grid != null) {
            grid.close();
        }
    }

    private static List<String> problems() throws IOException {
        return Inspection.ofServers(grid.config("throughline", "")).findings().stream()
                .filter(finding -> finding.check().equals("dumps")
                        || (finding.level() != Finding.Level.FINE
                                && Set.of("users", "rights", "tables", "triggers")
                                        .contains(finding.check())))
                .map(Finding::text)
                .toList();
    }

    private static List<String> exists(String role) {
        return grid.ask("SELECT to_regrole('" + role + "') IS NOT NULL");
    }

    private static void write(DirectOperation operation) {
        assertThat(operation.run(null, new Sending(Duration.ofMinutes(1))).applied())
                .isTrue();
    }

    @Test
    @Order(1)
    void the_set_up_completes_what_the_script_for_psql_has_begun() throws IOException {
        assertThat(grid.add("early --write kv --dry-run").expect(0).out())
                .contains(
                        "CREATE ROLE throughline_users",
                        "GRANT SELECT, INSERT, UPDATE, DELETE ON \"kv\".\"entries\" TO \"early\"");
        assertThat(problems()).hasSize(2).allMatch(text -> text.contains("lacks the groups"));

        Path script = Files.writeString(
                grid.folder.resolve("users.sql"),
                GridUsers.script(grid.config("throughline", ""), new Secret(grid.password)));
        grid.program("psql", "-X", "-v", "ON_ERROR_STOP=1", "-f", script.toString());
        assertThat(exists("throughline_admin")).containsExactly("t", "f");
        grid.users("setup --password-file " + grid.older.passwordFile()).expect(0);

        assertThat(grid.users("setup").expect(0).out()).contains("nothing to change");
        assertThat(grid.users("list").out().lines()).containsExactly("throughline_admin", "  admin, with every right");
        assertThat(problems()).isEmpty();
    }

    @Test
    void users_are_managed_whatever_the_roles_prefer() throws IOException {
        List<String> roles = List.of("ROLE dba", "ROLE throughline", "ROLE throughline_owner");
        roles.forEach(role -> grid.everywhere(UnusualSettings.on(role)));
        try {
            grid.add("unusual --read kv --write orders").expect(0);
            assertThat(grid.users("list").expect(0).out()).contains("unusual");
            assertThat(problems()).isEmpty();
            grid.users("remove unusual").expect(0);
            assertThat(exists("unusual")).containsOnly("f");
        } finally {
            roles.forEach(role -> grid.everywhere(UnusualSettings.off(role)));
        }
    }

    @Test
    void rights_are_added_and_taken_one_by_one() throws IOException {
        grid.add("ada --read kv --read jobs-* --write orders").expect(0);
        JsonNode ada = new ObjectMapper()
                .readTree(grid.users("add ada --clear kv --process kv --monitor --json")
                        .expect(0)
                        .out())
                .at("/users/0");
        assertThat(ada.at("/maps/kv"))
                .extracting(JsonNode::asText)
                .containsExactly("read", "write", "delete", "clear", "process");
        assertThat(ada.at("/differences")).isEmpty();

        assertThat(grid.users("revoke ada --write kv --read jobs-* --monitor --process kv")
                        .expect(0)
                        .out()
                        .lines())
                .endsWith("ada", "  login", "  kv: read", "  orders: read, write, delete");
        grid.users("remove ada").expect(0);
        assertThat(exists("ada")).containsOnly("f");
    }

    @ParameterizedTest
    @ValueSource(strings = {"O'Neil \"x\"; --?", "Zoë\\ %s $$ ${mark}", "PUBLIC", "10", "@|bold a|@"})
    void an_odd_name_stays_text(String name) throws SQLException {
        assertThat(grid.add("--write orders", name).expect(0).out()).contains(name);
        assertThat(grid.as(name, grid.newer, "SELECT current_user")).containsExactly(name);
        grid.users("remove", name).expect(0);
        grid.users("remove", name).expect(REFUSED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            public --read kv   | reserves
            throughline        | own roles
            throughline_owner  | own roles
            throughline_admins | own roles
            postgres           | superuser
            bob --read jobs-1  | shares its table
            bob --read nothing | security.structures
            bob --write mine   | read-only
            ääääääääääääääääääääääääääääääää | 63 bytes
            """)
    void a_refusal_changes_no_shard(String words, String reason) {
        assertThat(grid.add(words).expect(REFUSED).err()).contains(reason);
        assertThat(exists("bob")).containsOnly("f");
    }

    @Test
    void the_names_of_the_groups_must_be_whole_and_free() throws IOException {
        GridConfig tooLong = grid.config("m".repeat(53), "");
        assertThatThrownBy(() -> GridUsers.dryRun(tooLong).setUp(null)).hasMessageContaining("too long");

        grid.everywhere("SET ROLE dba; CREATE ROLE app; CREATE ROLE app_admins");
        GridUsers users = new GridUsers(
                grid.config("app", ""),
                shard -> new Administrator(new Credentials("dba", new Secret(grid.password)), null));
        assertThatThrownBy(() -> users.setUp(null)).hasMessageContaining("needs that name for a group");
    }

    @Test
    void a_password_file_may_come_from_any_editor_and_reaches_no_log() throws Exception {
        Path file = Files.writeString(grid.folder.resolve("saved.txt"), "first secret\n");
        assertThat(grid.users("add cy").expect(REFUSED).err()).contains("needs a password");
        grid.users("add cy --password-file " + file).expect(0);
        assertThat(grid.older.log())
                .contains("ALTER ROLE \"cy\" PASSWORD 'SCRAM")
                .doesNotContain("first secret");

        Files.writeString(file, "\uFEFF" + grid.password + "\r\n", StandardCharsets.UTF_16LE);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(grid.users("add cy --password-file " + file).expect(0).err()).contains("chmod 600");
        grid.as("cy", grid.older, "SELECT 1");
        grid.users("add cy --password-file " + Files.writeString(file, "\n")).expect(2);
    }

    @Test
    void a_role_of_other_purposes_keeps_its_password_and_its_grants() {
        grid.everywhere(
                "SET ROLE dba; CREATE ROLE reports LOGIN PASSWORD 'own'; GRANT SELECT ON sales.orders TO reports");
        String state =
                "SELECT rolpassword || has_table_privilege(oid, 'sales.orders', 'SELECT') FROM pg_authid WHERE rolname = 'reports'";
        List<String> before = grid.ask(state);

        assertThat(grid.add("reports --read kv").expect(REFUSED).err()).contains("--reset-password");
        grid.users("add reports --read kv").expect(0);
        assertThat(grid.users("remove reports").expect(0).err()).contains("keeps its grants");

        assertThat(grid.ask(state)).isEqualTo(before);
        assertThat(grid.users("list").out()).doesNotContain("reports");
        grid.add("reports --reset-password").expect(0);
        assertThat(grid.ask(state)).doesNotContainAnyElementsOf(before);
    }

    @Test
    void a_user_that_has_got_other_uses_is_locked_out_but_not_dropped() {
        grid.add("dee --write kv").expect(0);
        grid.older.execute("shop", "GRANT pg_monitor TO dee");
        grid.newer.execute("shop", "GRANT SELECT ON sales.low TO dee");
        assertThat(grid.users("remove dee").expect(0).err()).contains("stays on older", "stays on newer");
        assertThat(grid.ask("SELECT has_table_privilege('dee', 'kv.entries', 'SELECT')"))
                .containsOnly("f");
    }

    @Test
    void a_grant_that_only_warns_is_a_failure() {
        grid.newer.execute("shop", "ALTER VIEW sales.mine OWNER TO postgres", "GRANT SELECT ON sales.mine TO dba");
        assertThat(grid.add("eve --read mine").expect(REFUSED).err()).contains("have no effect");
        assertThat(exists("eve")).containsOnly("f");
        grid.newer.execute("shop", "ALTER VIEW sales.mine OWNER TO dba");
        assertThat(grid.add("eve --read mine").expect(1).err()).contains("security_invoker");
    }

    @Test
    void doctor_names_disagreeing_shards_grants_to_public_and_trust() throws IOException {
        grid.add("fay --write kv").expect(0);
        grid.newer.execute(
                "shop",
                "REVOKE INSERT ON kv.entries FROM fay",
                "GRANT USAGE ON SCHEMA public TO PUBLIC",
                "GRANT CREATE ON SCHEMA public TO fay",
                "GRANT SELECT ON sales.orders, throughline.row_guard TO PUBLIC");
        Path rules = grid.newer.data().resolve("pg_hba.conf");
        String before = Files.readString(rules);
        try {
            Files.writeString(rules, "host all fay 127.0.0.1/32 trust\n" + before);
            grid.newer.stop();
            grid.newer.startAgain();
            assertThat(String.join("\n", problems()))
                    .contains(
                            "newer does not give: write kv",
                            "every user has SELECT on map 'orders'",
                            "through throughline.row_guard",
                            "fay can create functions in the schema public",
                            "lets \"fay\" in");
            grid.users("add fay --write orders").expect(0);
            assertThat(grid.users("revoke fay --read orders").expect(1).err()).contains("still has");
            assertThat(grid.users("add fay --write kv").expect(0).out()).doesNotContain("does not give");
        } finally {
            Files.writeString(rules, before);
            grid.newer.execute(
                    "shop",
                    "REVOKE ALL ON sales.orders, throughline.row_guard FROM PUBLIC",
                    "REVOKE CREATE ON SCHEMA public FROM fay",
                    "SELECT pg_reload_conf()");
        }
    }

    @Test
    void one_grant_opens_a_later_map_and_an_administrator_needs_none() throws IOException {
        grid.add("gus").expect(0);
        grid.add("boss --admin").expect(0);
        String later = "  later: {value-format: text, outside-writes: seen-at-once}\n";
        SchemaMigration.migrate(grid.config("throughline", later));
        grid.everywhere("GRANT SELECT, INSERT, UPDATE ON later.entries TO gus");
        for (String user : List.of("boss", "gus")) {
            try (DirectGrid direct = DirectGrid.open(grid.config(user, later), new SimpleMeterRegistry())) {
                write(direct.map("later", String.class).put("a", user));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "old_"})
    void a_writer_reaches_only_the_guards_of_its_own_tables(String prefix) throws Exception {
        HandMadeServer server = prefix.isEmpty() ? grid.newer : grid.older;
        grid.add("hal --write " + prefix + "orders --read " + prefix + "wages").expect(0);
        HazelcastJsonValue row = new HazelcastJsonValue("{\"item\": \"x\"}");
        try (DirectGrid members = DirectGrid.open(grid.config("throughline", ""), new SimpleMeterRegistry());
                DirectGrid own = DirectGrid.open(grid.config("hal", ""), new SimpleMeterRegistry())) {
            write(members.map(prefix + "wages", Long.class).put(7L, row));
            own.map(prefix + "wages", Long.class);
            DirectMap orders = own.map(prefix + "orders", Long.class);
            write(orders.putIfAbsent(1L, row));
            write(orders.put(1L, row));
            write(orders.remove(1L));
        }

        assertThat(grid.as("hal", server, "SELECT key FROM throughline.own_row_guard"))
                .containsExactly("1");
        String explain =
                "EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF, SUMMARY OFF, BUFFERS OFF) SELECT * FROM throughline.own_row_guard WHERE table_name = '\"sales\".\"wages\"' AND key = ";
        assertThat(grid.as("hal", server, explain + "'7'").toString().replace("'7'", "'8'"))
                .isEqualTo(grid.as("hal", server, explain + "'8'").toString());
        assertThat(grid.as("hal", server, "UPDATE throughline.own_row_guard SET admitted = NULL RETURNING key"))
                .containsExactly("1");
        assertThat(
                        grid.as(
                                "hal",
                                server,
                                "SELECT state FROM throughline.write_each('{TABLE throughline.row_guard}', '{}', '{}', '{}', '{}')"))
                .containsExactly("42501");
        String feed = server.one("shop", "SELECT oid::regproc FROM pg_proc WHERE starts_with(proname, 'note_change_')");
        for (String denied : List.of(
                "TABLE throughline.row_guard",
                "TABLE throughline.change",
                "SELECT setval('throughline.change_read_at', 1)",
                "UPDATE throughline.compact_schema SET type_name = ''",
                "UPDATE throughline.own_row_guard SET table_name = 'other'",
                "INSERT INTO throughline.own_row_guard (table_name, key, written_at) VALUES ('\"sales\".\"wages\"', '7', now()) ON CONFLICT (table_name, key) DO UPDATE SET not_before = 0",
                "CREATE TEMP TABLE own (); CREATE TRIGGER noted AFTER TRUNCATE ON own EXECUTE FUNCTION " + feed
                        + "()")) {
            assertThatThrownBy(() -> grid.as("hal", server, denied), denied).hasMessageContaining("permission denied");
        }
    }

    @Test
    void the_owner_of_a_watched_table_can_still_add_partitions() {
        grid.newer.execute(
                "shop",
                "CREATE ROLE payroll",
                "GRANT ALL ON SCHEMA sales TO payroll",
                "GRANT payroll TO dba",
                "ALTER TABLE sales.wages OWNER TO payroll");
        grid.users("setup").expect(0);
        grid.newer.execute(
                "shop",
                "SET ROLE payroll",
                "CREATE TABLE sales.high PARTITION OF sales.wages FOR VALUES FROM (100) TO (200)");
    }

    @Test
    void a_dump_restores_with_the_rights_of_users() throws IOException {
        grid.add("ida --read kv").expect(0);
        String dump = grid.folder.resolve("dump").toString();
        grid.program("pg_dump", "-Fc", "-f", dump);
        grid.older.execute("postgres", "CREATE DATABASE restored OWNER dba");
        try {
            grid.program("pg_restore", "-d", "restored", dump);
            assertThat(
                            grid.older.one(
                                    "restored",
                                    "SELECT has_table_privilege('ida', 'kv.entries', 'SELECT') AND has_table_privilege('ida', 'throughline.own_row_guard', 'SELECT')"))
                    .isEqualTo("t");
        } finally {
            grid.older.execute("postgres", "DROP DATABASE restored WITH (FORCE)");
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void removing_the_grid_drops_only_the_roles_that_serve_nothing_else() throws Exception {
        grid.add("jo --write kv --write orders --write old_orders").expect(0);
        grid.add("kim --read kv").expect(0);
        grid.everywhere("GRANT SELECT ON sales.low TO kim");
        for (HandMadeServer server : grid.both) {
            grid.as(
                    "dba",
                    server,
                    "DROP SCHEMA throughline CASCADE;" + GridUsers.removalScript(grid.config("throughline", "")));
        }
        Stream.of("jo", "throughline_users", "throughline_admins", "throughline_admin")
                .forEach(role -> assertThat(exists(role)).as(role).containsOnly("f"));
        assertThat(exists("kim")).containsOnly("t");
    }
}
