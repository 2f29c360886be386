package io.throughline.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.admin.ShardServers;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.migration.SchemaMigration;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Two shards without members, one on Debian's PostgreSQL and one on the bundled one. Their administrator is no superuser. */
final class UsersServers implements AutoCloseable {

    static final String DATABASE = "shop";

    /** What a command has printed on both streams. */
    record Result(int status, String out, String err) {
        Result expect(int expected) {
            assertThat(status).as(out + err).isEqualTo(expected);
            return this;
        }
    }

    final HandMadeServer older = HandMadeServer.start(HandMadeServer.installedPrograms(), "log_statement = ddl");
    final HandMadeServer newer = HandMadeServer.start("log_statement = ddl", "createrole_self_grant = 'inherit, set'");
    final List<HandMadeServer> both = List.of(older, newer);
    final Path folder = Objects.requireNonNull(older.passwordFile().getParent());

    /** Every role has this password. */
    final String password = older.password();

    void prepare() throws IOException {
        for (HandMadeServer server : both) {
            server.execute(
                    "postgres",
                    "CREATE ROLE dba LOGIN CREATEROLE PASSWORD '" + password + "'",
                    "CREATE DATABASE shop OWNER dba",
                    "REVOKE CONNECT ON DATABASE shop FROM PUBLIC");
        }
        everywhere("""
                SET ROLE dba; CREATE SCHEMA sales;
                CREATE TABLE sales.orders (id bigint PRIMARY KEY, number serial, item text);
                CREATE TABLE sales.wages (id bigint PRIMARY KEY, item text) PARTITION BY RANGE (id);
                CREATE TABLE sales.low PARTITION OF sales.wages FOR VALUES FROM (0) TO (100);
                CREATE SCHEMA people; CREATE TABLE people.staff (id bigint PRIMARY KEY, number serial, name text, hash text);
                INSERT INTO people.staff VALUES (1, 1, 'Ada', 'secret');
                CREATE VIEW sales.mine WITH (security_invoker) AS SELECT * FROM sales.orders""");
        Files.writeString(folder.resolve("throughline.yaml"), yaml("throughline"));
        GridConfig config = config("throughline", "");
        Administrator administrator = new Administrator(new Credentials("dba", new Secret(password)), null);
        config.shards().forEach(shard -> new ShardServers(config, () -> new Secret("")).prepare(shard, administrator));
        SchemaMigration.migrate(config);
    }

    private String yaml(String user) {
        return """
                durability: single
                security: {}
                database: {name: shop, user: %s, password-file: postgres.password}
                migration: {password-file: postgres.password}
                shards: {older: {hosts: ["%s"]}, newer: {hosts: ["%s"]}}
                maps:
                  kv: {value-format: text, outside-writes: seen-at-once}
                  "jobs-*": {value-format: text, schema: jobs}
                  orders: {table: sales.orders, shard: newer, value-format: json}
                  wages: {table: sales.wages, shard: newer, value-format: json, outside-writes: seen-at-once}
                  old_orders: {table: sales.orders, shard: older, value-format: json}
                  old_wages: {table: sales.wages, shard: older, value-format: json}
                  staff: {table: people.staff, shard: older, value-format: json, columns: {hash: {omit: true}}}
                  mine: {table: sales.mine, shard: newer, key-column: id, value-format: json}
                """.formatted(user, older.address(), newer.address());
    }

    GridConfig config(String user, String moreMaps) throws IOException {
        return new GridConfigReader().read(Files.writeString(folder.resolve("other.yaml"), yaml(user) + moreMaps));
    }

    void everywhere(String sql) {
        both.forEach(server -> server.execute(DATABASE, sql));
    }

    List<String> ask(String query) {
        return both.stream().map(server -> server.one(DATABASE, query)).toList();
    }

    /** Runs statements as a role, and returns the first column of the first one's rows. */
    List<String> as(String role, HandMadeServer server, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection =
                        DriverManager.getConnection("jdbc:postgresql://" + server.address() + "/shop", role, password);
                Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }

    /** Runs one of PostgreSQL's programs as the administrator of the older shard. */
    String program(String name, String... arguments) throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                        HandMadeServer.installedPrograms().resolve(name).toString())
                .redirectErrorStream(true);
        command.command().addAll(List.of(arguments));
        command.environment()
                .putAll(Map.of(
                        "PGHOST",
                        "127.0.0.1",
                        "PGPORT",
                        "" + older.port(),
                        "PGUSER",
                        "dba",
                        "PGDATABASE",
                        DATABASE,
                        "PGPASSWORD",
                        password));
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
        return output;
    }

    Result add(String words, String... more) {
        return users("add --password-file " + older.passwordFile() + " " + words, more);
    }

    /** @param more arguments that may contain spaces */
    Result users(String words, String... more) {
        String login = words.startsWith("list") || words.contains("--dry-run")
                ? ""
                : " --postgres-user dba --postgres-password-file " + older.passwordFile();
        String[] arguments = Stream.concat(
                        Stream.of(("users " + words + " --config " + folder + login).split(" ")), Stream.of(more))
                .toArray(String[]::new);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = MemberCommand.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
        assertThat(out + " " + err).doesNotContain(password, "SCRAM-SHA-256$");
        return new Result(status, out.toString(), err.toString());
    }

    @Override
    public void close() {
        try (older) {
            newer.close();
        }
    }
}
