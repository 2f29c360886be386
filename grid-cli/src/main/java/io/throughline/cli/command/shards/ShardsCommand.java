package io.throughline.cli.command.shards;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.admin.move.MoveException;
import io.throughline.admin.move.ShardSize;
import io.throughline.cli.command.status.ShownMove;
import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.shards.KnownRoutes;
import io.throughline.cli.shards.NodeConnections;
import io.throughline.cli.shards.RightsCheck;
import io.throughline.cli.shards.ServerErrors;
import io.throughline.cli.source.ShardSearch;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import io.throughline.cli.terminal.Sentence;
import io.throughline.cli.transfer.OnSignal;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.json.Json;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.RoutesTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = "shards",
        description = {
            "Shows the partitions, rows and bytes of each shard, and adds and removes shards.",
            "The grid keeps serving meanwhile. Each change shows its plan and asks first."
        },
        mixinStandardHelpOptions = true,
        subcommands = {
            ShardsEnable.class,
            ShardsAdd.class,
            ShardsRebalance.class,
            ShardsDrain.class,
            ShardsRemove.class,
            ShardsCancel.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid shards                   show the shards",
            "  ./grid shards enable            allow moves, once for each grid",
            "  ./grid shards add shard-3       add an empty shard",
            "  ./grid shards rebalance         give it its share of the partitions",
            "  ./grid shards drain shard-1     move all partitions off a shard",
            "  ./grid shards remove shard-1    take that shard out of the grid"
        })
public final class ShardsCommand implements Callable<Integer> {

    private static final int ANSWER_SECONDS = 10;

    @Mixin
    private GridAccessOptions grid = new GridAccessOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        Screen screen = Screen.of(spec.commandLine());
        ShardsSite site = ShardsSite.open(grid.folder().source(), screen);
        OnSignal signal = new OnSignal(site::close);
        try (site) {
            show(site, screen);
            return ExitCode.DONE.status();
        } catch (MoveException | StartRefusedException e) {
            throw new CommandFailed(ExitCode.FAILED, Sentence.of(String.valueOf(e.getMessage())), e);
        } finally {
            signal.forget();
        }
    }

    private void show(ShardsSite site, Screen screen) {
        GridConfig config =
                ShardSearch.current(grid.caller().config(site.source().throughlineYaml()));
        if (grid.caller().isNamed()) {
            new RightsCheck(config).require(Right.ADMINISTER, List.of());
        }
        Placement placement = placement(config);
        ShardSizes sizes = new ShardSizes(ShardSize.of(config, placement));
        Optional<ShownMove> move = ShownMove.among(site.askServers(config));
        if (json.wanted()) {
            ObjectNode root =
                    Json.object().put("enabled", placement.isEnabled()).put("version", placement.version());
            root.set("shards", sizes.toJson());
            root.set("move", move.map(ShownMove::toJson).orElse(null));
            json.print(root);
            return;
        }
        sizes.print(screen);
        config.shardsOfUserTables()
                .forEach((map, shard) ->
                        screen.printRaw("Your table of map " + map + " stays on " + shard + ", and is not counted."));
        move.ifPresent(shown -> screen.printRaw("Unfinished move: " + shown));
        if (!placement.isEnabled()) {
            screen.printRaw("These shards are fixed. './grid shards enable' lets you add and remove shards.");
        }
    }

    /** Connects to every shard, because each connection checks that the file describes this grid. */
    private static Placement placement(GridConfig config) {
        NodeConnections connections = NodeConnections.of(config);
        Placement newest = config.shards().stream()
                .map(shard -> ask(connections, shard, primary -> KnownRoutes.on(primary, config)))
                .max(Comparator.comparingLong(Placement::version))
                .orElseThrow();
        // The first answers may be older than a move that has happened meanwhile.
        for (ShardConfig shard : config.shards()) {
            if (newest.isEnabled() && ask(connections, shard, primary -> isRestored(primary, shard, newest))) {
                throw new CommandFailed(
                        ExitCode.FAILED,
                        shard.name()
                                + " was restored from before a move. Restore it to a later time, or see docs/operations/backup.md.");
            }
        }
        return newest;
    }

    private static boolean isRestored(Connection primary, ShardConfig shard, Placement newest) throws SQLException {
        Placement prepared = RoutesTable.readPrepared(primary).orElse(null);
        return newest.findsRestored(
                shard.name(), RoutesTable.read(primary).map(Placement::version).orElse(0L), prepared);
    }

    private interface Question<T> {
        T to(Connection primary) throws SQLException;
    }

    private static <T> T ask(NodeConnections connections, ShardConfig shard, Question<T> question) {
        try (Connection primary = connections.primary(shard, ANSWER_SECONDS)) {
            return question.to(primary);
        } catch (SQLException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    shard.name() + " cannot be read: " + Sentence.of(ServerErrors.explain(e))
                            + " './grid status' shows its servers.",
                    e);
        }
    }
}
