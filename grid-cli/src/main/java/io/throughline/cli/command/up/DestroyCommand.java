package io.throughline.cli.command.up;

import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.local.LeftInPostgres;
import io.throughline.cli.local.StopGrid;
import io.throughline.cli.options.GridOption;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "destroy",
        description = {
            "Stops a grid and deletes its folder with all data, after asking you.",
            "It does not change a database that you gave to 'up --postgres', and it lists what remains there."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  ./grid destroy", "  ./grid destroy --yes --dir /tmp/other"})
public final class DestroyCommand implements Callable<Integer> {

    @Mixin
    private GridOption grid = new GridOption();

    @Option(names = "--yes", description = "Delete without asking.")
    private boolean yes;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        Screen screen = Screen.of(spec.commandLine());
        GridDirectory directory = grid.directory();
        directory.requireGrid();
        if (!yes && !agreed(screen, directory)) {
            screen.say("Nothing was deleted.");
            return ExitCode.NO.status();
        }
        new StopGrid(directory).run();
        Optional<String> left =
                directory.usesExistingPostgres() ? Optional.of(LeftInPostgres.describe(directory)) : Optional.empty();
        directory.delete();
        screen.print("Deleted " + directory + ".");
        left.ifPresent(screen::printRaw);
        return ExitCode.DONE.status();
    }

    private static boolean agreed(Screen screen, GridDirectory directory) throws IOException {
        String deleted = directory.usesExistingPostgres()
                ? "its configuration, passwords and logs. The data stays in PostgreSQL"
                : "all its data";
        screen.say("This stops the grid in " + directory + " and deletes " + deleted + ". Type 'yes' to go on:");
        String answer = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        return "yes".equals(answer);
    }
}
