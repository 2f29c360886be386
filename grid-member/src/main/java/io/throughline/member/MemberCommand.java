package io.throughline.member;

import ch.qos.logback.classic.Level;
import io.throughline.mapstore.internal.JvmFlags;
import io.throughline.member.config.MemberSettings;
import io.throughline.member.log.LogFormat;
import io.throughline.member.log.MemberLog;
import io.throughline.member.process.ExitCode;
import io.throughline.member.process.MemberStartException;
import io.throughline.member.process.MemberVersion;
import io.throughline.member.process.RefusalFile;
import io.throughline.member.running.GridMember;
import io.throughline.member.running.LeaveHook;
import io.throughline.member.users.UsersCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** {@code java -jar grid-member.jar --config DIR}: runs a member until it is asked to leave. */
@Command(
        name = "grid-member",
        description =
                "Runs one member of a grid. On SIGTERM or SIGINT, the member hands its partitions" + " over and exits.",
        subcommands = {InitCommand.class, MigrateCommand.class, CertificatesCommand.class, DoctorCommand.class},
        mixinStandardHelpOptions = true,
        versionProvider = MemberVersion.class,
        sortOptions = false,
        showDefaultValues = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The member was asked to stop, and left the cluster cleanly.",
            "1:The member failed unexpectedly.",
            "2:The command line is invalid.",
            "3:The JVM ran out of heap.",
            "69:A shard cannot be reached, or does not match the configuration.",
            "70:Hazelcast shut itself down. Start the member again.",
            "71:The member's port or the health port is in use.",
            "75:The member was asked to stop, but the handover took too long.",
            "76:The member was stalled or cut off, and others took over its partitions. Start it again.",
            "78:hazelcast.yaml or throughline.yaml is missing or invalid."
        },
        footer = {
            "",
            "Options can also be environment variables, such as THROUGHLINE_HEALTH_PORT for",
            "--health-port. If you have only the jar, run 'java -jar grid-member.jar' instead.",
            "",
            "Examples:",
            "  grid-member --config config",
            "  grid-member --config config --name member-2 --port 5702 --health-port 9702"
        })
public final class MemberCommand implements Callable<Integer> {

    @Option(
            names = "--config",
            paramLabel = "DIR",
            defaultValue = "${env:THROUGHLINE_CONFIG:-config}",
            description = "The folder with hazelcast.yaml and throughline.yaml.")
    private Path config = Path.of("config");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "${env:THROUGHLINE_NAME:-member}",
            description = "The member's name in logs, health and metrics.")
    private String name = "member";

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            defaultValue = "${env:THROUGHLINE_ADDRESS}",
            description = "Listen on this address or host name instead of the one in hazelcast.yaml.")
    private @Nullable String address;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "${env:THROUGHLINE_PORT}",
            description = "Listen on exactly this port instead of the one in hazelcast.yaml.")
    private @Nullable Integer port;

    @Option(
            names = "--members",
            paramLabel = "HOST:PORT",
            split = ",",
            defaultValue = "${env:THROUGHLINE_MEMBERS}",
            showDefaultValue = Visibility.NEVER,
            description = "The addresses of all members, instead of the list in hazelcast.yaml.")
    private List<String> members = List.of();

    @Option(
            names = "--health-address",
            paramLabel = "ADDRESS",
            defaultValue = "${env:THROUGHLINE_HEALTH_ADDRESS:-127.0.0.1}",
            description = "The address that serves /health/live, /health/ready, /metrics and /console/.")
    private String healthAddress = "127.0.0.1";

    @Option(
            names = "--health-port",
            paramLabel = "PORT",
            defaultValue = "${env:THROUGHLINE_HEALTH_PORT:-9701}",
            description = "The port that serves those pages. 0 selects a free port.")
    private int healthPort;

    @Option(
            names = "--state-file",
            paramLabel = "FILE",
            defaultValue = "${env:THROUGHLINE_STATE_FILE}",
            description = "Write the member's address and its health URL to this file, as JSON.")
    private @Nullable Path stateFile;

    @Option(
            names = "--log-format",
            paramLabel = "FORMAT",
            defaultValue = "${env:THROUGHLINE_LOG_FORMAT:-plain}",
            description = "'plain', or 'json' for one object per line.")
    private LogFormat logFormat = LogFormat.PLAIN;

    @Option(
            names = "--log-level",
            paramLabel = "[LOGGER=]LEVEL",
            mapFallbackValue = "",
            split = ",",
            defaultValue = "${env:THROUGHLINE_LOG_LEVEL}",
            showDefaultValue = Visibility.NEVER,
            description = "The level of all loggers or of one: error, warn, info, debug or trace.")
    private Map<String, String> logLevels = Map.of();

    @Option(names = "--verbose", description = "Print a stack trace if the start fails.")
    private boolean verbose;

    public static void main(String[] arguments) {
        useSeveralCallbackThreads();
        System.exit(commandLine().execute(arguments));
    }

    public static CommandLine commandLine() {
        return new CommandLine(new MemberCommand())
                .addSubcommand(UsersCommand.commandLine(MemberUsersSite::new))
                .setCaseInsensitiveEnumValuesAllowed(true);
    }

    /** For java -jar, whose manifest can't set it; works as long as nothing has touched the common pool. */
    private static void useSeveralCallbackThreads() {
        String[] property = JvmFlags.COMMON_POOL.substring("-D".length()).split("=");
        if (System.getProperty(property[0]) == null) {
            System.setProperty(property[0], property[1]);
        }
    }

    @Override
    public Integer call() {
        MemberLog.configureForMember(logFormat, name, levels());
        Optional<RefusalFile> refusal = Optional.ofNullable(stateFile).map(RefusalFile::beside);
        LeaveHook hook = LeaveHook.install();
        try {
            GridMember member = GridMember.start(settings());
            hook.serving(member);
            member.startWatchdog();
            refusal.ifPresent(RefusalFile::delete);
            ExitCode code = member.endedByItself().join();
            hook.decided(code);
            complain(
                    code == ExitCode.FENCED
                            ? "fenced: this member was silent or cut off and others have taken its place; start it"
                                    + " again, and it joins with a new identity"
                            : "Hazelcast ended by itself; the log says why");
            member.close();
            return code.status();
        } catch (MemberStartException e) {
            hook.decided(e.exitCode());
            refusal.ifPresent(file -> file.write(String.valueOf(e.getMessage())));
            complain(e.getMessage());
            if (verbose) {
                e.printStackTrace();
            }
            return e.exitCode().status();
        } catch (RuntimeException | Error e) {
            hook.decided(ExitCode.UNEXPECTED);
            e.printStackTrace();
            complain("the member failed unexpectedly: " + e);
            return ExitCode.UNEXPECTED.status();
        }
    }

    static void complain(@Nullable String message) {
        MemberLog.flush();
        System.err.println("grid-member: " + RefusalFile.oneLine(String.valueOf(message)));
    }

    private MemberSettings settings() {
        return new MemberSettings(config, name, address, port, members, healthAddress, healthPort, stateFile);
    }

    /** {@code debug} is the level of everything, {@code io.throughline=debug} of one logger. */
    private Map<String, Level> levels() {
        return logLevels.entrySet().stream()
                .collect(Collectors.toMap(
                        level -> level.getValue().isEmpty() ? Logger.ROOT_LOGGER_NAME : level.getKey(),
                        level -> Level.toLevel(level.getValue().isEmpty() ? level.getKey() : level.getValue())));
    }
}
