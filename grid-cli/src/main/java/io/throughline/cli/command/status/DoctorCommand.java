package io.throughline.cli.command.status;

import io.throughline.cli.client.Caller;
import io.throughline.cli.client.MemberAccess;
import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.shards.RightsCheck;
import io.throughline.cli.source.GridSource;
import io.throughline.cli.source.Members;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.mapstore.config.Right;
import io.throughline.member.doctor.Diagnosis;
import io.throughline.member.doctor.Doctor;
import io.throughline.member.pages.MemberPages;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

public @Command(
        name = "doctor",
        description = {
            "Checks settings, servers and members for problems that break a guarantee or cost speed.",
            "It changes nothing, and each finding says how to fix the problem. The exit code is 1 if a"
                    + " guarantee is broken, and 0 otherwise."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid doctor",
            "  ./grid doctor --config /etc/throughline",
            "  ./grid doctor --json | jq -r '.findings[] | select(.level != \"fine\").text'"
        }) final class DoctorCommand implements Callable<Integer> {

    @Mixin
    private GridAccessOptions grid = new GridAccessOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Option(
            names = "--puts",
            paramLabel = "N",
            description = "Check that the members have enough memory for this many puts per second. Default:"
                    + " the current rate.")
    private double puts;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        GridSource source = grid.folder().source();
        source.requireNotStopped();
        MemberAccess access = access(source.throughlineYaml());
        ProgressLine progress = ProgressLine.onStandardError();
        Diagnosis diagnosis;
        try (Members members = source.members(0, access)) {
            diagnosis = Doctor.examine(
                    source.configFolder(),
                    source.memberAddresses(),
                    pages(members),
                    access.login(),
                    puts,
                    progress::step);
        }
        progress.end();
        if (json.wanted()) {
            json.print(diagnosis.toJson());
        } else {
            diagnosis.print(
                    spec.commandLine().getOut(),
                    spec.commandLine().getColorScheme().ansi());
        }
        return (diagnosis.keepsPromises() ? ExitCode.DONE : ExitCode.NO).status();
    }

    private MemberAccess access(Path settings) {
        Caller caller = grid.caller();
        if (!caller.isNamed()) {
            try {
                return caller.access(settings);
            } catch (CommandFailed becomesFinding) {
                return MemberAccess.ANONYMOUS;
            }
        }
        if (!new RightsCheck(caller.config(settings)).require(Right.ADMINISTER, List.of())) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "doctor tries the members' own password, and no primary confirms that this user is an administrator."
                            + " Run it without a user and a password file to see what is wrong with the servers.");
        }
        return caller.access(settings);
    }

    /** A refusal becomes a finding, so that everything else is still examined. */
    private static List<MemberPages> pages(Members members) {
        try {
            return members.pages();
        } catch (CommandFailed refusal) {
            return List.of(new Refusing(refusal.text()));
        }
    }

    private record Refusing(String reason) implements MemberPages {
        @Override
        public String read(String path) throws Denied {
            throw new Denied(reason);
        }

        @Override
        public String toString() {
            return "the cluster";
        }
    }
}
