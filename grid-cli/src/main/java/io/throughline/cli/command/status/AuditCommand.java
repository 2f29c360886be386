package io.throughline.cli.command.status;

import com.hazelcast.config.Config;
import com.hazelcast.config.YamlConfigBuilder;
import com.hazelcast.core.DistributedObject;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.admin.Inspection;
import io.throughline.cli.audit.Audit;
import io.throughline.cli.audit.AuditConnections;
import io.throughline.cli.audit.AuditResult;
import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.ExistingMaps;
import io.throughline.cli.shards.ShardWarnings;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Right;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "audit",
        description = {
            "Checks that the members' memory, the primaries and the standbys agree.",
            "The grid keeps serving during the audit. A difference is reported only if it lasts longer"
                    + " than the map's time to live.",
            "For a map with the format any, it also reads every value, and reports damaged rows and missing Compact schemas.",
            "The exit code is 0 if everything agrees, 1 if something differs, and 6 if some data could"
                    + " not be compared."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid audit",
            "  ./grid audit --config /etc/throughline",
            "  ./grid audit --map documents --partitions 0-9,73 --values",
            "  ./grid audit --repair                     evict entries that differ from their rows",
            "  ./grid audit --json | jq '.differences[]'"
        })
public final class AuditCommand implements Callable<Integer> {

    @Mixin
    private GridAccessOptions grid = new GridAccessOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Option(
            names = "--map",
            paramLabel = "MAP",
            description = "Check only this map. You can repeat the option. Default: all maps.")
    private List<String> maps = List.of();

    @Option(
            names = "--partitions",
            paramLabel = "LIST",
            defaultValue = "",
            description = "Check only these partitions, such as 0-9,73. Rows are selected by their partition"
                    + " column. Default: all partitions.")
    private String partitions = "";

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "How long to wait for a standby that is down or behind. Default: ${DEFAULT-VALUE}")
    private int wait;

    @Option(
            names = "--values",
            description = "Show the first characters of each value, as well as its length and hash.")
    private boolean values;

    @Option(
            names = "--repair",
            description = "Evict the entries in memory that differ from their rows. No row is changed.")
    private boolean repair;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws InterruptedException, IOException {
        RunningGrid running = grid.running();
        running.require(
                repair ? Right.WRITE : Right.READ,
                maps.isEmpty()
                        ? running.config().tables()
                        : maps.stream().map(running::declared).toList());
        List<GridMapConfig> named = maps.stream().distinct().map(running::map).toList();
        Set<Integer> wanted = PartitionList.parse(partitions, running.config().partitions());
        if (named.isEmpty()) {
            ShardWarnings.ofUndeclaredTables(running.config()).ifPresent(Screen.of(spec.commandLine())::sayRaw);
        }
        Path hazelcastYaml = running.source().configFolder().resolve("hazelcast.yaml");
        Config hazelcast = new YamlConfigBuilder(hazelcastYaml.toString()).build();
        Duration patience = Duration.ofSeconds(Math.max(0, wait));
        Map<String, AuditResult> results = new LinkedHashMap<>();
        HazelcastInstance client = running.connectToMemory();
        try (AuditConnections connections = new AuditConnections(running, patience)) {
            ExistingMaps audited =
                    named.isEmpty() ? allMaps(running.config(), client, patience) : new ExistingMaps(named, Map.of());
            if (!audited.unread().isEmpty()) {
                results.put("*", new AuditResult(0, 0, 0, 0, List.of(), List.of(), audited.unread(), Duration.ZERO));
            }
            for (GridMapConfig map : audited.maps()) {
                try {
                    running.map(map.name());
                } catch (CommandFailed unusable) {
                    Map<String, String> reason = Map.of("map " + map.name(), String.valueOf(unusable.getMessage()));
                    results.put(map.name(), new AuditResult(0, 0, 0, 0, List.of(), List.of(), reason, Duration.ZERO));
                    continue;
                }
                Duration timeToLive = Inspection.timeInMemory(hazelcast, running.config(), map);
                Audit.Options options = new Audit.Options(wanted, timeToLive, values, repair);
                results.put(
                        map.name(),
                        new Audit(
                                        running,
                                        client,
                                        connections,
                                        running.map(map.name()),
                                        options,
                                        ProgressLine.onStandardError())
                                .run());
            }
        } finally {
            client.shutdown();
        }
        AuditText text = new AuditText(results);
        if (json.wanted()) {
            json.print(text.toJson());
        } else {
            text.print(Screen.of(spec.commandLine()));
        }
        return exitCode(AuditResult.sum(results.values())).status();
    }

    /** A pattern's map that has entries in memory and no row differs too, so the members are asked as well as the shards. */
    private static ExistingMaps allMaps(GridConfig config, HazelcastInstance client, Duration patience) {
        if (config.patterns().isEmpty()) {
            return ExistingMaps.declaredIn(config);
        }
        List<String> inMemory = client.getDistributedObjects().stream()
                .filter(object -> object instanceof IMap)
                .map(DistributedObject::getName)
                .toList();
        return ExistingMaps.find(config, patience).and(inMemory, config);
    }

    private static ExitCode exitCode(AuditResult result) {
        if (!result.differences().isEmpty()) {
            return ExitCode.NO;
        }
        return result.complete() ? ExitCode.DONE : ExitCode.FAILED;
    }
}
