package io.throughline.mapstore.config.reader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.throughline.mapstore.GridConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** throughline.schema.json, which editors go by, and the reader say the same; so does the file that is shipped. */
class SettingsSchemaTest {

    private static final Path SHIPPED = Path.of("../config/throughline.yaml");
    private static final Path SCHEMA = Path.of("../config/throughline.schema.json");

    @TempDir
    Path temp;

    /** A key that is declared and never read would be accepted and ignored. */
    @Test
    void every_declared_key_is_read() {
        for (String path : GeneratedFiles.byPath().keySet()) {
            String name = path.replace('*', 'x');
            String yaml = "{" + name.replace(".", ": {") + ": [[]]" + "}".repeat(name.split("\\.").length);
            String withTable = name.startsWith("maps.x.columns") ? yaml.replaceFirst("x: \\{", "x: {table: t, ") : yaml;

            assertThatThrownBy(() -> new SettingsFolder(temp).read(withTable))
                    .hasMessageFindingMatch(Pattern.quote(name) + "(\\[0])?: (is a list|holds a list|applies only)");
        }
    }

    @Test
    void the_shipped_file_is_valid() throws IOException {
        assertThat(schemaErrors(Files.readString(SHIPPED))).isEmpty();
        assertThat(readerAccepts(Files.readString(SHIPPED))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"config", "docker", "docker/secure", "deploy/kubernetes", "deploy/kubernetes-open"})
    void no_shipped_file_lets_management_center_write(String folder) {
        assertThat(Path.of("..", folder, "throughline.yaml"))
                .content()
                .containsPattern("(?m)^management-center-writes: false\\b");
    }

    @Test
    void what_the_shipped_file_shows_in_comments_is_the_default() throws IOException {
        String shipped = Files.readString(SHIPPED);
        String spelledOut = Pattern.compile("(?m)^( *)# (?!yaml-language)( *[a-z-]+:)")
                .matcher(shipped)
                .replaceAll("$1$2");

        assertThat(spelledOut).contains("\npartitions: 271").contains("\n    schema: kv");
        assertThat(schemaErrors(spelledOut)).isEmpty();
        assertThat(new SettingsFolder(temp).read(spelledOut)).isEqualTo(new SettingsFolder(temp).read(shipped));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "grid: a",
                "partitions: 1",
                "partitions: 32767",
                "members: 1",
                "members: 100",
                "resharding: true",
                "security: {mode: off}",
                "security: {mode: prefer, tls: {key: a.key}, plain-clients: [10.0.0.0/8], structures: {'a-*': {read: [b]}}}",
                "durability: provider",
                "durability: single",
                "undeclared-maps: refuse",
                "undeclared-maps: memory",
                "undeclared-maps: store\nexcluded-maps: [a, 'b-*']",
                "  'a-*': {value-format: text}",
                "allowed-packages: [com.example.orders, shop]",
                "console: {enabled: false, show-values: true}",
                "write: {on-degraded: warn}",
                "connections: {pool-size: 100}",
                "connections: {pool-size: 4}\nread: {lanes: 1}",
                "connections: {pool-size: 19}\nread: {lanes: 16}",
                "connections: {connect-timeout: 60s, socket-timeout: 1s, start-timeout: 1h}",
                "write: {timeout: 10m, queue-limit: 1000000, batch-limit: 10000}",
                "write: {timeout: 5001ms, queue-limit: 1, batch-limit: 1}",
                "read: {timeout: 10m, queue-limit: 1000000, batch-limit: 10000}",
                "read: {from: standby}",
                "migration: {user: a, password-file: secrets/throughline.password}",
                "  a: {value-format: text, refresh-ahead: 0.8}",
                "  a: {value-format: text, initial-load: recent}",
            })
    void both_accept(String settings) {
        String yaml = SettingsFolder.SHORTEST + settings + "\n";

        assertThat(schemaErrors(yaml)).isEmpty();
        assertThat(readerAccepts(yaml)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "grid: ''",
                "grid: 5",
                "grid: a b",
                "partitions: 0",
                "partitions: 32768",
                "partitions: '271'",
                "partitions: 2.5",
                "members: 0",
                "members: 101",
                "resharding: 'true'",
                "durability: none",
                "security:",
                "security: {mode: no}",
                "security: {tls: {member-name: '*.example.com'}}",
                "undeclared-maps: ignore",
                "excluded-maps: []",
                "excluded-maps: ['**']",
                "allowed-packages: []",
                "allowed-packages: com.example",
                "allowed-packages: [com.example.*]",
                "console: {show-values: 'yes'}",
                "console: {port: 9701}",
                "write: {on-degraded: ignore}",
                "connections:",
                "connections: {pool-size: 3}",
                "connections: {pool-size: 101}",
                "connections: {connect-timeout: 2500ms}",
                "connections: {socket-timeout: 5}",
                "write: {timeout: soon}",
                "write: {queue-limit: 0}",
                "write: {queue-limit: 1000001}",
                "write: {batch-limit: 10001}",
                "read: {lanes: 17}",
                "read: {lanes: 0}",
                "read: {from: replica}",
                "read: [1]",
                "migration: {}",
                "migration: {user: a}",
                "migration: {password-file: secrets/throughline.password, password-env: A}",
                "migration: {password-env: a-b}",
            })
    void both_refuse(String settings) {
        String yaml = SettingsFolder.SHORTEST + settings + "\n";

        assertThat(schemaErrors(yaml)).isNotEmpty();
        assertThat(readerAccepts(yaml)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: {value-format: xml}",
                "a: {}",
                "a: {value-format: text, schema: A}",
                "a: {value-format: text, schema: pg_a}",
                "a: {value-format: text, schema: public}",
                "a: {value-format: text, max-value-bytes: 0}",
                "a: {value-format: text, max-value-bytes: 67108865}",
                "a: {value-format: text, refresh-ahead: 0}",
                "a: {value-format: text, refresh-ahead: 0.96}",
                "a: {value-format: text, refresh-ahead: '0.8'}",
                "a: {value-format: text, initial-load: eager}",
                "'a**': {value-format: text, schema: a}",
                "'a@*': {value-format: text, schema: a}",
                "__sql.a: {value-format: text, schema: a}",
                "'__a*': {value-format: text, schema: a}",
            })
    void both_refuse_the_map(String map) {
        String yaml = SettingsFolder.SHORTEST + "  " + map + "\n";

        assertThat(schemaErrors(yaml)).isNotEmpty();
        assertThat(readerAccepts(yaml)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"db1", "[db1]:5432", "a b:5432", "db1:5432/a", "-a:5432", "127.0.0.1:15432"})
    void both_refuse_a_second_host_like(String host) {
        String yaml =
                SettingsFolder.SHORTEST.replace("[\"127.0.0.1:15432\"]", "[\"127.0.0.1:15432\", \"" + host + "\"]");

        assertThat(schemaErrors(yaml)).isNotEmpty();
        assertThat(readerAccepts(yaml)).isFalse();
    }

    private boolean readerAccepts(String yaml) {
        try {
            new SettingsFolder(temp).read(yaml);
            return true;
        } catch (GridConfigException e) {
            return false;
        }
    }

    private static List<Error> schemaErrors(String yaml) {
        try {
            Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                    .getSchema(Files.readString(SCHEMA), InputFormat.JSON);
            return schema.validate(yaml, InputFormat.YAML);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
