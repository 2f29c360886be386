package io.throughline.cli.command.secure;

import io.throughline.cli.command.up.UpProgress;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.local.RestartRequest;
import io.throughline.cli.local.StopRequest;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.options.RunningGridOption;
import io.throughline.cli.source.GridSource;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.member.init.SecureFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "secure",
        description = {
            "Makes a running grid secure without an outage.",
            "It makes the certificates and an administrator, takes the members through the modes accept and prefer,"
                    + " and lists the clients that still lack TLS or a login. Reconfigure those, and then add"
                    + " --require.",
            "It restarts the members of './grid up' one by one. For other grids, it says what to copy and restart. Run it again to go on."
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The grid has reached the mode prefer, or with --require it is secure.",
            "1:You have to act first, as the output says.",
            "3:The grid is not running.",
            "6:A file, a role or a restart has failed.",
            "8:The grid is starting, stopping or restarting.",
            "130:Ctrl-C ended the command between two steps."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid secure --dry-run    show the state and the remaining steps",
            "  ./grid secure              let clients use TLS and logins",
            "  ./grid secure --require    refuse all other clients"
        })
public final class SecureCommand implements Callable<Integer> {

    @Mixin
    private RunningGridOption grid = new RunningGridOption();

    @Mixin
    private JsonOption json = new JsonOption();

    @Option(names = "--require", description = "Also set the mode require, unless an unprotected connection remains.")
    private boolean require;

    @Option(
            names = "--force",
            description = "Disregard unprotected clients, and take one step even if a member does not tell its state.")
    private boolean force;

    @Option(names = "--dry-run", description = "Show the state and the remaining steps, and change nothing.")
    private boolean dryRun;

    @Option(names = "--authority-key", paramLabel = "FILE", description = SecureFolder.KEY_HELP)
    private @Nullable Path authorityKey;

    @Option(
            names = "--postgres-user",
            paramLabel = "ROLE",
            description = "PostgreSQL's administrator, as for './grid users setup'.")
    private @Nullable String administrator;

    @Option(
            names = "--postgres-password-file",
            paramLabel = "FILE",
            description = "A file with that role's password, as for './grid users setup'.")
    private List<Path> passwordFiles = List.of();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        GridSource source = grid.source();
        if (source.isStopped()) {
            throw new CommandFailed(
                    ExitCode.NOT_RUNNING,
                    "The grid in " + source.folder() + " is stopped. './grid up --secure' starts it as a secure grid.");
        }
        Screen screen = Screen.of(spec.commandLine());
        return StopRequest.answeredBy(
                stop -> {
                    SecuringReport report = run(source, screen, stop);
                    if (json.wanted()) {
                        json.print(report.toJson());
                    } else {
                        report.print(screen);
                    }
                    return report.exitCode();
                },
                "This command was interrupted. Run it again to go on.");
    }

    private SecuringReport run(GridSource source, Screen screen, StopRequest stop) throws InterruptedException {
        SecureFolder folder = SecureFolder.at(source.configFolder(), authorityKey);
        Securing securing = new Securing(source, folder, require, force, new UpProgress(screen.aside()));
        try (RestartRequest restarts = dryRun || source.supervision().isEmpty()
                ? null
                : RestartRequest.open(GridDirectory.at(source.folder()))) {
            return dryRun ? securing.plan() : securing.run(() -> setUpUsers(source, folder), restarts, stop::isMade);
        } catch (GridConfigException | StartRefusedException | UncheckedIOException e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    folder.throughlineYaml() + " cannot be read as UTF-8 (" + e + "). Save it in that encoding.",
                    e);
        }
    }

    /** That command knows where PostgreSQL's administrator comes from. */
    private void setUpUsers(GridSource source, SecureFolder folder) {
        List<String> arguments = new ArrayList<>(List.of(
                "setup",
                "--dir=" + source.folder(),
                "--password-file=" + folder.administrator().passwordFile()));
        if (administrator != null) {
            arguments.add("--postgres-user=" + administrator);
        }
        passwordFiles.forEach(file -> arguments.add("--postgres-password-file=" + file));
        PrintWriter aside = spec.commandLine().getErr();
        CommandLine users = spec.root().commandLine().getSubcommands().get("users");
        if (Objects.requireNonNull(users).setOut(aside).setErr(aside).execute(arguments.toArray(String[]::new)) != 0) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "The users could not be set up, so the mode was not changed. Correct that, and run this command again.");
        }
    }
}
