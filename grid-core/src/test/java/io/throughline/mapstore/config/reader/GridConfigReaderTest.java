package io.throughline.mapstore.config.reader;

import static io.throughline.mapstore.config.reader.SettingsFolder.SHORTEST;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.PatchStatus.Kind;
import io.throughline.mapstore.config.AttemptsConfig;
import io.throughline.mapstore.config.ChannelBinding;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.ConsoleConfig;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.DatabaseConfig;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.EntryTtl;
import io.throughline.mapstore.config.FallbackConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.InitialLoad;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.MapPatterns;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.config.NameList;
import io.throughline.mapstore.config.OnDegraded;
import io.throughline.mapstore.config.OutsideWrites;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.config.ReadConfig;
import io.throughline.mapstore.config.ReadFrom;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.Semantics;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.Tls;
import io.throughline.mapstore.config.UndeclaredMaps;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.config.WholeMapCalls;
import io.throughline.mapstore.config.WriteConfig;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GridConfigReaderTest {

    @TempDir
    Path temp;

    SettingsFolder settings;

    @BeforeEach
    void make_the_folder() {
        settings = new SettingsFolder(temp);
    }

    @Test
    void the_shortest_file_gets_the_defaults() {
        GridConfig config = settings.read(SHORTEST);

        assertThat(config)
                .isEqualTo(new GridConfig(
                        temp.resolve("throughline.yaml"),
                        "throughline",
                        271,
                        3,
                        new DatabaseConfig("throughline", new Credentials("throughline", new Secret("rows"))),
                        null,
                        List.of(new ShardConfig("shard-1", List.of(new HostAndPort("127.0.0.1", 15432)))),
                        new ConnectionsConfig(
                                5,
                                Duration.ofSeconds(2),
                                Duration.ofSeconds(5),
                                Duration.ofSeconds(30),
                                Tls.PREFER,
                                null,
                                ChannelBinding.PREFER),
                        new WriteConfig(Duration.ofSeconds(15), 20_000, 256, OnDegraded.REFUSE),
                        new ReadConfig(Duration.ofSeconds(15), 20_000, 256, 2),
                        new AttemptsConfig(Duration.ofMinutes(1), Duration.ofHours(1)),
                        new FallbackConfig(
                                Duration.ofMillis(250), Duration.ofSeconds(15), Duration.ofSeconds(5), 4, 5_000),
                        List.of(GridMapConfig.withDefaults("kv", ValueFormat.TEXT, "kv", 1024 * 1024)),
                        UndeclaredMaps.REFUSE,
                        ConsoleConfig.DEFAULT,
                        Durability.STANDBYS,
                        Set.of(),
                        List.of(),
                        MapPatterns.NONE,
                        null,
                        false,
                        false,
                        NameList.EMPTY));
    }

    @Test
    void every_key_is_taken() {
        GridConfig config = settings.read("""
                grid: orders
                partitions: 31
                members: 5
                undeclared-maps: memory
                database:
                  name: orders
                  user: orders_app
                  password-env: APP_PASSWORD
                migration:
                  user: orders_owner
                  password-file: secrets/throughline_owner.password
                shards:
                  west: {hosts: ["db1.example:5432", "[::1]:5433"]}
                  east: {hosts: ["db2.example:5432"]}
                connections: {pool-size: 7, connect-timeout: 1s, socket-timeout: 1m, start-timeout: 500s, tls: verify-full, root-certificate: secrets/throughline.password}
                write: {timeout: 61s, queue-limit: 10, batch-limit: 9, on-degraded: warn}
                read: {timeout: 60500ms, queue-limit: 8, batch-limit: 7, lanes: 4, from: any}
                attempts: {max-clock-skew: 30s, tombstone-retention: 2h}
                console: {enabled: false, show-values: true}
                fallback: {cache-timeout: 100ms, direct-timeout: 70s, overlay: 10s, connections: 2, queue-limit: 50}
                maps:
                  user-sessions: {value-format: json, schema: user_sessions, max-value-bytes: 4096, initial-load: recent}
                  prices: {value-format: text, read-from: standby, refresh-ahead: .8}
                """, Map.of("APP_PASSWORD", "from the environment"));

        assertThat(config)
                .isEqualTo(new GridConfig(
                        temp.resolve("throughline.yaml"),
                        "orders",
                        31,
                        5,
                        new DatabaseConfig("orders", new Credentials("orders_app", new Secret("from the environment"))),
                        new MigrationConfig(new Credentials("orders_owner", new Secret("tables"))),
                        List.of(
                                new ShardConfig(
                                        "west",
                                        List.of(new HostAndPort("db1.example", 5432), new HostAndPort("::1", 5433))),
                                new ShardConfig("east", List.of(new HostAndPort("db2.example", 5432)))),
                        new ConnectionsConfig(
                                7,
                                Duration.ofSeconds(1),
                                Duration.ofMinutes(1),
                                Duration.ofSeconds(500),
                                Tls.VERIFY_FULL,
                                temp.resolve("secrets/throughline.password"),
                                ChannelBinding.PREFER),
                        new WriteConfig(Duration.ofSeconds(61), 10, 9, OnDegraded.WARN),
                        new ReadConfig(Duration.ofMillis(60_500), 8, 7, 4),
                        new AttemptsConfig(Duration.ofSeconds(30), Duration.ofHours(2)),
                        new FallbackConfig(
                                Duration.ofMillis(100), Duration.ofSeconds(70), Duration.ofSeconds(10), 2, 50),
                        List.of(
                                new GridMapConfig(
                                        "user-sessions",
                                        ValueFormat.JSON,
                                        "user_sessions",
                                        4096,
                                        ReadFrom.ANY,
                                        0,
                                        InitialLoad.RECENT,
                                        KeyFormat.TEXT,
                                        null,
                                        WholeMapCalls.UNSTATED,
                                        EntryTtl.MEMORY,
                                        null,
                                        OutsideWrites.AFTER_TTL,
                                        Duration.ZERO,
                                        Semantics.CACHE),
                                new GridMapConfig(
                                        "prices",
                                        ValueFormat.TEXT,
                                        "prices",
                                        1024 * 1024,
                                        ReadFrom.STANDBY,
                                        0.8,
                                        InitialLoad.NONE,
                                        KeyFormat.TEXT,
                                        null,
                                        WholeMapCalls.UNSTATED,
                                        EntryTtl.MEMORY,
                                        null,
                                        OutsideWrites.AFTER_TTL,
                                        Duration.ZERO,
                                        Semantics.CACHE)),
                        UndeclaredMaps.MEMORY,
                        new ConsoleConfig(false, true),
                        Durability.STANDBYS,
                        Set.of(),
                        List.of(),
                        MapPatterns.NONE,
                        null,
                        false,
                        false,
                        NameList.EMPTY));
    }

    @Test
    void a_password_never_shows() {
        assertThat(settings.read(SHORTEST).toString()).doesNotContain("rows").contains("(secret)");
    }

    @Test
    void a_missing_file_is_named() {
        assertThatThrownBy(() -> new GridConfigReader(Map.of()).read(temp.resolve("other.yaml")))
                .isInstanceOf(GridConfigException.class)
                .hasMessageStartingWith(temp.resolve("other.yaml") + " doesn't exist");
    }

    @Test
    void a_folder_is_no_file() {
        assertThatThrownBy(() -> new GridConfigReader(Map.of()).read(temp))
                .isInstanceOf(GridConfigException.class)
                .hasMessageStartingWith(temp + " isn't a file");
    }

    @Test
    void a_file_in_an_old_code_page_is_refused_with_its_line_and_the_way_out() throws IOException {
        Path file = Files.write(temp.resolve("latin1.yaml"), new byte[] {'#', '\r', '\n', 'g', (byte) 0xfc, 'n', ':'});

        assertThatThrownBy(() -> new GridConfigReader(Map.of()).read(file))
                .isInstanceOf(GridConfigException.class)
                .hasMessage(file
                        + " can't be used: line 2: isn't UTF-8 text; save the file as UTF-8, or convert it, by iconv"
                        + " -f WINDOWS-1252 -t UTF-8 for example");
    }

    @Test
    void utf_16_without_a_mark_is_refused_with_the_way_out() throws IOException {
        Path file = Files.writeString(temp.resolve("wide.yaml"), SHORTEST, UTF_16LE);

        assertThatThrownBy(() -> new GridConfigReader(Map.of()).read(file))
                .isInstanceOf(GridConfigException.class)
                .hasMessageEndingWith("without a byte order mark does; save the file as UTF-8");
    }

    @Test
    void a_file_is_read_as_any_editor_saves_it() throws IOException {
        GridConfig expected = settings.read(SHORTEST);
        Path file = temp.resolve("throughline.yaml");
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            for (String end : List.of("\n", "\r\n", "\r")) {
                Files.write(file, ("\uFEFF" + SHORTEST.replace("\n", end)).getBytes(charset));
                assertThat(new GridConfigReader(Map.of()).read(file))
                        .as(charset + " " + end.length())
                        .isEqualTo(expected);
            }
        }
    }

    @Test
    void true_may_be_in_capitals() {
        assertThat(settings.read(SHORTEST + "resharding: TRUE\n").resharding()).isTrue();
    }

    @Test
    void a_retired_key_is_ignored() {
        assertThat(settings.read(SHORTEST + "strict-lease: true\n")).isEqualTo(settings.read(SHORTEST));
        assertThat(settings.read(SHORTEST
                        + "speed-ups: {stacked-stores: false, stacked-put-all: false, shared-commits: false}\n"))
                .isEqualTo(settings.read(SHORTEST));
    }

    @Test
    void a_space_that_is_none_is_named() {
        settings.refuses(
                SHORTEST + "\u00A0\u00A0grid: a\n",
                "line 9, <U+00A0><U+00A0>grid: unknown key; did you mean grid? known here: grid, partitions, members,"
                        + " resharding, durability, database, migration, shards, connections, write, read, attempts, fallback, undeclared-maps,"
                        + " whole-map-calls, entry-ttl, semantics, management-center-writes, maps, excluded-maps, memory-only-structures, console, speed-ups, allowed-packages, security");
    }

    @Test
    void an_unknown_speed_up_is_refused_and_the_nearest_is_suggested() {
        settings.refuses(
                SHORTEST + "speed-ups: {early-store: false}\n",
                "line 9, speed-ups.early-store: unknown key; did you mean early-stores? known here: "
                        + Patch.of(Kind.SPEED_UP).stream().map(Patch::key).collect(Collectors.joining(", ")));
    }

    @Test
    void all_mistakes_are_named_in_one_go_in_the_files_order() {
        settings.refuses(
                """
                grid: "my grid"
                partitions: 0
                shards:
                  shard-1: {hosts: ["127.0.0.1"]}
                database: {password: hunter2}
                maps:
                  kv: {value-format: xml}
                  "**": {value-format: text}
                  hot: {value-format: text, refresh-ahead: 80}
                """,
                "line 1, grid: is \"my grid\"; expected: 1 to 63 letters, digits, dots, dashes and underscores",
                "line 2, partitions: 0 is outside 1 to 32767: a row keeps its partition as a smallint; the default is 271",
                "line 4, shards.shard-1.hosts[0]: \"127.0.0.1\" has no port; write \"127.0.0.1:5432\"",
                "line 5, database.password-file: is missing; give password-file, or password-env with a variable's name",
                "line 5, database.password: unknown key; did you mean password-env? known here: name, user,"
                        + " password-file, password-env",
                "line 7, maps.kv.value-format: is \"xml\"; expected: text, json, binary, any",
                "line 8, maps.**: this name is \"**\"; expected: a Hazelcast map's name, or a pattern with one * and no @ that"
                        + " does not start with __; __jet, __sql, __mc and __ts begin Hazelcast's own names",
                "line 9, maps.hot.refresh-ahead: is 80 where a number from 0.5 to 0.95 is expected: the share of its time to"
                        + " live after which an entry that is read is loaded anew; leave it out to have none");
    }

    @Test
    void an_unknown_key_is_refused_with_the_one_that_was_probably_meant() {
        settings.refuses(
                SHORTEST + "connections: {poolSize: 4}\nfoo: 1\n",
                "line 9, connections.poolSize: unknown key; did you mean pool-size? known here: tls,"
                        + " root-certificate, pool-size, connect-timeout, socket-timeout, start-timeout, channel-binding",
                "line 10, foo: unknown key; known here: grid, partitions, members, resharding, durability, database,"
                        + " migration, shards, connections, write, read, attempts, fallback, undeclared-maps, whole-map-calls, entry-ttl, semantics, management-center-writes, maps, excluded-maps, memory-only-structures, console, speed-ups, allowed-packages, security");
    }

    @Test
    void the_sections_that_must_be_there_are_named() {
        settings.refuses(
                "grid: throughline\n",
                "line 1, database.password-file: is missing; give password-file, or password-env with a variable's name",
                "line 1, shards: names no shard; at least one is needed",
                "line 1, maps: names no map; at least one is needed");
    }

    @Test
    void a_section_without_keys_is_refused_rather_than_guessed_at() {
        settings.refuses(
                SHORTEST + "write:\n",
                "line 9, write: holds nothing where keys are expected, indented below it; to take the defaults leave it"
                        + " out");
    }

    @Test
    void numbers_outside_their_bounds_are_refused_with_the_reason() {
        settings.refuses(
                SHORTEST
                        + "connections: {pool-size: 101}\nread: {lanes: 0, queue-limit: 2.5}\nwrite: {batch-limit: 010}\n",
                "line 9, connections.pool-size: 101 is outside 4 to 100: every member opens this many connections to"
                        + " every shard; the default is 5",
                "line 10, read.queue-limit: is 2.5 where a whole number from 1 to 1000000 is expected; the default is"
                        + " 20000",
                "line 10, read.lanes: 0 is outside 1 to 16: each lane keeps a connection busy; the default is 2",
                "line 11, write.batch-limit: is 010 where a whole number from 1 to 10000 is expected; the default is 256");
    }

    @Test
    void times_need_a_unit_and_have_bounds() {
        settings.refuses(
                SHORTEST
                        + "write: {timeout: 15}\nread: {timeout: 2h}\nconnections: {connect-timeout: 1500ms, start-timeout: soon}\n",
                "line 9, write.timeout: is 15 where a time with its unit is expected, such as 15s or 250ms; units are"
                        + " ms, s, m, h and d",
                "line 10, read.timeout: \"2h\" is outside 1s to 600s: what is in flight when a primary is replaced is"
                        + " sent again for this long; the default is 15s",
                "line 11, connections.connect-timeout: is \"1500ms\" where whole seconds are expected, such as 2s: the"
                        + " PostgreSQL driver counts in them",
                "line 11, connections.start-timeout: is \"soon\" where a time with its unit is expected, such as 30s or"
                        + " 250ms; units are ms, s, m, h and d");
    }

    @Test
    void limits_that_contradict_each_other_are_refused() {
        settings.refuses(
                SHORTEST
                        + "connections: {pool-size: 4, socket-timeout: 20s}\nwrite: {timeout: 15s}\nread: {timeout: 21s, queue-limit: 10}\n",
                "line 9, connections.pool-size: 4 is below 5: each of the 2 readers (read.lanes) needs one connection,"
                        + " and so do writes, fencing and health checks",
                "line 10, write.timeout: 15s isn't longer than connections.socket-timeout (20s): after a silent"
                        + " connection was given up there would be no time to send again",
                "line 11, read.batch-limit: 256 is above queue-limit (10): such a batch can never fill");
    }

    @Test
    void text_that_yaml_takes_for_something_else_wants_quotes() {
        settings.refuses(
                SHORTEST.replace("database:", "database:\n  name: 2024\n  user: true"),
                "line 2, database.name: is 2024 where text is expected; write \"2024\" in quotes",
                "line 3, database.user: is true where text is expected; write \"true\" in quotes");
    }

    @Test
    void where_there_is_a_choice_it_is_named_whatever_yaml_takes_a_word_for() {
        settings.refuses(
                SHORTEST + "connections: {tls: off}\nread: {from: 1}\n",
                "line 9, connections.tls: is off; expected: disable, prefer, require, verify-ca, verify-full",
                "line 10, read.from: is 1; expected: primary, standby, any");
    }

    /** There are no defaults to take: without its name the map would be none. */
    @Test
    void nobody_is_told_to_leave_out_a_map_that_lacks_its_keys() {
        settings.refuses(
                """
                database: {password-file: secrets/throughline.password}
                shards: {shard-1: {hosts: ["db1:5432"]}}
                maps:
                  kv:
                """,
                "line 4, maps.kv: holds nothing where keys are expected, indented below it",
                "line 4, maps.kv.value-format: is missing; expected: text, json, binary, any");
    }

    @Test
    void words_that_only_some_versions_of_yaml_take_for_true_are_refused() {
        settings.refuses(
                SHORTEST + "resharding: yes\n",
                "line 9, resharding: is yes where true or false is expected; the default is false");
    }

    @Test
    void the_role_that_serves_clients_may_not_migrate() {
        settings.refuses(
                SHORTEST + "migration: {user: throughline, password-file: secrets/throughline.password}\n",
                "line 9, migration.user: is throughline, as is database.user; the role that serves clients must not be"
                        + " able to change tables");
    }

    @Test
    void a_node_belongs_to_one_shard() {
        settings.refuses(
                """
                database: {password-file: secrets/throughline.password}
                shards:
                  shard-1: {hosts: ["db1:5432", "DB1:5432"]}
                  shard-2: {hosts: ["db2:5432", "db1:5432"]}
                maps: {kv: {value-format: text}}
                """,
                "line 3, shards.shard-1.hosts[1]: DB1:5432 is listed twice",
                "line 4, shards.shard-2.hosts[1]: db1:5432 is listed for shard-1 too; a node belongs to one shard");
    }

    @Test
    void a_shard_needs_hosts_and_a_name_that_metrics_can_carry() {
        settings.refuses(
                """
                database: {password-file: secrets/throughline.password}
                shards:
                  Shard_1: {hosts: ["db1:5432"]}
                  shard-2: {hosts: []}
                  shard-3: {}
                  shard-4: {hosts: "db4:5432"}
                maps: {kv: {value-format: text}}
                """,
                "line 3, shards.Shard_1: this name is \"Shard_1\"; expected: 1 to 63 lower-case letters, digits and"
                        + " dashes, as it names metrics and log lines",
                "line 4, shards.shard-2.hosts: is empty; list the primary and its standbys, such as [\"db1:5432\","
                        + " \"db2:5432\", \"db3:5432\"]",
                "line 5, shards.shard-3.hosts: is missing; list the primary and its standbys, such as [\"db1:5432\","
                        + " \"db2:5432\", \"db3:5432\"]",
                "line 6, shards.shard-4.hosts: is \"db4:5432\"; list the primary and its standbys, such as"
                        + " [\"db1:5432\", \"db2:5432\", \"db3:5432\"]");
    }

    @Test
    void every_shard_needs_a_partition() {
        settings.refuses(
                """
                partitions: 1
                database: {password-file: secrets/throughline.password}
                shards: {shard-1: {hosts: ["db1:5432"]}, shard-2: {hosts: ["db2:5432"]}}
                maps: {kv: {value-format: text}}
                """, "line 1, partitions: 1 can't be shared among 2 shards; each needs one partition at least");
    }

    @Test
    void schemas_are_plain_names_that_nobody_else_uses() {
        settings.refuses(
                """
                database: {password-file: secrets/throughline.password}
                shards: {shard-1: {hosts: ["db1:5432"]}}
                maps:
                  public: {value-format: text}
                  user-sessions: {value-format: text}
                  a: {value-format: text, schema: throughline}
                  b: {value-format: text, schema: pg_b}
                  c: {value-format: text, schema: shared}
                  d: {value-format: text, schema: shared}
                  e: {value-format: text, schema: %s}
                """.formatted("e".repeat(64)),
                "line 4, maps.public.schema: is missing, and the map's name can't stand in for it; expected: 1 to 63"
                        + " lower-case letters, digits and underscores, not starting with a digit or pg_, and not"
                        + " throughline, public or information_schema; for example schema: map_public",
                "line 6, maps.a.schema: is \"throughline\"; expected: 1 to 63 lower-case letters, digits and"
                        + " underscores, not starting with a digit or pg_, and not throughline, public or"
                        + " information_schema",
                "line 7, maps.b.schema: is \"pg_b\"; expected: 1 to 63 lower-case letters, digits and underscores, not"
                        + " starting with a digit or pg_, and not throughline, public or information_schema",
                "line 9, maps.d.schema: is shared, which is the schema of map c already; each map needs a schema of its"
                        + " own",
                "line 10, maps.e.schema: is \"" + "e".repeat(64)
                        + "\"; expected: 1 to 63 lower-case letters, digits and"
                        + " underscores, not starting with a digit or pg_, and not throughline, public or"
                        + " information_schema");
    }

    @Test
    void of_maps_that_differ_by_case_one_is_told_a_schema_that_is_free() {
        settings.refuses(
                """
                database: {password-file: secrets/throughline.password}
                shards: {shard-1: {hosts: ["db1:5432"]}}
                maps:
                  KV: {value-format: text}
                  kv: {value-format: text}
                """,
                "line 4, maps.KV.schema: is missing, and the map's name can't stand in for it; expected: 1 to 63"
                        + " lower-case letters, digits and underscores, not starting with a digit or pg_, and not"
                        + " throughline, public or information_schema; for example schema: map_kv");
    }

    @Test
    void of_a_map_that_it_lacks_it_says_what_would_declare_it() {
        GridConfig config = settings.read(SHORTEST);

        assertThat(config.missing("order-lines"))
                .isEqualTo(
                        "throughline.yaml has no map 'order-lines'; known there: kv. To have it written through, add it"
                                + " below 'maps:' on every member, with the value-format that it needs, and restart them:"
                                + " \"order-lines\": {value-format: text}");
        assertThat(config.missing("Kv")).contains("did you mean kv?").endsWith("{value-format: text, schema: map_kv}");
        assertThat(config.missing("orders")).endsWith("\"orders\": {value-format: text}");
        assertThat(config.missing("shop-*"))
                .endsWith("Its name can't be there: it is \"shop-*\"; expected: one Hazelcast"
                        + " map's name, without wildcards; __jet, __sql, __mc and __ts begin Hazelcast's own names");
    }

    @Test
    void a_map_whose_default_schema_is_taken_is_told_so() {
        settings.refuses(
                """
                database: {password-file: secrets/throughline.password}
                shards: {shard-1: {hosts: ["db1:5432"]}}
                maps:
                  first: {value-format: text, schema: kv}
                  kv: {value-format: text, max-value-bytes: 0}
                """,
                "line 5, maps.kv.schema: is kv, which is the schema of map first already; each map needs a schema of its"
                        + " own",
                "line 5, maps.kv.max-value-bytes: 0 is outside 1 to 67108864: a value is in memory on three members and"
                        + " travels in one statement with others; the default is 1048576");
    }

    @Test
    void a_map_needs_a_value_format() {
        settings.refuses(
                SHORTEST.replace("value-format: text", "schema: kv"),
                "line 8, maps.kv.value-format: is missing; expected: text, json, binary, any");
    }

    @Test
    void default_schemas_are_those_of_the_vectors() throws IOException {
        for (JsonNode vector : new ObjectMapper()
                .readTree(Path.of("../clients/vectors/schemas.json").toFile())) {
            StringBuilder yaml = new StringBuilder(SHORTEST.replaceFirst("(?s)maps:.*", "maps:\n"));
            vector.get("maps").forEach(name -> yaml.append("  " + name + ": {value-format: text}\n"));
            if (vector.get("schemas").isNull()) {
                assertThatThrownBy(() -> settings.read(yaml.toString()), "%s", vector)
                        .hasMessageContaining(".schema: is ");
            } else {
                assertThat(settings.read(yaml.toString()).tables())
                        .extracting(GridMapConfig::schema)
                        .containsExactlyInAnyOrderElementsOf(vector.get("schemas")
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList());
            }
        }
    }

    @Test
    void keep_for_takes_days_and_implies_seen_at_once() {
        assertThat(settings.read(SHORTEST + "    keep-for: 1d\n").maps())
                .isEqualTo(settings.read(SHORTEST + "    keep-for: 24h\n    outside-writes: seen-at-once\n")
                        .maps());
        assertThatThrownBy(() -> settings.read(SHORTEST + "    keep-for: 31d\n"))
                .hasMessageContaining("outside 1s to 30d");
    }

    @Test
    void tls_settings_that_would_protect_nothing_are_refused() {
        assertThatThrownBy(() -> settings.read(
                        SHORTEST + "connections: {tls: disable, root-certificate: system, channel-binding: require}"))
                .hasMessageContainingAll("is system, which needs tls: verify-full", "is require, which needs TLS");
    }
}
