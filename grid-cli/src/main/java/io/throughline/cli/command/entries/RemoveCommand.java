package io.throughline.cli.command.entries;

import com.hazelcast.map.IMap;
import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.json.Json;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "remove",
        description = {"Deletes a key, and succeeds even if the key does not exist.", KeyHint.HELP},
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  ./grid remove kv a", "  ./grid remove customers long:17"})
public final class RemoveCommand implements Callable<Integer> {

    @Mixin
    private GridAccessOptions grid = new GridAccessOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(index = "0", paramLabel = "MAP", description = "The name of the map, such as kv, documents or blobs.")
    private String map = "";

    @Parameters(index = "1", paramLabel = "KEY", description = "The key to delete.")
    private String key = "";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        RunningGrid running = grid.running();
        OneOperation.write(running, map, "remove", key, IMap::delete);
        KeyHint.say(Screen.of(spec.commandLine()), running.table(map), key);
        if (json.wanted()) {
            json.print(Json.object().put("map", map).put("key", key).put("outcome", "removed"));
        } else {
            Screen.of(spec.commandLine()).print("removed");
        }
        return ExitCode.DONE.status();
    }
}
