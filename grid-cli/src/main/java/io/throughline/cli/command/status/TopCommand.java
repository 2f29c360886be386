package io.throughline.cli.command.status;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.cli.client.MemberAccess;
import io.throughline.cli.client.Refusals;
import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.source.GridSource;
import io.throughline.cli.source.Members;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Keyboard;
import io.throughline.cli.terminal.Sentence;
import io.throughline.cli.terminal.TerminalSize;
import io.throughline.cli.top.GridTable;
import io.throughline.cli.top.GridTable.Line;
import io.throughline.member.pages.GridFigures;
import io.throughline.member.pages.HealthUrl;
import io.throughline.member.pages.MemberPages;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(
        name = "top",
        description = {
            "Shows the live activity of members and shards.",
            "It redraws until you press q or Ctrl-C. If the output is not a terminal, it prints one table"
                    + " and exits.",
            "The figures cover the last 5 s. mem%% is the share of gets answered from memory. p50, p95"
                    + " and p99 are commit latencies in ms. batch is the number of rows per batch, and queue is the"
                    + " number of waiting operations."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid top",
            "  ./grid top --config /etc/throughline         watch a grid on servers",
            "  ./grid top --health http://10.0.0.1:9701     read from a member's health port",
            "  ./grid top --json | jq '.members[] | {name, state}'"
        })
public final class TopCommand implements Callable<Integer> {

    private static final String HOME = "\u001b[H";
    private static final String REST_OF_LINE = "\u001b[K";
    private static final String REST_OF_SCREEN = "\u001b[J";

    /** Enough for every event, where nobody scrolls. */
    private static final int NO_END = 1_000;

    @Mixin
    private GridAccessOptions grid = new GridAccessOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Option(
            names = "--health",
            paramLabel = "URL",
            converter = HealthUrl.class,
            description = "Read from this member's health port instead of using --dir or --config. You can"
                    + " repeat the option. A secure grid still needs its folder, for the login.")
    private List<URI> health = List.of();

    @Option(
            names = "--interval",
            paramLabel = "SECONDS",
            defaultValue = "2",
            description = "The time between updates. Default: ${DEFAULT-VALUE}")
    private int interval;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws InterruptedException {
        if (interval < 1) {
            throw new ParameterException(spec.commandLine(), "--interval is " + interval + "; it is 1 or more");
        }
        if (health.isEmpty()) {
            GridSource source = grid.folder().source();
            source.requireNotStopped();
            MemberAccess access = grid.caller().access(source.throughlineYaml());
            try (Members members = source.members(0, access)) {
                show(() -> figures(members.pages(), access, source.adviceWithoutMembers()));
            }
        } else if (grid.caller().isNamed()) {
            showHealthPorts(grid.caller().access(grid.folder().source().throughlineYaml()));
        } else {
            try {
                showHealthPorts(MemberAccess.ANONYMOUS);
            } catch (CommandFailed e) {
                showHealthPorts(loginAfter(e));
            }
        }
        return ExitCode.DONE.status();
    }

    /** The ports may be another grid's, so the folder is looked at only when they have asked for a login. */
    private MemberAccess loginAfter(CommandFailed anonymous) {
        if (anonymous.exitCode() == ExitCode.NOT_RUNNING) {
            throw anonymous;
        }
        try {
            return grid.caller().access(grid.folder().source().throughlineYaml());
        } catch (CommandFailed e) {
            throw new CommandFailed(
                    anonymous.exitCode(),
                    "The health port of a secure grid needs the authority and a login from the grid's folder. "
                            + e.text(),
                    anonymous);
        }
    }

    private void showHealthPorts(MemberAccess access) throws InterruptedException {
        List<MemberPages> members = health.stream().map(access.login()::pages).toList();
        show(() -> figures(
                members, access, "A health port listens on loopback by default; --config works from any machine."));
    }

    private void show(Supplier<JsonNode> figures) throws InterruptedException {
        if (json.wanted()) {
            json.print(figures.get());
        } else if (Boolean.getBoolean("throughline.screen")) {
            try (Keyboard keyboard = Keyboard.open()) {
                watch(figures, keyboard);
            }
        } else {
            print(GridTable.of(figures.get(), TerminalSize.USUAL.columns(), NO_END, zone()), "\n");
        }
    }

    /** @throws CommandFailed if no member answers */
    private static JsonNode figures(List<MemberPages> members, MemberAccess access, String advice) {
        Refusals refusals = new Refusals(access.login());
        try {
            return GridFigures.ask(members.stream().map(refusals::watch).toList());
        } catch (IOException e) {
            refusals.throwUnlessAnswered();
            throw new CommandFailed(
                    ExitCode.NOT_RUNNING,
                    "There is nothing to show: " + Sentence.of(String.valueOf(e.getMessage())) + " " + advice,
                    e);
        }
    }

    private static ZoneId zone() {
        return ZoneId.systemDefault();
    }

    /** Until q or Ctrl-C. A grid without members may get some again. */
    private void watch(Supplier<JsonNode> figures, Keyboard keyboard) throws InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        for (boolean shown = false; ; shown = true) {
            TerminalSize size = TerminalSize.now();
            List<Line> lines;
            try {
                lines = GridTable.of(figures.get(), size.columns(), size.lines(), zone());
            } catch (CommandFailed e) {
                if (!shown) {
                    throw e;
                }
                lines = List.of(new Line(e.text(), GridTable.Mood.UNWELL));
            }
            out.print(HOME);
            print(lines.subList(0, Math.min(lines.size(), size.lines() - 1)), REST_OF_LINE + "\n");
            out.print(REST_OF_SCREEN);
            out.flush();
            if (keyboard.await("qQ", Duration.ofSeconds(interval))) {
                return;
            }
        }
    }

    private void print(List<Line> lines, String end) {
        PrintWriter out = spec.commandLine().getOut();
        Ansi ansi = spec.commandLine().getColorScheme().ansi();
        for (Line line : lines) {
            out.print(ansi.enabled() ? style(line).on() + line.text() + Style.reset.on() + end : line.text() + end);
        }
        out.flush();
    }

    private static Style style(Line line) {
        return switch (line.mood()) {
            case PLAIN -> Style.reset;
            case HEAD -> Style.bold;
            case WELL -> Style.fg_green;
            case UNWELL -> Style.fg_red;
        };
    }
}
