package io.throughline.spring;

import static io.throughline.localpostgres.patience.Patience.await;

import io.throughline.admin.GridUsers;
import io.throughline.admin.users.UserRight;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.LocalShardsConfig;
import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.member.config.HazelcastYaml;
import io.throughline.tls.issuing.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.FileSystemUtils;

/** A shard of real PostgreSQL, and an application that is the grid's one member. */
final class GridOfOne implements AutoCloseable {

    @EnableAutoConfiguration
    static class MemberApplication {}

    private final int port = PortClaims.untilExit(1).get(0);

    private final Path folder = TemporaryFolder.create("throughline-spring-");
    private final LocalShards shards;
    private final ConfigurableApplicationContext member;

    GridOfOne() throws IOException {
        this(false);
    }

    GridOfOne(boolean secure) throws IOException {
        shards = LocalShards.start(
                LocalShardsConfig.in(folder.resolve("postgres")).withShards(1));
        Path throughlineYaml = throughlineYaml();
        Files.writeString(throughlineYaml, """
                members: 1
                database: {password-file: %s}
                migration: {password-file: %s}
                shards: {shard-1: {hosts: ["%s"]}}
                undeclared-maps: refuse
                maps:
                  words: {value-format: text}
                  numbered: {key-format: long, value-format: text}
                  near: {value-format: text}
                  prices: {value-format: json}
                  "codes-*": {value-format: json, entry-ttl: row, whole-map-calls: stored, schema: codes}
                  "trips-*": {key-format: any, value-format: any, schema: trips}
                  plain: {semantics: plain, key-format: any, value-format: any}
                """.formatted(
                        shards.secrets().application(),
                        shards.secrets().owner(),
                        String.join("\", \"", shards.hosts("shard-1"))));
        if (secure) {
            Files.writeString(throughlineYaml, "security: {mode: require}\n", StandardOpenOption.APPEND);
            Authority.create().writeMemberFiles(folder.resolve("tls"));
        }
        List<String> members = List.of("127.0.0.1:" + port);
        Files.writeString(
                folder.resolve("hazelcast.yaml"),
                HazelcastYaml.forMembers(members).replace("port: 5701", "port: " + port));
        Files.writeString(folder.resolve("hazelcast-client.yaml"), HazelcastYaml.forClientsOf(members));
        member = run(MemberApplication.class, "--throughline.mode=member", "--throughline.near-cache=near");
    }

    void addUser(String name, String password, UserRight... rights) {
        Credentials postgres =
                new Credentials("postgres", PasswordFile.read(shards.secrets().postgres()));
        new GridUsers(new GridConfigReader().read(throughlineYaml()), shard -> new Administrator(postgres, null))
                .add(name, new Secret(password), List.of(rights));
    }

    Path throughlineYaml() {
        return folder.resolve("throughline.yaml");
    }

    /** An application that finds this grid. */
    ConfigurableApplicationContext run(Class<?> application, String... arguments) {
        return new SpringApplicationBuilder(application)
                .web(WebApplicationType.NONE)
                .properties("throughline.file=" + throughlineYaml())
                .run(arguments);
    }

    ConfigurableApplicationContext member() {
        return member;
    }

    /** Returns the arguments of a {@link Bank}, which keeps its table in another database of the shard. */
    String[] bankArguments() throws SQLException {
        try (Connection connection = shards.connect(shards.shard("shard-1").primary(), "postgres")) {
            Queries.execute(connection, "CREATE TABLE IF NOT EXISTS account (id bigint PRIMARY KEY, balance bigint)");
        }
        return new String[] {
            "--throughline.cache.maps=codes-*,trips-*,plain,numbered",
            "--bank.url=jdbc:postgresql://" + String.join(",", shards.hosts("shard-1"))
                    + "/postgres?targetServerType=primary",
            "--bank.password=" + PasswordFile.read(shards.secrets().postgres()).value()
        };
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = shards.connect(shards.shard("shard-1").primary())) {
            Queries.execute(connection, sql);
        }
    }

    void whileLocked(String query, Runnable work) {
        try (Connection connection = shards.connect(shards.shard("shard-1").primary())) {
            Queries.execute(connection, "BEGIN; " + query);
            work.run();
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    void awaitNoIntents() {
        await().until(() -> one("SELECT id FROM throughline.eviction_intent WHERE map <> ?", "")
                .equals("no row"));
    }

    /** The row's value as text; "no row" where there is none. */
    String row(String map, String key) throws SQLException {
        return one("SELECT value::text FROM " + map + ".entries WHERE key = ?", key);
    }

    /** Returns the first column of the first row as text; "no row" where there is none. */
    String one(String sql, String parameter) throws SQLException {
        try (Connection connection = shards.connect(shards.shard("shard-1").primary());
                PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, parameter);
            try (ResultSet rows = query.executeQuery()) {
                return rows.next() ? String.valueOf(rows.getString(1)) : "no row";
            }
        }
    }

    @Override
    public void close() throws IOException {
        member.close();
        shards.close();
        FileSystemUtils.deleteRecursively(folder);
    }
}
