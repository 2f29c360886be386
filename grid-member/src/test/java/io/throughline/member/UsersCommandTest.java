package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.core.HazelcastJsonValue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.admin.GridUsers;
import io.throughline.admin.Inspection;
import io.throughline.admin.setup.AdministratorSessions;
import io.throughline.admin.users.UserChanges;
import io.throughline.admin.users.UserOutcome;
import io.throughline.admin.users.UserRight;
import io.throughline.admin.users.UsersCheck;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.DirectMap;
import io.throughline.client.direct.DirectOperation;
import io.throughline.client.direct.Sending;
import io.throughline.client.direct.Turns;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.localpostgres.handmade.UnusualSettings;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.grants.CallerDependence;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.schema.UserTables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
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

    private static final class AtOnce implements Turns {
        @Override
        public boolean offer(Runnable turn) {
            new Thread(turn).start();
            return true;
        }

        @Override
        public void withdraw(Runnable turn) {}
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
        assertThat(problems())
                .filteredOn(text -> text.contains("lacks the groups"))
                .hasSize(2);

        Path script = Files.writeString(
                grid.folder.resolve("users.sql"),
                GridUsers.script(grid.config("throughline", ""), new Secret(grid.password)));
        grid.program("psql", "-X", "-v", "ON_ERROR_STOP=1", "-f", script.toString());
        assertThat(exists("throughline_admin")).containsExactly("t", "f");
        grid.users("setup --password-file " + grid.older.passwordFile()).expect(0);

        assertThat(grid.users("setup").expect(0).out()).contains("nothing to change");
        assertThat(grid.users("list").out().lines()).containsExactly("throughline_admin", "  admin, with every right");
        assertThat(problems())
                .singleElement()
                .asString()
                .contains("sales.mine has security_invoker", "same-for-all-users");
    }

    @Test
    void users_are_managed_whatever_the_roles_prefer() throws IOException {
        List<String> roles = List.of("ROLE dba", "ROLE throughline", "ROLE throughline_owner");
        roles.forEach(role -> grid.everywhere(UnusualSettings.on(role)));
        try {
            grid.add("unusual --read kv --write orders").expect(0);
            assertThat(grid.users("list").expect(0).out()).contains("unusual");
            assertThat(problems()).allMatch(text -> text.contains("sales.mine has security_invoker"));
            grid.users("remove unusual").expect(0);
            assertThat(exists("unusual")).containsOnly("f");
        } finally {
            roles.forEach(role -> grid.everywhere(UnusualSettings.off(role)));
        }
    }

    @Test
    void a_missing_or_wrong_password_of_the_administrator_is_named_with_its_option() throws IOException {
        GridConfig config = grid.config("throughline", "");
        Map.of("", "is missing", "wrong", "was refused").forEach((password, fault) -> {
            Administrator dba = new Administrator(new Credentials("dba", new Secret(password)), null, "--its-option");

            assertThatThrownBy(() -> new GridUsers(config, shard -> dba).remove("nobody"))
                    .hasMessageStartingWith("The password of dba " + fault)
                    .hasMessageContaining("--its-option");
            assertThatThrownBy(() ->
                            AdministratorSessions.open(config, config.shards().get(0), dba))
                    .hasMessageStartingWith("The password of dba " + fault)
                    .hasMessageContaining("--its-option");
        });
    }

    @Test
    void the_right_to_clear_comes_with_a_note_where_a_resilient_remove_needs_more() {
        assertThat(grid.add("janitor --clear kv --clear orders").expect(0).err())
                .containsOnlyOnce("remove also needs --write")
                .contains("keys of kv");
        assertThat(grid.users("add janitor --clear kv --write kv").expect(0).err())
                .doesNotContain("--write");
        grid.users("remove janitor").expect(0);
    }

    @Test
    @Tag("gate")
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

        assertThat(grid.users("revoke ada --write kv --clear kv --read jobs-* --monitor --process kv")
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
        runPrinted(
                grid.older,
                String.valueOf(catchThrowable(() -> users.setUp(null)).getMessage()));
        assertThat(grid.older.one("shop", "SELECT shobj_description('app_admins'::regrole, 'pg_authid')"))
                .isEqualTo("Made by Throughline for the grid of app");
        grid.everywhere("DROP ROLE app_admins");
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

    /** Returns everything that is granted to a role itself, on both shards. */
    private static List<String> grantsOf(String role) {
        return grid.ask("""
                SELECT coalesce(string_agg(line, ', ' ORDER BY line), '') FROM (
                    SELECT privilege_type || ' on ' || name FROM (
                        SELECT oid::regclass::text, relacl FROM pg_class
                        UNION ALL SELECT attrelid::regclass || '.' || attname, attacl FROM pg_attribute WHERE attacl IS NOT NULL
                        UNION ALL SELECT nspname, nspacl FROM pg_namespace) AS lists (name, acl), aclexplode(acl)
                    WHERE grantee = to_regrole('%1$s')
                    UNION ALL SELECT roleid::regrole::text FROM pg_auth_members WHERE member = to_regrole('%1$s')) AS lines (line)
                """.formatted(role));
    }

    /** Runs the indented lines of a message, as a superuser. */
    private static void runPrinted(HandMadeServer server, String message) {
        String[] statements = message.lines()
                .filter(line -> line.startsWith("    "))
                .distinct()
                .toArray(String[]::new);
        assertThat(statements).as(message).isNotEmpty();
        server.execute("shop", statements);
    }

    @Test
    void adding_a_right_and_revoking_it_leaves_what_was_there_before() throws IOException {
        GridConfig config = grid.config("throughline", "");
        GridUsers users = new GridUsers(
                config, shard -> new Administrator(new Credentials("dba", new Secret(grid.password)), null));
        List<UserRight> rights = new ArrayList<>(List.of(UserRight.of(Right.MONITOR)));
        for (String map : List.of("kv", "staff", "old_orders", "old_wages")) {
            Stream.of(Right.READ, Right.WRITE, Right.CLEAR, Right.PROCESS)
                    .forEach(right -> rights.add(UserRight.on(right, map)));
        }
        grid.add("lea").expect(0);
        List<String> atFirst = grantsOf("lea");
        Random random = new Random(69);
        List<String> history = new ArrayList<>();
        for (int round = 0; round < 12; round++) {
            List<UserRight> lacking = new ArrayList<>(rights);
            lacking.add(UserRight.of(Right.ADMINISTER));
            GridUsers.list(config).stream()
                    .filter(user -> user.name().equals("lea"))
                    .forEach(user -> lacking.removeAll(user.rights()));
            List<UserRight> lent = List.of(lacking.get(random.nextInt(lacking.size())));
            List<String> before = grantsOf("lea");
            users.add("lea", null, lent);
            assertThat(grantsOf("lea")).isNotEqualTo(before);
            UserChanges taken = users.revoke("lea", lent);
            assertThat(grantsOf("lea")).as("%s after %s", lent, history).isEqualTo(before);
            assertThat(UserOutcome.of(config, taken).faults()).isEmpty();

            List<UserRight> lasting = List.of(rights.get(random.nextInt(rights.size())));
            users.add("lea", null, lasting);
            history.add(lasting.toString());
        }
        assertThat(UserOutcome.of(config, users.revoke("lea", rights)).faults()).isEmpty();
        assertThat(grantsOf("lea")).isEqualTo(atFirst);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            revoke max --write kv | GRANT DELETE ON kv.entries TO PUBLIC; GRANT UPDATE (value) ON kv.entries TO throughline_users
            revoke max --read kv  | GRANT SELECT ON kv.entries TO team; GRANT team, pg_write_all_data, throughline_admins TO max
            revoke max --clear kv | GRANT TRUNCATE ON kv.entries TO team WITH GRANT OPTION; GRANT USAGE ON SCHEMA kv TO team; SET ROLE team; GRANT TRUNCATE ON kv.entries TO max
            revoke max --monitor  | GRANT throughline_monitors TO team WITH ADMIN OPTION; GRANT team TO max; GRANT throughline_monitors TO max GRANTED BY team
            remove max            | GRANT throughline_users TO team; GRANT team TO max
            add max --read kv     | ALTER ROLE max VALID UNTIL '2001-01-01'
            """)
    void what_is_not_as_asked_is_named_with_the_sql_that_mends_it(String command, String sideDoor) {
        grid.add("max --write kv").expect(0);
        try {
            grid.everywhere("CREATE ROLE team; " + sideDoor);
            String[] byShard = grid.users(command).expect(1).err().split("(?m)^(?=newer: )", 2);
            runPrinted(grid.older, byShard[0]);
            runPrinted(grid.newer, byShard[1]);
            grid.users(command).expect(0);
        } finally {
            grid.everywhere("DROP OWNED BY team; DROP ROLE team");
            grid.users("remove max");
        }
    }

    @Test
    void the_sql_of_a_dry_run_does_in_psql_what_the_command_would() throws IOException {
        for (String command : List.of(
                "add ned --read staff --process kv --password-file " + grid.older.passwordFile(),
                "add ned --write staff",
                "revoke ned --write staff --process kv",
                "remove ned")) {
            String printed = grid.users(command + " --dry-run").expect(0).out();
            Path script = Files.writeString(grid.folder.resolve("printed.sql"), printed.split("-- (On )?newer")[0]);
            grid.program(
                    "psql", "-X", "-v", "ON_ERROR_STOP=1", "-v", "password=" + grid.password, "-f", script.toString());
            if (command.startsWith("remove")) {
                assertThat(exists("ned")).containsOnly("f");
            } else {
                assertThat(grid.users(command.replaceFirst(" --password-file.*", "") + " --dry-run")
                                .out())
                        .contains("-- older needs no change.");
            }
        }
    }

    private static void assertReachesOnlyShownColumns(String writer) throws SQLException {
        for (String statement : List.of(
                "SELECT hash FROM people.staff",
                "UPDATE people.staff SET hash = 'mine'",
                "INSERT INTO people.staff (id, hash) VALUES (9, 'mine')")) {
            assertThatThrownBy(() -> grid.as(writer, grid.older, statement)).hasMessageContaining("permission denied");
        }
        grid.as(writer, grid.older, "UPDATE people.staff SET name = name WHERE xmax::text <> ''");
    }

    @Test
    void a_writer_reaches_no_omitted_column_and_still_writes_directly() throws Exception {
        assertThat(grid.add("pia --write staff").expect(0).out()).contains("staff: read, write");

        assertReachesOnlyShownColumns("pia");
        HazelcastJsonValue renamed = new HazelcastJsonValue("{\"name\": \"Pia\"}");
        grid.older.execute(UsersServers.DATABASE, "INSERT INTO people.staff VALUES (2, 2, 'Bo', 'kept')");
        try (DirectGrid own = DirectGrid.open(grid.config("pia", ""), new SimpleMeterRegistry())) {
            DirectMap staff = own.map("staff", Long.class);
            write(staff.put(2L, renamed));
            assertThat(grid.older.one(UsersServers.DATABASE, "SELECT name || hash FROM people.staff WHERE id = 2"))
                    .isEqualTo("Piakept");
            write(staff.replace(2L, new HazelcastJsonValue("{\"id\":2,\"number\":2,\"name\":\"Pia\"}"), renamed));
            write(staff.remove(2L));
            write(staff.putIfAbsent(2L, renamed));
            write(staff.remove(2L));
        }
        grid.users("remove pia").expect(0);
        assertThat(exists("pia")).containsOnly("f");
    }

    @Test
    void the_set_up_narrows_the_grants_of_our_roles_and_leaves_other_roles_alone() throws Exception {
        grid.add("quin --write staff").expect(0);
        grid.everywhere("CREATE ROLE own_app LOGIN; GRANT ALL ON people.staff TO own_app");
        try {
            grid.older.execute(UsersServers.DATABASE, "GRANT SELECT, INSERT, UPDATE ON people.staff TO quin");
            grid.older.execute(UsersServers.DATABASE, "GRANT throughline_users TO own_app");
            try (Connection connection = DriverManager.getConnection(
                    "jdbc:postgresql://" + grid.older.address() + "/shop", "throughline", grid.password)) {
                assertThat(UsersCheck.onPrimary(connection, grid.config("throughline", ""), "older", "older"))
                        .anyMatch(finding -> finding.toString().contains("\"quin\" can read or change"));
            }

            assertThat(grid.users("setup").expect(0).err())
                    .contains("\"own_app\" can read or change in SQL what map 'staff' omits: hash")
                    .doesNotContain("quin");

            assertReachesOnlyShownColumns("quin");
            assertThat(grid.users("add quin --write staff --dry-run").out()).contains("-- older needs no change.");
        } finally {
            grid.everywhere("DROP OWNED BY own_app; DROP ROLE own_app");
            grid.users("remove quin");
        }
    }

    @Test
    void a_writer_loses_all_its_columns_although_the_table_has_gained_one() throws Exception {
        grid.add("rae --write staff").expect(0);
        grid.older.execute(UsersServers.DATABASE, "ALTER TABLE people.staff ADD later text");
        try {
            grid.users("revoke rae --write staff").expect(0);

            assertThat(grid.ask("SELECT has_any_column_privilege('rae', 'people.staff', 'SELECT, INSERT, UPDATE')"))
                    .containsOnly("f");
        } finally {
            grid.older.execute(UsersServers.DATABASE, "ALTER TABLE people.staff DROP later");
            grid.users("remove rae");
        }
    }

    @Test
    void a_reader_gets_no_omitted_column() throws Exception {
        assertThat(grid.add("oda --read staff").expect(0).out()).contains("staff: read");
        grid.users("add oda --write staff").expect(0);
        grid.users("revoke oda --write staff").expect(0);

        assertThatThrownBy(() -> grid.as("oda", grid.older, "SELECT hash FROM people.staff"))
                .hasMessageContaining("permission denied");
        assertThat(grid.as("oda", grid.older, "SELECT name, ctid, xmin FROM people.staff"))
                .containsExactly("Ada");
        try (DirectGrid own = DirectGrid.open(grid.config("oda", ""), new SimpleMeterRegistry())) {
            var read = own.map("staff", Long.class).read(1L).start(new Sending(Duration.ofMinutes(1)), new AtOnce());
            assertThat(String.valueOf(Objects.requireNonNull(read).join().value()))
                    .contains("Ada");
        }
        grid.older.execute(UsersServers.DATABASE, "GRANT SELECT (hash) ON people.staff TO oda");
        grid.users("add oda --read staff").expect(0);
        assertThatThrownBy(() -> grid.as("oda", grid.older, "SELECT hash FROM people.staff"))
                .hasMessageContaining("permission denied");
        grid.users("remove oda").expect(0);
        assertThat(exists("oda")).containsOnly("f");
    }

    @Test
    void only_a_view_that_is_the_same_for_all_callers_is_open_to_users() throws Exception {
        grid.everywhere("""
                CREATE SCHEMA seen; SET search_path = seen; CREATE ROLE viewer; GRANT ALL ON SCHEMA seen TO viewer;
                CREATE TYPE mood AS ENUM ('glad'); CREATE TABLE plain (id bigint, item text, at timestamptz, tags text[], doc jsonb, mood mood);
                CREATE TABLE own (id bigint); ALTER TABLE own ENABLE ROW LEVEL SECURITY;
                CREATE VIEW invoker WITH (security_invoker = on) AS TABLE plain; CREATE VIEW above AS TABLE invoker;
                CREATE VIEW policed AS TABLE own; ALTER VIEW policed OWNER TO viewer;
                CREATE MATERIALIZED VIEW stored AS SELECT id, current_user::text AS item FROM invoker;
                CREATE FUNCTION liar(bigint, bigint) RETURNS boolean IMMUTABLE LANGUAGE sql AS $$ SELECT current_user = 'x' $$;
                CREATE OPERATOR === (FUNCTION = liar, LEFTARG = bigint, RIGHTARG = bigint);
                CREATE FUNCTION step(text, bigint) RETURNS text LANGUAGE sql AS 'SELECT current_user::text';
                CREATE AGGREGATE who(bigint) (SFUNC = step, STYPE = text);
                CREATE FOREIGN DATA WRAPPER none_at_all; CREATE SERVER far FOREIGN DATA WRAPPER none_at_all;
                CREATE TABLE parts (id bigint) PARTITION BY LIST (id); CREATE FOREIGN TABLE part PARTITION OF parts DEFAULT SERVER far""");
        String verdicts = """
                SELECT * FROM plain WHERE id IN (1, 2) AND NOT item LIKE 'a%' AND at > now() - interval '1 day' AND at::date <= current_date ->
                SELECT id, CASE id WHEN 1 THEN coalesce(item, '') END AS a, greatest(id, 1), tags[1], doc['a'], mood::text, item || id AS b FROM plain ->
                SELECT id, count(*), jsonb_agg(jsonb_build_object('a', to_char(at, 'YYYY'))), rank() OVER (ORDER BY id) FROM plain GROUP BY id ->
                WITH RECURSIVE n (id) AS (VALUES (1) UNION SELECT id + 1 FROM n WHERE id < 3) SELECT id FROM n LEFT JOIN stored USING (id) ->
                SELECT id, tag COLLATE "C", ARRAY[id], ROW(id, 1)::text FROM plain, unnest(tags) AS tag WHERE (id, id) > (1, 2) AND EXISTS (TABLE own) ->
                TABLE above -> seen.invoker has security_invoker
                SELECT id FROM plain WHERE id IN (SELECT id FROM policed) -> seen.own has row-level security
                TABLE parts -> seen.part is a foreign table
                SELECT id FROM plain WHERE item = current_user -> uses current_user
                SELECT id, session_user::text FROM plain -> uses current_user
                SELECT id, "current_user"()::text FROM plain -> calls pg_catalog."current_user"
                SELECT id FROM plain WHERE item = current_setting('app.tenant') -> calls pg_catalog.current_setting
                SELECT id FROM plain WHERE has_table_privilege('plain', 'SELECT') -> calls pg_catalog.has_table_privilege
                SELECT id, query_to_xml('TABLE plain', true, true, '')::text FROM plain -> calls pg_catalog.query_to_xml
                SELECT pid AS id, query FROM pg_stat_activity -> pg_stat_get_activity
                SELECT id FROM plain WHERE liar(id, id) -> calls seen.liar
                SELECT id FROM plain WHERE id === ANY ('{1}') -> calls seen.liar
                SELECT id, who(id) OVER () FROM plain -> calls seen.who
                SELECT id FROM plain TABLESAMPLE SYSTEM (1) -> of the kind TABLESAMPLECLAUSE
                """;
        for (HandMadeServer server : grid.both) {
            GridConfig config = grid.config(
                    "throughline", "  probe: {table: seen.probe, shard: older, key-column: id, value-format: json}\n");
            List<GridMapConfig> probe = List.of(config.declarationOf("probe").orElseThrow());
            try (Connection superuser = DriverManager.getConnection(
                    "jdbc:postgresql://" + server.address() + "/shop?currentSchema=seen",
                    "postgres",
                    server.password())) {
                for (String line : verdicts.lines().toList()) {
                    String[] parts = line.split(" -> ?", 2);
                    Queries.execute(superuser, "DROP VIEW IF EXISTS probe; CREATE VIEW probe AS " + parts[0]);
                    Map<String, String> refusals = CallerDependence.find(
                            superuser,
                            List.copyOf(UserTables.on(superuser, config, probe)
                                    .maps()
                                    .values()));
                    if (parts[1].isEmpty()) {
                        assertThat(refusals).as(line).isEmpty();
                    } else {
                        assertThat(refusals.get("probe")).as(line).contains(parts[1]);
                    }
                }
            } finally {
                server.execute("shop", "DROP SCHEMA seen CASCADE; DROP FOREIGN DATA WRAPPER none_at_all CASCADE");
            }
        }
    }

    @Test
    void members_can_end_a_users_stalled_client_but_not_its_other_sessions() throws SQLException {
        assertThat(grid.users("setup").expect(0).toString())
                .contains("until a superuser runs: GRANT pg_signal_backend");
        grid.add("sam --write kv").expect(0);
        String url = "jdbc:postgresql://" + grid.older.address() + "/shop?ApplicationName=";
        String endAll = """
                SELECT outcome FROM (SELECT array_agg(mark) AS marks FROM throughline.waiting_senders_as_owner('{}', '{}')) AS seen,
                    throughline.waiting_senders_as_owner(marks, marks)""";
        try (Connection own = DriverManager.getConnection(url + "psql", "sam", grid.password);
                Connection client =
                        DriverManager.getConnection(url + "throughline+resilient+client", "sam", grid.password)) {
            Queries.execute(own, "BEGIN");
            Queries.execute(client, "BEGIN");
            assertThatThrownBy(() -> grid.as("sam", grid.older, endAll)).hasMessageContaining("permission denied");

            await().until(() -> grid.as("throughline", grid.older, endAll).contains("ENDED"));

            await().until(() -> !client.isValid(60));
            assertThat(own.isValid(60)).isTrue();
        }
        grid.users("remove sam").expect(0);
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
        grid.add("jo --write kv --write orders --write old_orders --read staff").expect(0);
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
