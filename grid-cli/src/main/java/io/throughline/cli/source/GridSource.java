package io.throughline.cli.source;

import io.throughline.cli.client.MemberAccess;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.shards.ShardNode;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A folder that describes a grid. Everything in which the two kinds of grid differ for a command is behind this interface. */
public sealed interface GridSource permits UpFolder, InitFolder {

    /**
     * Tells the kind of a folder by what it holds.
     *
     * @param environment may have THROUGHLINE_MEMBERS, which replaces the member list of hazelcast.yaml as it does for grid-member
     * @throws CommandFailed if the folder describes no grid
     */
    static GridSource in(Path folder, Map<String, String> environment) {
        GridDirectory directory = GridDirectory.at(folder);
        Optional<GridState> state = directory.state();
        if (state.isPresent()) {
            return new UpFolder(directory, state.get());
        }
        Path path = directory.path();
        if (Files.isRegularFile(path)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    path + " is a file. Name the folder that holds hazelcast.yaml and throughline.yaml.");
        }
        if (Files.isDirectory(path) && !Files.isExecutable(path)) {
            throw new CommandFailed(
                    ExitCode.FAILED, path + " can't be read by this user. Run the command as the user who owns it.");
        }
        if (Files.exists(path.resolve("throughline.yaml"))) {
            return new InitFolder(path, environment.getOrDefault("THROUGHLINE_MEMBERS", ""));
        }
        throw new CommandFailed(
                ExitCode.NOT_RUNNING,
                "There is no grid in " + path + ": it has neither grid.json nor throughline.yaml. Name the folder that"
                        + " 'grid-member init' made with --config or THROUGHLINE_CONFIG. For a grid on this machine,"
                        + " start one with './grid up', or name its folder with --dir or GRID_DIR.");
    }

    /** The folder that the user named. */
    Path folder();

    /** The folder with hazelcast.yaml and throughline.yaml. */
    Path configFolder();

    default Path throughlineYaml() {
        return configFolder().resolve("throughline.yaml");
    }

    /** Hazelcast's cluster name. */
    String cluster();

    /** The {@code host:port} at which a client looks for members. */
    List<String> memberAddresses();

    /**
     * Opens the list of the members. The caller closes it.
     *
     * @param expected how many the grid is meant to have
     */
    Members members(int expected, MemberAccess access);

    /** Returns why the last start of a member has failed, if the folder knows that. */
    default Optional<String> refusalOf(String member) {
        return Optional.empty();
    }

    /** Describes a host that throughline.yaml lists for this shard. */
    ShardNode node(String shard, HostAndPort host);

    /** In the order of throughline.yaml. */
    default List<ShardNode> nodes(ShardConfig shard) {
        return shard.hosts().stream().map(host -> node(shard.name(), host)).toList();
    }

    /** Empty unless {@code ./grid up} made the grid. */
    Optional<Supervision> supervision();

    /** Whether the folder itself says that nothing runs. */
    boolean isStopped();

    /** @throws CommandFailed if the folder says that nothing runs */
    default void requireNotStopped() {
        if (isStopped()) {
            throw new CommandFailed(
                    ExitCode.NOT_RUNNING, "The grid in " + folder() + " is stopped. './grid up' starts it.");
        }
    }

    /** Whole sentences that say what to do when no member answers. */
    String adviceWithoutMembers();

    /**
     * What {@code ./grid up} is doing with a grid of its own.
     *
     * @param upPid 0 if no {@code up} watches over the grid
     */
    record Supervision(GridState.Phase phase, long upPid) {}
}
