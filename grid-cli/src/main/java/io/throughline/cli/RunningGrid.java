package io.throughline.cli;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.cli.client.GridClients;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.source.GridSource;
import io.throughline.cli.source.Members;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.admin.Inspection;
import io.throughline.mapstore.admin.MapStorage;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridConfigReader;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.hazelcast.access.RawEntries;
import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.table.Table;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** A grid that a command talks to, whether {@code ./grid up} runs it or somebody else does. Thread-safe. */
public final class RunningGrid {

    private static final Duration FAILOVER = Duration.ofSeconds(10);

    private final Map<String, GridMapConfig> userTables = new ConcurrentHashMap<>();
    private final GridSource source;
    private final GridConfig config;

    private RunningGrid(GridSource source) {
        this.source = source;
        this.config = read(source.configFolder().resolve("throughline.yaml"));
    }

    /** @throws CommandFailed if the grid is known to be stopped, or its throughline.yaml can't be used */
    public static RunningGrid of(GridSource source) {
        source.requireNotStopped();
        return new RunningGrid(source);
    }

    /** @throws CommandFailed if there is no grid in the folder, or it was stopped */
    public static RunningGrid in(GridDirectory directory) {
        return of(GridSource.in(directory.path(), Map.of()));
    }

    /**
     * Reads a throughline.yaml. No command needs the owner's password, so that file may be absent.
     *
     * @throws CommandFailed if it can't be used
     */
    public static GridConfig read(Path throughlineYaml) {
        try {
            return new GridConfigReader().readWithoutMigration(throughlineYaml);
        } catch (GridConfigException e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    public GridSource source() {
        return source;
    }

    /** Its throughline.yaml: shards, maps, and the role that reads and writes rows. */
    public GridConfig config() {
        return config;
    }

    /** The caller closes the result. */
    public Members members() {
        return source.members(config.members());
    }

    /** For an application's client, connected to every member. */
    public ClientConfig clientConfig() {
        return GridClients.config(source.memberAddresses()).setClusterName(source.cluster());
    }

    /** @throws CommandFailed if no member answers */
    public HazelcastInstance connect() {
        return GridClients.connect(clientConfig(), source.adviceWithoutMembers());
    }

    /** Like {@link #connect}, but the client's queries see only memory, also in maps with {@code whole-map-calls: stored}. */
    public HazelcastInstance connectToMemory() {
        return GridClients.connect(clientConfig().addLabel(RawEntries.MEMORY_LABEL), source.adviceWithoutMembers());
    }

    /** For one operation: quicker to start than {@link #connect}. */
    public HazelcastInstance connectForOneOperation() {
        return GridClients.connect(
                GridClients.configForOneOperation(source.memberAddresses()).setClusterName(source.cluster()),
                source.adviceWithoutMembers());
    }

    /**
     * Parses a key from the command line.
     *
     * @throws CommandFailed if the grid has no such map, or the text is no key of its {@code key-format}
     */
    public Object key(String map, String text) {
        try {
            return KeyType.of(map(map).keyFormat()).parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "In map '" + map + "', " + e.getMessage() + ".", e);
        }
    }

    /** @throws CommandFailed if the grid has no such map */
    public Table table(String map) {
        return Table.of(map(map));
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
                    ? userTables.computeIfAbsent(name, absent -> Inspection.lookUp(config, declared, FAILOVER))
                    : declared;
        } catch (StartRefusedException e) {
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
            throw new CommandFailed(ExitCode.FAILED, "Nothing was done, because " + e.getMessage() + ".", e);
        }
    }

    private GridMapConfig declared(String name) {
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
