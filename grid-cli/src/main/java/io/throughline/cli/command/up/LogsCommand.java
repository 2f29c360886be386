package io.throughline.cli.command.up;

import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.options.GridOption;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.FileTail;
import io.throughline.cli.terminal.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "logs",
        description = "Prints the logs of the members and PostgreSQL servers that 'up' runs.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  ./grid logs -f", "  ./grid logs member-1 -n 100", "  ./grid logs shard-1/node-2"})
public final class LogsCommand implements Callable<Integer> {

    private static final long LOOK_EVERY_MILLIS = 200;

    @Mixin
    private GridOption grid = new GridOption();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NAME",
            description = "A member or server, as './grid status' names it, or 'up' for the output of 'up"
                    + " --detach'. Default: all logs.")
    private @Nullable String name;

    @Option(
            names = {"-n", "--lines"},
            paramLabel = "N",
            defaultValue = "20",
            description = "How many lines to print from the end of each log. Default: ${DEFAULT-VALUE}")
    private int lines;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new lines until you press Ctrl-C.")
    private boolean follow;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Screen screen = Screen.of(spec.commandLine());
        Map<String, FileTail> tails = new LinkedHashMap<>();
        for (Map.Entry<String, Path> log : wanted().entrySet()) {
            tails.put(log.getKey(), FileTail.fromEnd(log.getValue(), lines));
        }
        do {
            for (Map.Entry<String, FileTail> tail : tails.entrySet()) {
                String prefix = tails.size() == 1 ? "" : String.format(Locale.ROOT, "%-15s | ", tail.getKey());
                tail.getValue().read(line -> screen.printRaw(prefix + line));
            }
            if (follow) {
                Thread.sleep(LOOK_EVERY_MILLIS);
            }
        } while (follow && !System.out.checkError());
        return ExitCode.DONE.status();
    }

    private Map<String, Path> wanted() {
        Map<String, Path> all = all(grid.directory());
        if (name == null) {
            return all;
        }
        Path log = all.get(name);
        if (log == null) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "There is no log of '" + name + "', only of " + String.join(", ", all.keySet()) + ".");
        }
        return Map.of(name, log);
    }

    private static Map<String, Path> all(GridDirectory directory) {
        directory.requireGrid();
        GridState state = directory.existingState();
        Map<String, Path> logs = new LinkedHashMap<>();
        logs.put("up", directory.upLog());
        state.members()
                .forEach(member ->
                        logs.put(member.name(), directory.member(member.name()).resolve("member.log")));
        Path spare = directory.member(GridDirectory.SPARE).resolve("member.log");
        if (Files.exists(spare)) {
            logs.put(GridDirectory.SPARE, spare);
        }
        state.shards().forEach(shard -> shard.nodes().forEach(node -> logs.put(node.name(), node.log())));
        return logs;
    }
}
