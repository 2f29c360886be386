package io.throughline.cli.running;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.admin.Inspection;
import io.throughline.cli.client.Caller;
import io.throughline.cli.client.Failure;
import io.throughline.cli.client.GridClients;
import io.throughline.cli.client.MemberAccess;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.shards.RightsCheck;
import io.throughline.cli.source.GridSource;
import io.throughline.cli.source.Members;
import io.throughline.cli.source.ShardSearch;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.admin.MapStorage;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.hazelcast.node.RawEntries;
import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A grid that a command talks to, whether {@code ./grid up} runs it or somebody else does. Thread-safe. */
public final class RunningGrid {

    private static final Duration FAILOVER = Duration.ofSeconds(10);

    private final Map<String, GridMapConfig> userTables = new ConcurrentHashMap<>();
    private final GridSource source;
    private final Caller caller;
    private final GridConfig config;
    private @Nullable GridConfig current;

    private RunningGrid(GridSource source, Caller caller) {
        this.source = source;
        this.caller = caller;
        this.config = caller.config(source.throughlineYaml());
    }

    /** @throws CommandFailed if the grid is known to be stopped, or its throughline.yaml can't be used */
    public static RunningGrid of(GridSource source, Caller caller) {
        source.requireNotStopped();
        return new RunningGrid(source, caller);
    }

    /** @throws CommandFailed if there is no grid in the folder, or it was stopped */
    public static RunningGrid in(GridDirectory directory) {
        return of(GridSource.in(directory.path(), Map.of()), Caller.OWNER);
    }

    /**
     * Reads a throughline.yaml. No command needs the owner's password, so that file may be absent.
     *
     * @throws CommandFailed if it can't be used
     */
    public static GridConfig read(Path throughlineYaml) {
        return Caller.OWNER.config(throughlineYaml);
    }

    public GridSource source() {
        return source;
    }

    /** Returns its throughline.yaml, with the command's own role and with the shards that the grid had at the first call. */
    public synchronized GridConfig config() {
        if (current == null) {
            current = ShardSearch.current(config);
        }
        return current;
    }

    /** The caller closes the result. */
    public Members members() {
        return source.members(config.members(), access());
    }

    private MemberAccess access() {
        return caller.access(source.throughlineYaml());
    }

    /**
     * For a command that reads the shards itself.
     *
     * @throws CommandFailed if a user was named who cannot log in there, or lacks the right
     */
    public void require(Right right, List<GridMapConfig> maps) {
        if (caller.isNamed()) {
            new RightsCheck(config()).require(right, maps);
        }
    }

    /** For an application's client, connected to every member. */
    public ClientConfig clientConfig() {
        return access().login().applyTo(withoutLogin());
    }

    private ClientConfig withoutLogin() {
        return GridClients.config(source.memberAddresses()).setClusterName(source.cluster());
    }

    /** @throws CommandFailed if no member answers */
    public HazelcastInstance connect() {
        return access().connect(withoutLogin(), source.adviceWithoutMembers());
    }

    /** Like {@link #connect}, but the client's queries see only memory, also in maps with {@code whole-map-calls: stored}. */
    public HazelcastInstance connectToMemory() {
        return access().connect(withoutLogin().addLabel(RawEntries.MEMORY_LABEL), source.adviceWithoutMembers());
    }

    /** For one operation: quicker to start than {@link #connect}. */
    public HazelcastInstance connectForOneOperation() {
        return access().connect(
                        GridClients.configForOneOperation(source.memberAddresses())
                                .setClusterName(source.cluster()),
                        source.adviceWithoutMembers());
    }

    /**
     * Parses a key from the command line.
     *
     * @throws CommandFailed if the grid has no such map, or the text is no key of its {@code key-format}
     */
    public Object key(String map, String text) {
        try {
            return KeyType.of(map(map)).parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "In map '" + map + "', " + e.getMessage() + ".", e);
        }
    }

    /** @throws CommandFailed if the grid has no such map */
    public Table table(String map) {
        return Tables.of(map(map));
    }

    /**
     * Returns a map's settings. For a map on a user's table, the first call asks the shard for the table's columns.
     *
     * @throws CommandFailed if the grid has no such map, or its table cannot be looked up
     */
    public GridMapConfig map(String name) {
        GridMapConfig declared = declared(name);
        try {
            return declared.hasUserTable()
                    ? userTables.computeIfAbsent(name, absent -> Inspection.lookUp(config(), declared, FAILOVER))
                    : declared;
        } catch (StartRefusedException e) {
            require(Right.READ, List.of(declared));
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "The table of map '" + name + "' cannot be used"
                            + CodedMessage.of(e)
                                    .map(coded -> " (" + coded.code() + "):")
                                    .orElse(":")
                            + String.valueOf(e.getMessage()).replaceFirst(".*", ""),
                    e);
        }
    }

    /** @throws CommandFailed if the application's settings keep the map in memory, which only the members know */
    public void requireStored(HazelcastInstance client, String map) {
        Optional<String> obstacle = whyNotStored(client, map);
        if (obstacle.isPresent()) {
            throw new CommandFailed(ExitCode.USAGE, "Nothing was done: " + obstacle.get() + ".");
        }
    }

    /** @throws CommandFailed if no member answers */
    public Optional<String> whyNotStored(HazelcastInstance client, String map) {
        try {
            return MapStorage.whyNotStored(client, config, map);
        } catch (HazelcastException e) {
            if (Failure.of(e).isDenial()) {
                System.err.println("warning: only an administrator can ask whether the members store map '" + map
                        + "' or keep it in memory. './grid status' shows that.");
                return Optional.empty();
            }
            throw new CommandFailed(ExitCode.FAILED, "Nothing was done, because " + e.getMessage() + ".", e);
        }
    }

    /** Like {@link #map}, but asks no shard. */
    public GridMapConfig declared(String name) {
        return declared(config, name);
    }

    /** @throws CommandFailed if the file declares no such map */
    public static GridMapConfig declared(GridConfig config, String name) {
        return config.map(name)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.USAGE,
                        config.patterns().matching(name).isPresent()
                                ? "Nothing was done, because " + config.missing(name) + "."
                                : "The grid has no map '" + name + "', only "
                                        + config.tables().stream()
                                                .map(GridMapConfig::name)
                                                .collect(Collectors.joining(", "))
                                        + " (" + config.file() + ")."));
    }
}
