package io.throughline.cli.command.secure;

import io.throughline.admin.GridUsers;
import io.throughline.cli.client.Caller;
import io.throughline.cli.client.MemberProtection;
import io.throughline.cli.local.RestartOutcome;
import io.throughline.cli.local.RestartRequest;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.source.GridSource;
import io.throughline.cli.source.Members;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.Progress;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.SecurityConfig.Certificates;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.member.init.LoginSnippets;
import io.throughline.member.init.SecureFolder;
import io.throughline.member.pages.MemberPages;
import io.throughline.tls.issuing.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes one {@link SecuringStep} after the other, until the grid is secure or the operator has to act. One use. */
final class Securing {

    private static final String AGAIN = "Then run this command again.";
    private static final String NEW_PASSWORD =
            "If applications have had the members' database password, change it, because it opens every table (docs/operations/security.md).";

    /** Members follow their file within about two seconds. Those of init may have a copy of it, and then never do. */
    private static final Duration FOLLOW_COPY = Duration.ofSeconds(6);

    private static final Duration FOLLOW_OWN = Duration.ofMinutes(1);
    private static final long LOOK_EVERY_MILLIS = 500;

    private final GridSource source;
    private final SecureFolder folder;
    private final boolean require;
    private final boolean force;
    private final Progress progress;
    private List<MemberProtection> members = List.of();

    Securing(GridSource source, SecureFolder folder, boolean require, boolean force, Progress progress) {
        this.source = source;
        this.folder = folder;
        this.require = require;
        this.force = force;
        this.progress = progress;
    }

    /** Changes nothing. */
    SecuringReport plan() {
        SecuringStep step = look();
        if (step != SecuringStep.SET_ACCEPT
                && step != SecuringStep.RESTART
                && step != SecuringStep.SET_PREFER
                && step != SecuringStep.SET_REQUIRE) {
            return stopAt(step);
        }
        String restart = source.supervision().isPresent()
                ? "Restart the members one by one."
                : "Stop, for you to copy the files and restart the members one by one.";
        List<String> steps = new ArrayList<>();
        if (step == SecuringStep.SET_ACCEPT) {
            steps.add("Make " + tlsFiles() + ", unless they exist. The authority's key goes to " + folder.authorityKey()
                    + ".");
            steps.addAll(GridUsers.describeSetUp(RunningGrid.read(folder.throughlineYaml())));
            steps.add("Set the mode accept in " + folder.throughlineYaml() + ".");
        }
        if (step == SecuringStep.SET_ACCEPT || step == SecuringStep.RESTART) {
            steps.add(restart);
        }
        if (folder.mode() != Mode.PREFER) {
            steps.add("Set the mode prefer.");
            if (members.size() > 1) {
                steps.add(restart);
            }
        }
        steps.add(
                require
                        ? "Set the mode require"
                                + (force
                                        ? ", which closes unprotected connections."
                                        : ", if no unprotected connection remains.")
                        : "Stop there. Only --require protects the grid.");
        steps.add("This was a dry run, so nothing was changed.");
        return report(ExitCode.DONE, steps);
    }

    /** @param restarts null if {@code up} does not run the members */
    SecuringReport run(Runnable setUpUsers, @Nullable RestartRequest restarts, BooleanSupplier cancelled)
            throws InterruptedException, IOException {
        Set<Mode> restartedIn = new HashSet<>();
        String withoutBlock = null;
        while (!cancelled.getAsBoolean()) {
            SecuringStep step = settled(restarts == null ? FOLLOW_COPY : FOLLOW_OWN, cancelled);
            if (cancelled.getAsBoolean()) {
                break;
            }
            switch (step) {
                case MISMATCH, UNKNOWN_MEMBERS, AWAIT_MODE, MOVE_CLIENTS, DONE -> {
                    return stopAt(step);
                }
                case SET_ACCEPT -> {
                    withoutBlock = Files.readString(folder.throughlineYaml());
                    prepare(setUpUsers);
                    set(Mode.ACCEPT);
                }
                case SET_PREFER -> {
                    provideAdministrator(setUpUsers);
                    set(Mode.PREFER);
                }
                case SET_REQUIRE -> {
                    if (!require) {
                        return stopAt(step);
                    }
                    provideAdministrator(setUpUsers);
                    set(Mode.REQUIRE);
                }
                case RESTART -> {
                    if (withoutBlock == null && folder.mode() == Mode.ACCEPT) {
                        prepare(setUpUsers);
                    }
                    if (restarts == null || !restartedIn.add(folder.mode())) {
                        return stopAt(step);
                    }
                    RestartOutcome outcome = restarts.send(false, progress, cancelled);
                    if (outcome.exitCode() != ExitCode.DONE) {
                        return failed(outcome, withoutBlock);
                    }
                    withoutBlock = null;
                }
            }
            if (!members.stream().allMatch(MemberProtection::isKnown)) {
                // Only the operator can tell when these members have the new mode.
                return stopAt(step == SecuringStep.SET_REQUIRE ? SecuringStep.AWAIT_MODE : SecuringStep.RESTART);
            }
        }
        return report(ExitCode.INTERRUPTED, List.of("This command was interrupted. Run it again to go on."));
    }

    private SecuringReport failed(RestartOutcome outcome, @Nullable String withoutBlock) {
        look();
        if (outcome.exitCode() == ExitCode.NO && withoutBlock != null) {
            // No member was stopped, so none has read the block.
            WholeFile.write(folder.throughlineYaml(), withoutBlock);
            return report(ExitCode.NO, List.of(outcome.text(), "The block security was taken out again."));
        }
        return report(outcome.exitCode(), List.of(outcome.text(), AGAIN));
    }

    private void prepare(Runnable setUpUsers) {
        folder.provideCertificates(source.memberAddresses()).forEach(done -> progress.step("", done));
        provideAdministrator(setUpUsers);
    }

    private void provideAdministrator(Runnable setUpUsers) {
        if (!folder.hasAdministrator()) {
            progress.step("", "creating the users' groups and the administrator");
            folder.providePassword();
            setUpUsers.run();
        }
    }

    private void set(Mode mode) {
        folder.setMode(mode);
        progress.step("", "set the mode " + mode.key() + " in " + folder.throughlineYaml());
    }

    /** Gives the members time to read the file, and a busy member another chance to answer. */
    private SecuringStep settled(Duration patience, BooleanSupplier cancelled) throws InterruptedException {
        Deadline deadline = Deadline.after(patience);
        SecuringStep step = look();
        for (boolean told = false;
                (step == SecuringStep.AWAIT_MODE || step == SecuringStep.UNKNOWN_MEMBERS)
                        && !deadline.hasPassed()
                        && !cancelled.getAsBoolean();
                told = true) {
            if (!told) {
                progress.step("", "waiting for every member to confirm the mode");
            }
            Thread.sleep(LOOK_EVERY_MILLIS);
            step = look();
        }
        return step;
    }

    /** It connects anew, because the mode decides how. */
    private SecuringStep look() {
        try (Members all = RunningGrid.of(source, Caller.OWNER).members()) {
            members = all.now().stream().map(Securing::protectionOf).toList();
        }
        return SecuringStep.next(folder.mode(), members, force);
    }

    private static MemberProtection protectionOf(Members.Member member) {
        MemberPages pages = member.pages();
        return pages == null
                ? MemberProtection.unknown(member.name(), member.absence())
                : MemberProtection.of(member.name(), pages);
    }

    private SecuringReport stopAt(SecuringStep step) {
        boolean asked = step == SecuringStep.DONE
                || (!require && (step == SecuringStep.MOVE_CLIENTS || step == SecuringStep.SET_REQUIRE));
        return report(asked ? ExitCode.DONE : ExitCode.NO, advice(step));
    }

    private List<String> advice(SecuringStep step) {
        String copy = "Copy " + folder.throughlineYaml() + (folder.mode() == Mode.ACCEPT ? ", " + tlsFiles() : "")
                + " to the same places on every member's machine.";
        return switch (step) {
            case MISMATCH ->
                List.of(
                        folder.throughlineYaml()
                                + " does not fit the members. If it is an outdated copy, use the current one. If a member is off, set security.mode to accept.",
                        AGAIN);
            case UNKNOWN_MEMBERS ->
                List.of(
                        "A member does not tell its state. Start those that are missing, and run this command again.",
                        "Embedded members never tell. For them, --force takes one step each time, on your word that they have taken the previous one.",
                        "If the whole grid is stopped, use 'grid-member init --secure --apply' or './grid up --secure'.");
            case RESTART ->
                List.of(
                        copy,
                        "Restart the members one at a time, with this release. Wait until all are ready before you stop the next.",
                        AGAIN);
            case AWAIT_MODE -> List.of(copy + " The members need no restart for this.", AGAIN);
            case MOVE_CLIENTS ->
                withLogin(
                        "Move the listed clients to TLS and a login, and then run './grid secure --require'. With --force, that closes their connections.");
            case SET_REQUIRE ->
                withLogin(
                        "No unprotected client is connected now. Check Prometheus and programs that run only now and then, and run './grid secure --require'.");
            case DONE -> withLogin(NEW_PASSWORD);
            case SET_ACCEPT, SET_PREFER -> List.of(AGAIN);
        };
    }

    private List<String> withLogin(String last) {
        return Stream.concat(LoginSnippets.of(folder).advice().stream(), Stream.of(last))
                .toList();
    }

    private String tlsFiles() {
        Certificates files = folder.certificates().files();
        return files.authority() + ", " + files.certificate() + " and " + files.key();
    }

    private SecuringReport report(ExitCode exitCode, List<String> next) {
        return new SecuringReport(exitCode, folder.mode(), members, next);
    }
}
