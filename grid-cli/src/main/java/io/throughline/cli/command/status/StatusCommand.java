package io.throughline.cli.command.status;

import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = "status",
        description = {
            "Says whether writes are safe, and shows every member and PostgreSQL server.",
            "Each line has an address, a state or role, and a process id. The exit code is 0 if the grid"
                    + " is ready, 1 if it is not, and 3 if it is stopped or no member can be reached."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid status",
            "  ./grid status --config /etc/throughline",
            "  ./grid status --json | jq -r '.shards[].primary'",
            "  until ./grid status > /dev/null; do sleep 1; done"
        })
public final class StatusCommand implements Callable<Integer> {

    @Mixin
    private GridAccessOptions grid = new GridAccessOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        GridReport report = GridSurvey.of(grid.folder().source(), grid.caller());
        if (json.wanted()) {
            json.print(StatusJson.of(report));
        } else {
            new StatusText(report).print(Screen.of(spec.commandLine()));
        }
        if (report.stopped() || report.unreachable()) {
            return ExitCode.NOT_RUNNING.status();
        }
        return (report.ready() ? ExitCode.DONE : ExitCode.NO).status();
    }
}
