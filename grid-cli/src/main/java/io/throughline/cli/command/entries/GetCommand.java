package io.throughline.cli.command.entries;

import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.RowLookup;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.json.Json;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Trait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "get",
        description = {
            "Prints the value of a key.",
            "The exit code is 1 if the key does not exist. A binary value is printed as Base64, unless"
                    + " you write it to a file with --out.",
            "If the entry expires, the time is printed on standard error. Like every read, this command renews a max-idle"
                    + " time, which 'where' does not.",
            KeyHint.HELP,
            "In a map with value-format: any, numbers are printed in the same way. A Compact object is printed as JSON. Of any other"
                    + " object, the command prints the kind and the size, because it never runs a deserializer."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid get kv a",
            "  ./grid get blobs logo --out logo.png",
            "  ./grid get documents d1 --json",
            "  ./grid get customers long:17"
        })
public final class GetCommand implements Callable<Integer> {

    @Mixin
    private GridAccessOptions grid = new GridAccessOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(index = "0", paramLabel = "MAP", description = "The name of the map, such as kv, documents or blobs.")
    private String map = "";

    @Parameters(index = "1", paramLabel = "KEY", description = "The key to read.")
    private String key = "";

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description =
                    "Write the value to a file, byte for byte. An object is written as Hazelcast has serialized it.")
    private @Nullable Path out;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        RunningGrid running = grid.running();
        Screen screen = Screen.of(spec.commandLine());
        Table table = running.table(map);
        ShownValue value = OneOperation.get(
                        running, map, key, (bytes, members) -> ShownValue.of(bytes, table.valueType(), members))
                .orElse(null);
        if (value != null && out != null) {
            write(out, value.fileContent());
        }
        ShownEnd end = value != null && table.has(Trait.ROW_ENDS) ? end(running, table, screen) : ShownEnd.NONE;
        if (json.wanted()) {
            json.print(Json.object()
                    .put("map", map)
                    .put("key", key)
                    .put("present", value != null)
                    .put("value", value == null ? null : value.printed())
                    .put("expiresAt", end.expiresAt())
                    .put("maxIdleMillis", end.maxIdleMillis())
                    .put("description", value == null || value.text().equals(value.printed()) ? null : value.text()));
        } else if (value == null) {
            screen.sayRaw("grid: " + map + " has no key '" + key + "'");
            KeyHint.say(screen, table, key);
        } else if (out == null) {
            screen.printRaw(value.text());
            if (!value.remark().isEmpty()) {
                screen.sayRaw(value.remark());
            }
        }
        if (!end.text().isEmpty() && !json.wanted()) {
            screen.sayRaw(end.text());
        }
        return (value == null ? ExitCode.NO : ExitCode.DONE).status();
    }

    /** Asks the shard, because a member's entry tells only when it leaves memory. */
    private ShownEnd end(RunningGrid running, Table table, Screen screen) {
        try {
            return new RowLookup(running.config(), table)
                    .onPrimary(running.key(map, key))
                    .map(ShownEnd::of)
                    .orElse(ShownEnd.NONE);
        } catch (CommandFailed e) {
            screen.sayRaw("warning: the entry's expiry time can't be read from its shard: " + e.getMessage());
            return ShownEnd.UNKNOWN;
        }
    }

    private static void write(Path file, byte[] value) {
        try {
            Files.write(file, value);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, file + " can't be written: " + e, e);
        }
    }
}
