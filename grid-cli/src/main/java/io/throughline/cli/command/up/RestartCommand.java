package io.throughline.cli.command.up;

import io.throughline.cli.command.status.MemoryOnlyNotice;
import io.throughline.cli.local.RestartOutcome;
import io.throughline.cli.local.RestartRequest;
import io.throughline.cli.local.StopRequest;
import io.throughline.cli.options.GridOption;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "restart",
        description = {
            "Applies a changed configuration to a running grid, which keeps serving.",
            "It checks the files and the rights, creates the tables of new maps, and restarts the members one by one. A spare member"
                    + " joins a grid of one or two members for that time. PostgreSQL is not restarted."
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Every member was restarted, and the grid is ready.",
            "1:A check failed, and no member was stopped.",
            "3:The grid is not running.",
            "6:A member did not come back or get ready, or another command than up holds the grid's folder.",
            "8:The grid is starting, stopping or already restarting.",
            "130:Ctrl-C ended the restart between two members."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid restart                    apply your edits of the files in .grid/config",
            "  ./grid restart --dir /tmp/other",
            "  ./grid restart --json | jq -r '.problems[]'"
        })
public final class RestartCommand implements Callable<Integer> {

    @Mixin
    private GridOption grid = new GridOption();

    @Mixin
    private JsonOption json = new JsonOption();

    @Option(
            names = "--subscribers-ready",
            description =
                    "Create tables and columns even if a publication takes them in, because you have run the printed"
                            + " SQL on its subscribers.")
    private boolean subscribersReady;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        Screen screen = Screen.of(spec.commandLine());
        try (RestartRequest request = RestartRequest.open(grid.directory())) {
            MemoryOnlyNotice.beforeStop(
                    "This data is in memory only. A restart hands it from member to member, and './grid down' would lose it",
                    grid.directory(),
                    screen);
            return send(request, subscribersReady, screen, outcome -> {
                if (json.wanted()) {
                    json.print(outcome.toJson());
                } else {
                    print(outcome, screen);
                }
            });
        }
    }

    /** @param report is called before a Ctrl-C may end the JVM */
    static int send(RestartRequest request, boolean subscribersReady, Screen screen, Consumer<RestartOutcome> report) {
        return StopRequest.answeredBy(
                stop -> {
                    RestartOutcome outcome =
                            request.send(subscribersReady, new UpProgress(screen.aside()), stop::isMade);
                    report.accept(outcome);
                    return outcome.exitCode();
                },
                "This command was interrupted, and the restart goes on. './grid logs up' shows it.");
    }

    static void print(RestartOutcome outcome, Screen screen) {
        if (outcome.exitCode() == ExitCode.DONE) {
            screen.printRaw(outcome.text());
        } else {
            screen.sayRaw("grid: " + outcome.text());
        }
    }
}
