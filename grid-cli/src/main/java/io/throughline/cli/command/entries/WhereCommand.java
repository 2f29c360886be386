package io.throughline.cli.command.entries;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.cli.client.PartitionPlace;
import io.throughline.cli.client.ShardLoads;
import io.throughline.cli.command.status.GridSurvey;
import io.throughline.cli.command.status.ShardStatus;
import io.throughline.cli.command.status.StatusJson;
import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.NodeState.Standby;
import io.throughline.cli.shards.RowLookup;
import io.throughline.cli.shards.RowLookup.RowCopy;
import io.throughline.cli.source.Members;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.config.ReadFrom;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.json.Json;
import io.throughline.mapstore.table.RowSummary;
import io.throughline.mapstore.table.ScannedRow;
import io.throughline.mapstore.table.Table;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "where",
        description = {
            "Shows where a key is stored.",
            "It prints the key's partition and shard, the member that owns it, and the members that hold"
                    + " its backups. It also reads the key's row from the primary and from each standby, with its expiry time if it has one.",
            KeyHint.HELP
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid where a",
            "  ./grid where --map documents d1 --json",
            "  ./grid where --map customers long:17"
        })
public final class WhereCommand implements Callable<Integer> {

    static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    @Mixin
    private GridAccessOptions grid = new GridAccessOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Option(
            names = "--map",
            paramLabel = "MAP",
            defaultValue = "kv",
            description = "The name of the map. Default: ${DEFAULT-VALUE}")
    private String map = "kv";

    @Parameters(index = "0", paramLabel = "KEY", description = "The key to look up. It need not exist.")
    private String key = "";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        RunningGrid running = grid.running();
        running.require(Right.READ, List.of(running.declared(map)));
        Table table = running.table(map);
        Object parsed = running.key(map, key);
        PartitionPlace place;
        HazelcastInstance client = running.connectForOneOperation();
        try {
            running.requireStored(client, map);
            place = PartitionPlace.of(client, parsed);
        } finally {
            client.getLifecycleService().terminate();
        }
        RowLookup.OnShard lookup =
                new RowLookup(running.config(), table).onAllNodes(place.partition(), key, running.source()::nodes);
        ShardConfig owner = lookup.shard();
        String shard = owner.name();
        Map<String, RowLookup.Found> rows = lookup.rows();
        Optional<ShardStatus> read = Optional.empty();
        // A user may not see the members' metrics or the standbys' lag.
        if (table.config().readFrom() != ReadFrom.PRIMARY && !grid.caller().isNamed()) {
            try (Members members = running.members()) {
                read = Optional.of(GridSurvey.shard(running, owner, ShardLoads.metricsOf(members.pages())));
            }
        }
        if (json.wanted()) {
            json.print(toJson(place, shard, rows, read));
        } else {
            Screen screen = Screen.of(spec.commandLine());
            print(screen, place, shard, rows, read);
            if (rows.values().stream().allMatch(found -> found.row().isEmpty())) {
                KeyHint.say(screen, table, key);
            }
        }
        return ExitCode.DONE.status();
    }

    /** @param read the shard, where members read this map's rows from its standbys */
    private static void print(
            Screen screen,
            PartitionPlace place,
            String shard,
            Map<String, RowLookup.Found> rows,
            Optional<ShardStatus> read) {
        screen.print("partition  " + place.partition());
        screen.print("owner      " + place.owner());
        screen.print("copies     " + place.copies());
        screen.print("shard      " + shard);
        read.ifPresent(loaded -> screen.print("loads      " + loaded.loads()));
        rows.forEach((node, found) -> {
            String freshness = read.flatMap(loaded -> loaded.standbyNamed(node).map(loaded::freshness))
                    .map(words -> ", " + words)
                    .orElse("");
            screen.printRaw(String.format(
                    Locale.ROOT,
                    "%-10s %s",
                    node,
                    found.row().map(row -> text(row, freshness)).orElse(found.remark() + freshness)));
        });
    }

    private static String text(RowCopy copy, String freshness) {
        RowSummary row = copy.row();
        String role = copy.role().name().toLowerCase(Locale.ROOT);
        String value = row.removed() ? "removed (tombstone)" : row.bytes() + " bytes: " + row.value();
        String end = ShownEnd.of(row).text();
        String expiry = end.isEmpty() ? "" : end + ", ";
        return role + freshness + (row.writtenAt() == null ? "" : ", written " + text(row.writtenAt())) + ", " + expiry
                + value;
    }

    private static @Nullable String text(@Nullable Instant time) {
        return time == null ? null : TIME.format(time);
    }

    private ObjectNode toJson(
            PartitionPlace place, String shard, Map<String, RowLookup.Found> rows, Optional<ShardStatus> read) {
        ObjectNode root = Json.object()
                .put("map", map)
                .put("key", key)
                .put("partition", place.partition())
                .put("owner", place.owner())
                .put("copies", place.copies())
                .put("shard", shard);
        read.map(ShardStatus::loads).ifPresent(loads -> StatusJson.addLoads(root, loads));
        rows.forEach((node, found) -> {
            ObjectNode entry = root.withArray("rows")
                    .addObject()
                    .put("node", node)
                    .put("present", found.row().isPresent())
                    .put("remark", found.remark());
            found.row().ifPresent(copy -> entry.put("role", copy.role().name().toLowerCase(Locale.ROOT)));
            found.row()
                    .map(RowCopy::row)
                    .ifPresent(row -> entry.put(
                                    "partition",
                                    row.partition() == ScannedRow.NO_PARTITION ? place.partition() : row.partition())
                            .put("writtenAt", text(row.writtenAt()))
                            .put("expiresAt", text(row.expiresAt()))
                            .put("maxIdleMillis", ShownEnd.of(row).maxIdleMillis())
                            .put("expired", row.expired())
                            .put("tombstone", row.removed())
                            .put("bytes", row.bytes())
                            .put("value", row.value()));
            read.ifPresent(loaded -> loaded.standbyNamed(node).ifPresent(standby -> {
                loaded.standby(standby).map(Standby::lagBytes).ifPresent(lag -> entry.put("lagBytes", lag));
                entry.put("readByMembers", standby.readByMembers());
            }));
        });
        return root;
    }
}
