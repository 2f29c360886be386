package io.throughline.cli;

import io.throughline.cli.command.Grid;
import io.throughline.cli.options.GridCommand;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Hints;
import io.throughline.cli.terminal.StandardOutput;
import java.util.List;
import java.util.ServiceLoader;
import picocli.CommandLine;

/** {@code ./grid}. */
public final class GridMain {

    private GridMain() {}

    public static void main(String[] arguments) {
        setIfMissing("logback.configurationFile", "io/throughline/cli/logback.xml");
        setIfMissing("hazelcast.logging.type", "none");
        setIfMissing("hazelcast.phone.home.enabled", "false");
        StandardOutput output = StandardOutput.install();
        CommandLine commandLine = commandLine();
        if (arguments.length > 0 && List.of("import", "export").contains(arguments[0])) {
            CrashGuard.install(failure -> failure.report(commandLine));
        }
        int status = execute(commandLine, arguments);
        System.exit(status > ExitCode.NO.status() ? status : arrived(output, commandLine, status));
    }

    /** Picocli handles exceptions only. An error would end the JVM with 1, which means that the answer is no. */
    private static int execute(CommandLine commandLine, String[] arguments) {
        try {
            return Hints.execute(commandLine, arguments);
        } catch (Error e) {
            return CommandFailed.defect(e, "").report(commandLine);
        }
    }

    /**
     * An answer that could not be printed is none, whatever the command made of it. One that its reader has heard enough of, as
     * {@code grep -q} has, is as good as a whole one.
     */
    private static int arrived(StandardOutput output, CommandLine commandLine, int status) {
        try {
            output.check();
            return status;
        } catch (CommandFailed e) {
            return e.exitCode() == ExitCode.READER_GONE ? status : e.report(commandLine);
        }
    }

    /** All commands, those of other modules included. */
    public static CommandLine commandLine() {
        List<GridCommand> more = ServiceLoader.load(GridCommand.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
        return Grid.commandLine(more);
    }

    private static void setIfMissing(String property, String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }
}
