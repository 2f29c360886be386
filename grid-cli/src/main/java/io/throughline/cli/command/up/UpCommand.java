package io.throughline.cli.command.up;

import io.throughline.cli.command.status.MemoryOnlyNotice;
import io.throughline.cli.local.GridFiles;
import io.throughline.cli.local.GridWatch;
import io.throughline.cli.local.LocalGrid;
import io.throughline.cli.local.LocalGridConfig;
import io.throughline.cli.local.RestartListener;
import io.throughline.cli.local.StopRequest;
import io.throughline.cli.options.GridOption;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.source.ClusterName;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import io.throughline.localpostgres.FailoverWatch;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.member.init.AnyMap;
import io.throughline.member.init.DropIn;
import io.throughline.member.init.LoginSnippets;
import io.throughline.member.init.MapChoice;
import io.throughline.member.init.SecureFolder;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "up",
        description = {
            "Starts a grid on this machine, and supervises it until you press Ctrl-C.",
            "Each shard is a PostgreSQL primary with two standbys, and each member runs in its own JVM."
                    + " All of them listen on loopback only. The command restarts a process that exits, and replaces"
                    + " a primary that fails.",
            "With --postgres it starts only the members, in front of an existing PostgreSQL."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid up                               start three members and two shards in .grid",
            "  ./grid up --detach                      return as soon as the grid is ready",
            "  ./grid up --secure                      require TLS and a login",
            "  ./grid up --drop-in                     store the maps of an existing application",
            "  ./grid up --any-map                     make every map a cache in front of its rows",
            "  ./grid up --dir /tmp/other --members 1  start a second grid, on free ports",
            "  ./grid up --postgres postgresql://admin@db.example.com/shop",
            "                                          start members in front of that database",
            "  ./grid up --postgres postgresql://admin@db.example.com/shop --table customers",
            "                                          serve that table as the map customers",
            "  ./grid up --table sales.orders          add a table to that grid, also while it runs"
        })
public final class UpCommand implements Callable<Integer> {

    /** Behind it nothing more is printed until something happens. */
    static final String LAST_LINE = "Ctrl-C or './grid down' stops it.";

    @Mixin
    private GridOption grid = new GridOption();

    @Option(names = "--detach", description = "Run in the background; './grid down' stops it.")
    private boolean detach;

    @Option(
            names = "--members",
            paramLabel = "N",
            description = "The number of members, from 1 to 20. Default: the same as last time, or 3.")
    private @Nullable Integer members;

    @Option(
            names = "--shards",
            paramLabel = "N",
            description = "The number of shards, from 1 to 64. './grid shards' changes it later. Default: the same as"
                    + " last time, or 2.")
    private @Nullable Integer shards;

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            defaultValue = "512m",
            description = "The heap of each member, written as for -Xmx. './grid size' calculates what you"
                    + " need. Default: ${DEFAULT-VALUE}")
    private String heap = "512m";

    @Option(names = "--any-map", description = AnyMap.HELP)
    private boolean anyMap;

    @Option(names = "--drop-in", description = DropIn.HELP)
    private boolean dropIn;

    @Option(names = "--secure", description = SecureFolder.HELP)
    private boolean secure;

    @Mixin
    private PostgresOptions postgres = new PostgresOptions();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        Screen screen = Screen.of(spec.commandLine());
        if (anyMap && dropIn) {
            throw new CommandFailed(ExitCode.USAGE, MapChoice.NOT_BOTH);
        }
        MapChoice maps = MapChoice.of(anyMap, dropIn);
        LocalGridConfig config = config();
        if (secure && !new SecureDialogue(config.directory(), postgres, screen).run()) {
            return ExitCode.NO.status();
        }
        if (postgres.addsTablesTo(config.directory())) {
            OptionalInt ended = new TableDialogue(config.directory(), postgres, screen).run(changesStart(config));
            if (ended.isPresent()) {
                return ended.getAsInt();
            }
        } else if (!postgres.prepare(config, maps, secure, screen)) {
            return ExitCode.NO.status();
        }
        if (maps != MapChoice.UNCHANGED) {
            new GridFiles(config.directory()).state(maps);
        }
        if (secure) {
            new GridFiles(config.directory()).secure();
        }
        if (detach) {
            return new DetachedUp(config, screen).run();
        }
        if (postgres.showsPassword()) {
            screen.say("The URL holds a password, which other users of this machine can see while this command runs."
                    + " Later starts need no URL.");
        }
        StopRequest stop = StopRequest.onSignal();
        ExitCode ended = ExitCode.FAILED;
        try {
            serve(config, screen, stop);
            ended = ExitCode.DONE;
        } catch (CommandFailed e) {
            if (e.exitCode() != ExitCode.DONE) {
                throw e;
            }
            screen.print("Stopped.");
            ended = ExitCode.DONE;
        } finally {
            stop.answer(ended);
        }
        return ended.status();
    }

    private boolean changesStart(LocalGridConfig config) {
        return anyMap
                || dropIn
                || spec.commandLine().getParseResult().hasMatchedOption("--heap")
                || config.members()
                        != LocalGridConfig.in(config.directory().path()).members();
    }

    private static void serve(LocalGridConfig config, Screen screen, StopRequest stop) {
        UpProgress progress = new UpProgress(screen);
        try (LocalGrid running = LocalGrid.start(config.withProgress(progress), stop::isMade)) {
            FailoverWatch failovers = running.directory().usesExistingPostgres()
                    ? null
                    : running.shards().watch();
            GridWatch watch = running.watch(progress);
            try {
                RestartListener restarts = running.listenForRestarts(watch, progress);
                progress.ready();
                if (failovers == null) {
                    screen.printRaw("A write is acknowledged when "
                            + RunningGrid.in(running.directory())
                                    .config()
                                    .durability()
                                    .promise() + ".");
                }
                if (new GridFiles(running.directory()).isDropIn()) {
                    screen.printRaw(
                            "This is a drop-in grid: maps need no declaration, and evict, destroy and expiry delete their rows.");
                }
                SecureFolder folder = SecureFolder.at(running.directory().config());
                Mode mode = folder.mode();
                if (mode != null) {
                    screen.printRaw(
                            mode == Mode.REQUIRE
                                    ? "The grid is secure: clients need TLS and a login."
                                    : "The security mode is " + mode.key()
                                            + ", which protects nothing. './grid secure --require' finishes securing the grid.");
                }
                new HowToConnect(
                                running.directory().existingState(),
                                ClusterName.of(running.directory()),
                                firstUserTable(running),
                                mode == null ? null : LoginSnippets.of(folder))
                        .print(screen);
                screen.printRaw(LAST_LINE);
                restarts.serveUntil(stop);
                MemoryOnlyNotice.beforeStop(
                        "This data is in memory only, and is lost now", running.directory(), screen);
                screen.print("Stopping …");
            } finally {
                watch.close();
                if (failovers != null) {
                    failovers.close();
                }
            }
        }
        screen.print("Stopped.");
    }

    private static @Nullable GridMapConfig firstUserTable(LocalGrid running) {
        try {
            RunningGrid grid = RunningGrid.in(running.directory());
            return grid.config().maps().stream()
                    .filter(GridMapConfig::hasUserTable)
                    .findFirst()
                    .map(declared -> grid.map(declared.name()))
                    .orElse(null);
        } catch (CommandFailed e) {
            return null; // A grid that is ready must not stop for the sake of an example.
        }
    }

    private LocalGridConfig config() {
        LocalGridConfig config =
                LocalGridConfig.in(grid.directory().path()).withHeap(heap).withJvmOptions(jvmOptions());
        if (members != null) {
            config = config.withMembers(members);
        }
        if (shards != null && (postgres.given() || config.directory().usesExistingPostgres())) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--shards is for servers that ./grid starts. With an existing PostgreSQL, each --postgres of the"
                            + " first start is one shard.");
        }
        return shards == null ? config : config.withShards(shards);
    }

    /** From the environment, which a grid in the background inherits. */
    private static List<String> jvmOptions() {
        return Pattern.compile("\\s+")
                .splitAsStream(System.getenv().getOrDefault("GRID_JVM_OPTIONS", ""))
                .filter(option -> !option.isEmpty())
                .toList();
    }
}
