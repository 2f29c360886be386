package io.throughline.member;

import ch.qos.logback.classic.Level;
import io.throughline.mapstore.GridConfigException;
import io.throughline.member.doctor.Diagnosis;
import io.throughline.member.doctor.Doctor;
import io.throughline.member.log.LogFormat;
import io.throughline.member.log.MemberLog;
import io.throughline.member.pages.GridLogin;
import io.throughline.member.pages.HealthUrl;
import io.throughline.member.pages.MemberPages;
import io.throughline.member.process.ExitCode;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code java -jar grid-member.jar doctor}: whether files, servers and members keep the grid's promises. */
@Command(
        name = "doctor",
        description = "Checks files, servers and members for problems that break a guarantee or cost speed,"
                + " and says how to fix them.",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The checks that ran found no broken guarantee.",
            "1:A guarantee is broken, or a file, server or member could not be reached.",
            "2:The command line is invalid."
        },
        footer = {
            "",
            "The command changes nothing, so you can run it at any time. Run it on each",
            "machine, because it can check the free disk space only where it runs.",
            "",
            "Examples:",
            "  grid-member doctor --config config",
            "  grid-member doctor --config config --json | jq '.findings[]'"
        })
final class DoctorCommand implements Callable<Integer> {

    @Option(
            names = "--config",
            paramLabel = "DIR",
            defaultValue = "${env:THROUGHLINE_CONFIG:-config}",
            description = "The folder with hazelcast.yaml and throughline.yaml.")
    private Path config = Path.of("config");

    @Option(
            names = "--health",
            paramLabel = "URL",
            converter = HealthUrl.class,
            showDefaultValue = Visibility.NEVER,
            description = "A member's health port, if it is not port 9701 of this machine.")
    private List<URI> health = List.of();

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "The user who logs in to a secure grid, instead of its first administrator.")
    private @Nullable String user;

    @Option(names = "--password-file", paramLabel = "FILE", description = "The file with that user's password.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--puts",
            paramLabel = "N",
            showDefaultValue = Visibility.NEVER,
            description = "Check that the members have enough memory for this many puts per second, instead of"
                    + " the current rate.")
    private double puts;

    @Option(names = "--json", description = "Print JSON, for scripts.")
    private boolean json;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        MemberLog.configure(LogFormat.PLAIN, "doctor", Map.of(Logger.ROOT_LOGGER_NAME, Level.OFF));
        GridLogin login = login();
        List<MemberPages> pages = health.stream().map(login::pages).toList();
        Diagnosis diagnosis = Doctor.examine(config, List.of(), pages, login, puts, step -> {});
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(diagnosis.toJson().toPrettyString());
            out.flush();
        } else {
            diagnosis.print(out, spec.commandLine().getColorScheme().ansi());
        }
        return diagnosis.keepsPromises() ? 0 : ExitCode.UNEXPECTED.status();
    }

    /** Without the default login, doctor still checks everything else, and says what is missing. */
    private GridLogin login() {
        try {
            return GridLogin.of(config, user, passwordFile);
        } catch (GridConfigException e) {
            if (user == null && passwordFile == null) {
                return GridLogin.NONE;
            }
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }
}
