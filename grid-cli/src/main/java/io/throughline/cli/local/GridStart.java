package io.throughline.cli.local;

import io.throughline.admin.GridUsers;
import io.throughline.cli.folder.FolderLock;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.folder.GridState.Phase;
import io.throughline.cli.source.ClusterName;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localmembers.MemberNotReadyException;
import io.throughline.localpostgres.LocalPostgresException;
import io.throughline.localpostgres.LocalPostgresException.Code;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.LocalShardsConfig;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.member.init.SecureFolder;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Brings a grid up step by step, and down again if a step fails. One use. */
public final class GridStart {

    private static final int MOST_MOVES = 3;

    private final LocalGridConfig config;
    private final GridDirectory directory;
    private final BooleanSupplier cancelled;
    private final Deque<Runnable> undo = new ArrayDeque<>();

    public GridStart(LocalGridConfig config, BooleanSupplier cancelled) {
        this.config = config;
        this.directory = config.directory();
        this.cancelled = cancelled;
    }

    /** @throws CommandFailed with the cause and the way out */
    public GridParts run() {
        try {
            return steps();
        } catch (RuntimeException e) {
            RuntimeException failure = explained(e);
            undo.forEach(step -> {
                try {
                    step.run();
                } catch (RuntimeException another) {
                    failure.addSuppressed(another);
                }
            });
            throw failure;
        }
    }

    private GridParts steps() {
        directory.open();
        FolderLock lock = FolderLock.take(directory);
        undo.push(lock::close);
        refuseUnprepared();
        PortClaims claims = new PortClaims();
        undo.push(claims::close);
        rewriteState(state -> state.startingBy(ProcessHandle.current().pid()));
        stopLeftOvers();
        undo.push(() -> rewriteState(GridState::stopped));
        LocalShards shards = directory.usesExistingPostgres() ? null : startShards();
        for (int left = MOST_MOVES; ; left--) {
            RunningMembers members = new RunningMembers(config, ports(claims));
            try {
                return start(new GridParts(directory, lock, claims, shards, members));
            } catch (MemberNotReadyException e) {
                members.stopAll();
                // A member of another grid on one's port ends whoever asks it to be let in, before that one is even
                // started.
                boolean taken = e.exitStatus().orElse(0) == io.throughline.member.process.ExitCode.PORT_IN_USE.status()
                        || claims.anyInUse();
                if (left == 0 || !taken) {
                    throw e;
                }
                // Another program took a port after it was found free. Its member moves, and all get to know it.
                claims.close();
            }
        }
    }

    private void refuseUnprepared() {
        if (Files.exists(directory.unpreparedPostgresUrls())) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "'./grid up --postgres' has not finished preparing the servers of the grid in " + directory
                            + ". Run it again, or remove the folder with './grid destroy'.");
        }
    }

    private GridParts start(GridParts parts) {
        Path withOwner = parts.renewFiles();
        parts.remember(Phase.STARTING);
        SecureFolder folder = SecureFolder.at(directory.config());
        boolean secure = folder.mode() != null;
        if (secure) {
            folder.provideCertificates(parts.members().addresses()).forEach(done -> tell("", done));
        }
        parts.members().runWith(SharedSettings.of(migrate(withOwner), ClusterName.of(directory)));
        if (secure && !folder.hasAdministrator()) {
            setUpUsers(folder, withOwner, parts.shards());
        }
        undo.push(parts.members()::stopAll);
        startMembers(parts.members());
        parts.remember(Phase.RUNNING);
        return parts;
    }

    private void setUpUsers(SecureFolder folder, Path withOwner, @Nullable LocalShards shards) {
        if (shards == null) {
            tell(
                    "",
                    "the grid has no administrator, or this folder lacks its password. './grid up --secure' makes both");
            return;
        }
        tell("", "creating the users' groups and the administrator");
        Administrator postgres = new Administrator(
                new Credentials("postgres", PasswordFile.read(shards.secrets().postgres())), null);
        new GridUsers(new GridConfigReader().read(withOwner), shard -> postgres)
                .setUp(folder.providePassword())
                .notes()
                .forEach(note -> tell("", note));
    }

    private void rewriteState(UnaryOperator<GridState> change) {
        directory.state().ifPresent(state -> change.apply(state).write(directory.stateFile()));
    }

    private void stopLeftOvers() {
        List<String> names = LeftOverMembers.stop(directory);
        if (!names.isEmpty()) {
            tell("", "stopped " + String.join(", ", names) + ", left over from an earlier ./grid up");
        }
    }

    /** Also when all is to be stopped: shards that an earlier up has left running can only be stopped once they are ours. */
    private LocalShards startShards() {
        LocalShards shards = LocalShards.start(LocalShardsConfig.in(directory.postgres())
                .withShards(config.shards())
                .withStopAtExit(false)
                .withProgress(config.progress()));
        undo.push(shards::close);
        return shards;
    }

    /** Those of the last time where they are free. */
    private List<Integer> ports(PortClaims claims) {
        List<Integer> remembered = directory.state().map(GridState::memberAddresses).orElse(List.of()).stream()
                .map(address -> Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)))
                .toList();
        List<Integer> ports = claims.take(config.members(), remembered, config.firstPort());
        for (int index = 0; index < Math.min(ports.size(), remembered.size()); index++) {
            if (!ports.get(index).equals(remembered.get(index))) {
                tell(
                        "member-" + (index + 1),
                        "port " + remembered.get(index) + " is taken by another program; moves to " + ports.get(index)
                                + ", for clients to know");
            }
        }
        return ports;
    }

    private GridConfig migrate(Path settings) {
        goOn();
        tell("", "bringing the schema up to date");
        try (Throughline opened = Throughline.open(settings)) {
            opened.mapsOutOfService()
                    .forEach((map, reason) ->
                            tell("", "map " + map + " has a problem, and the grid starts nevertheless: " + reason));
            return opened.config();
        }
    }

    private void startMembers(RunningMembers members) {
        goOn();
        tell("", "starting " + config.members() + (config.members() == 1 ? " member" : " members"));
        members.startAll(this::goOn);
        members.awaitReady(this::goOn, member -> tell(member.name(), "ready at " + members.addressOf(member)));
    }

    private void tell(String place, String step) {
        config.progress().step(place, step);
    }

    private void goOn() {
        if (cancelled.getAsBoolean()) {
            throw new CommandFailed(ExitCode.DONE, "Stopped while it started.");
        }
    }

    private static RuntimeException explained(RuntimeException e) {
        if (e instanceof LocalPostgresException postgres && postgres.code() == Code.FOLDER_IN_USE) {
            return new CommandFailed(ExitCode.BUSY, String.valueOf(e.getMessage()), e);
        }
        boolean saysItself = e instanceof LocalPostgresException
                || e instanceof GridConfigException
                || e instanceof StartRefusedException
                || e instanceof MemberNotReadyException
                || e instanceof UncheckedIOException;
        return saysItself ? new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e) : e;
    }
}
