package io.throughline.cli.command.up;

import io.throughline.cli.command.status.MemoryOnlyNotice;
import io.throughline.cli.local.StopGrid;
import io.throughline.cli.options.GridOption;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = "down",
        description = {
            "Stops a grid cleanly, and keeps its stored maps.",
            "It names the queues and other structures whose data is lost, because it is in memory only.",
            "It stops the members first, and then the shards. This also works if 'up' was killed and left"
                    + " them running. It does not change a database that you gave to 'up --postgres'."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  ./grid down", "  ./grid down --dir /tmp/other"})
public final class DownCommand implements Callable<Integer> {

    @Mixin
    private GridOption grid = new GridOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        Screen screen = Screen.of(spec.commandLine());
        grid.directory().requireGrid();
        MemoryOnlyNotice.beforeStop("This data is in memory only, and is lost now", grid.directory(), screen);
        screen.print(new StopGrid(grid.directory()).run() ? "Stopped." : "Nothing ran.");
        return ExitCode.DONE.status();
    }
}
