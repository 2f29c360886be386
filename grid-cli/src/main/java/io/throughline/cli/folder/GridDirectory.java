package io.throughline.cli.folder;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localmembers.MemberState;
import io.throughline.localpostgres.LocalShards;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/**
 * The folder of one grid and the paths in it.
 *
 * @param path absolute
 */
public record GridDirectory(Path path) {

    /** The name of the member that joins a small grid during a restart. */
    public static final String SPARE = "spare";

    private static final Set<String> OURS = Set.of(
            "config",
            "config-authority.key",
            "members",
            "postgres",
            "postgres.url",
            "postgres.url.new",
            "grid.json",
            "grid.json.new",
            "grid.lock",
            "up.log");

    public static GridDirectory at(Path folder) {
        return new GridDirectory(folder.toAbsolutePath().normalize());
    }

    /** hazelcast.yaml and throughline.yaml of the members. */
    public Path config() {
        return path.resolve("config");
    }

    public Path throughlineYaml() {
        return config().resolve("throughline.yaml");
    }

    public Path hazelcastYaml() {
        return config().resolve("hazelcast.yaml");
    }

    /** Data, logs and passwords of the shards. */
    public Path postgres() {
        return path.resolve("postgres");
    }

    /** Holds the URLs that {@code up --postgres} was given, without passwords. It exists once their servers are prepared. */
    public Path postgresUrls() {
        return path.resolve("postgres.url");
    }

    /** Becomes {@link #postgresUrls} when the preparation has succeeded. */
    public Path unpreparedPostgresUrls() {
        return path.resolve("postgres.url.new");
    }

    /** Whether {@code up --postgres} made this folder. Such a grid starts, stops and deletes no PostgreSQL server. */
    public boolean usesExistingPostgres() {
        return Files.exists(postgresUrls()) || Files.exists(unpreparedPostgresUrls());
    }

    /**
     * Passes also where the first {@code up} did not live to write grid.json.
     *
     * @throws CommandFailed if no grid was ever started in this folder: what is in it is someone else's
     */
    public void requireGrid() {
        if (!LocalShards.areIn(postgres()) && !usesExistingPostgres()) {
            refuseFolderOfInit(ExitCode.NOT_RUNNING);
            existingState();
        }
    }

    /** The log and the state of one member. */
    public Path member(String name) {
        return path.resolve("members").resolve(name);
    }

    /** The {@code host:port} of the spare member, while one is in the cluster. */
    public Optional<String> spareAddress() {
        return MemberState.read(member(SPARE).resolve("state.json"))
                .filter(spare -> ProcessHandle.of(spare.pid()).isPresent()
                        && MemberProcesses.of(this).containsKey(SPARE))
                .map(MemberState::member)
                .filter(address -> !address.isEmpty());
    }

    public Path stateFile() {
        return path.resolve("grid.json");
    }

    public Path lockFile() {
        return path.resolve("grid.lock");
    }

    /** What a detached {@code up} prints. */
    public Path upLog() {
        return path.resolve("up.log");
    }

    /** Empty where no grid was ever started. */
    public Optional<GridState> state() {
        return GridState.read(stateFile());
    }

    /** @throws CommandFailed if there is no grid in this folder */
    public GridState existingState() {
        return state().orElseThrow(() -> new CommandFailed(
                ExitCode.NOT_RUNNING,
                "There is no grid in " + path + ". Start one with './grid up', or name another folder with --dir or"
                        + " GRID_DIR."));
    }

    /**
     * Makes the folder, or checks that it is ours or empty.
     *
     * @throws CommandFailed if it is neither, or can't be written
     */
    public void open() {
        refuseForeign();
        try {
            Files.createDirectories(path);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, path + " can't be made: " + e, e);
        }
        if (!Files.isWritable(path)) {
            throw new CommandFailed(
                    ExitCode.FAILED, path + " can't be written by this user. Name another folder with --dir.");
        }
        state();
    }

    /** @throws CommandFailed if the folder exists, and is neither ours nor empty */
    public void refuseForeign() {
        if (!Files.exists(path)) {
            return;
        }
        if (!Files.isDirectory(path)) {
            throw new CommandFailed(
                    ExitCode.FAILED, path + " is a file, not a folder. Name another with --dir or GRID_DIR.");
        }
        refuseFolderOfInit(ExitCode.FAILED);
        List<String> strangers = strangers();
        if (!strangers.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    path + " holds something that is not a grid's (" + strangers.get(0)
                            + "). Name an empty or a new folder with --dir or GRID_DIR.");
        }
    }

    private void refuseFolderOfInit(ExitCode exitCode) {
        if (Files.exists(path.resolve("throughline.yaml")) && !Files.exists(stateFile())) {
            throw new CommandFailed(
                    exitCode,
                    path
                            + " is the configuration of a grid that './grid up' did not make, so up, restart, down, logs and destroy"
                            + " don't apply to it. 'grid-member --config " + path + "' starts a member of that grid.");
        }
    }

    /** Removes what belongs to the grid, wherever its data is, and the folder if nothing else is in it. */
    public void delete() {
        LocalShards.delete(postgres());
        for (String name : OURS) {
            deleteTree(path.resolve(name));
        }
        if (strangers().isEmpty()) {
            deleteTree(path);
        }
    }

    private List<String> strangers() {
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> !OURS.contains(name))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, path + " can't be read: " + e, e);
        }
    }

    private static void deleteTree(Path root) {
        try {
            PathUtils.delete(root);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, root + " can't be deleted: " + e, e);
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
