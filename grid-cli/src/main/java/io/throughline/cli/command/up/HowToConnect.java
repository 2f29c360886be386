package io.throughline.cli.command.up;

import io.throughline.cli.folder.GridState;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.CompositeKey;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.row.KeyType;
import io.throughline.member.init.LoginSnippets;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What {@code up} ends with: where to look, and a first call from the shell, from Java, from Python.
 *
 * @param userTable a map on a user's table, which the examples only read; if it is null, they put an entry into kv
 * @param login null for a grid without security
 */
record HowToConnect(
        GridState state,
        String cluster,
        @Nullable GridMapConfig userTable,
        @Nullable LoginSnippets login) {

    private static final String NEXT_LINE = "\n         ";
    private static final String NEXT_ARGUMENT = NEXT_LINE + " ".repeat(35);
    private static final String SOME_UUID = "00000000-0000-0000-0000-000000000001";
    private static final OffsetDateTime SOME_TIME = OffsetDateTime.parse("2026-01-31T13:30:00Z");

    /** The parts of the examples that depend on the map. */
    private record Example(String shell, String java, String imports, String options, String python) {}

    /** One key as each language writes it. */
    private record Key(String shell, String java, String python) {}

    void print(Screen screen) {
        lines().forEach(line -> screen.print(line));
        if (login != null) {
            login.advice().forEach(screen::printRaw);
        }
    }

    List<String> lines() {
        String quoted = state.memberAddresses().stream()
                .map(address -> "\"" + address + "\"")
                .collect(Collectors.joining(", "));
        Example example = userTable == null ? putIntoKv() : getFrom(userTable);
        String health = state.members().get(0).health();
        String javaLogin = login == null ? "" : String.join(NEXT_LINE, login.javaLogin()) + NEXT_LINE;
        String pythonLogin = login == null ? "" : NEXT_ARGUMENT + String.join(NEXT_ARGUMENT, login.pythonArguments());
        return List.of(
                "",
                "@|bold Browser|@  " + (login == null ? health : health.replaceFirst("^http:", "https:"))
                        + "/console/ shows the whole grid",
                "",
                "@|bold Shell|@    " + example.shell(),
                "",
                "@|bold Java|@     ClientConfig config = new ClientConfig().setClusterName(\"" + cluster + "\");",
                "         config.getNetworkConfig().addAddress(" + quoted + ");",
                "         " + javaLogin + example.java(),
                "",
                "@|bold Python|@   import hazelcast" + example.imports(),
                "         client = hazelcast.HazelcastClient(cluster_name=\"" + cluster + "\"," + example.options()
                        + pythonLogin,
                "                                            cluster_members=[" + quoted + "])",
                "         " + example.python(),
                "",
                "Start Java applications with -Djava.util.concurrent.ForkJoinPool.common.parallelism=4: on few cores each",
                "callback gets a thread of its own without it. './grid status' shows every address.");
    }

    private static Example putIntoKv() {
        return new Example(
                "./grid put kv a hello && ./grid get kv a",
                "IMap<String, String> kv = HazelcastClient.newHazelcastClient(config).getMap(\"kv\");" + NEXT_LINE
                        + "kv.put(\"a\", \"hello\");",
                "",
                "",
                "client.get_map(\"kv\").blocking().put(\"a\", \"hello\")");
    }

    private static Key someKey(GridMapConfig map) {
        TableShape shape = Objects.requireNonNull(map.userTable()).knownShape();
        if (shape.hasCompositeKey()) {
            String key = CompositeKey.of(
                    shape.keyColumns().stream().map(HowToConnect::somePart).toArray());
            return new Key("'" + key + "'", '"' + key.replace("\"", "\\\"") + '"', "'" + key + "'");
        }
        if (shape.hasSpeltKey()) {
            String key = KeyType.of(map).parse(somePart(shape.key()).toString()).toString();
            return new Key(key, '"' + key + '"', '"' + key + '"');
        }
        return switch (map.keyFormat()) {
            case LONG -> new Key("1", "1L", "1");
            case INTEGER -> new Key("1", "1", "1");
            case UUID ->
                new Key(SOME_UUID, "UUID.fromString(\"" + SOME_UUID + "\")", "uuid.UUID(\"" + SOME_UUID + "\")");
            case TEXT, ANY -> new Key("a", "\"a\"", "\"a\"");
        };
    }

    private static Object somePart(TableShape.Column column) {
        return switch (column.kind()) {
            case TEXT, OTHER -> "a";
            case BOOLEAN -> true;
            case UUID -> SOME_UUID;
            case DATE -> SOME_TIME.toLocalDate();
            case TIMESTAMP -> SOME_TIME.toLocalDateTime();
            case TIMESTAMPTZ -> SOME_TIME;
            default -> 1;
        };
    }

    private static Example getFrom(GridMapConfig map) {
        Key key = someKey(map);
        String word =
                map.name().matches("[\\w.-]+") ? map.name() : "'" + map.name().replace("'", "'\\''") + "'";
        String name = map.name().replace("\\", "\\\\").replace("\"", "\\\"");
        boolean isJson = Objects.requireNonNull(map.userTable()).recordType() == null;
        boolean bigint = map.keyFormat() == KeyFormat.LONG;
        return new Example(
                "./grid get " + word + " " + key.shell() + "    # or another key of your table",
                "Object row = HazelcastClient.newHazelcastClient(config).getMap(\"" + name + "\").get(" + key.java()
                        + ");",
                bigint
                        ? NEXT_LINE + "from hazelcast.config import IntType"
                        : map.keyFormat() == KeyFormat.UUID ? ", uuid" : "",
                bigint ? " default_int_type=IntType.LONG,  # for bigint keys" : "",
                "print(client.get_map(\"" + name + "\").blocking().get(" + key.python() + "))"
                        + (isJson ? "" : "  # needs a Compact serializer: docs/guides/your-tables.md"));
    }
}
