package io.throughline.cli.transfer.exporting;

import io.throughline.admin.SingleServer;
import io.throughline.cli.shards.ExistingMaps;
import io.throughline.cli.shards.KnownRoutes;
import io.throughline.cli.shards.ShardExpiry;
import io.throughline.cli.shards.ShardWarnings;
import io.throughline.cli.shards.StoredSchemas;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.compact.SchemaRows;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.entries.SharedTable;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One shard as it was at an earlier moment. Its name, routes, columns and Compact schemas all come from the copy. Those routes name the
 * live servers, so they only tell which partitions the shard had, and every connection comes from {@link CopyServer}. Thread-safe.
 */
public final class RestoredCopy implements ExportSource {

    private final GridConfig config;
    private final CopyServer server;
    private final String shard;
    private final Placement placement;

    private RestoredCopy(GridConfig config, CopyServer server, String shard, Placement placement) {
        this.config = config;
        this.server = server;
        this.shard = shard;
        this.placement = placement;
    }

    /** @throws CommandFailed if the server cannot be read, or is no restored copy of a shard */
    public static RestoredCopy at(HostAndPort address, GridConfig config) {
        CopyServer server = new CopyServer(config, address);
        return server.ask(connection -> {
            String shard = SingleServer.shard(connection)
                    .orElseThrow(() -> new SQLException(
                            "its database belongs to no grid. Check the address, or restore a later moment"));
            Placement placement = KnownRoutes.on(connection, config);
            int partitions = placement.shardMap().partitionCount();
            if (partitions != config.partitions()) {
                throw new SQLException("its grid has " + partitions + " partitions, but " + config.file() + " has "
                        + config.partitions() + ". Use the file of the copy's grid");
            }
            return new RestoredCopy(config, server, shard, placement);
        });
    }

    /** Returns the declared maps whose tables the copy has, and the maps of patterns that have rows in it. */
    public ExistingMaps maps(Consumer<String> say) {
        return server.ask(connection -> {
            ShardWarnings.ofUndeclaredTables(connection, config).ifPresent(say);
            List<GridMapConfig> maps = new ArrayList<>();
            for (GridMapConfig map : config.maps()) {
                if (map.isOn(shard) && hasTable(connection, map)) {
                    maps.add(map);
                }
            }
            for (GridMapConfig pattern : config.patterns().declarations()) {
                if (hasTable(connection, pattern)) {
                    new SharedTable(pattern.schema())
                            .maps(connection)
                            .forEach(name -> config.map(name).ifPresent(maps::add));
                }
            }
            return new ExistingMaps(maps.stream().distinct().toList(), Map.of());
        });
    }

    private static boolean hasTable(Connection connection, GridMapConfig map) throws SQLException {
        UserTableConfig own = map.userTable();
        return Queries.holds(connection, "SELECT to_regclass(?) IS NOT NULL", own == null ? map.table() : own.table());
    }

    /** @throws CommandFailed if the copy lacks the map's table, or it cannot be read as throughline.yaml declares it */
    public Table table(GridMapConfig declared, Consumer<String> say) {
        if (!declared.isOn(shard)) {
            throw lacks("The table of map '" + declared.name() + "' is on "
                    + config.shardsOfUserTables().get(declared.name()) + ".");
        }
        return server.ask(connection -> {
            Table table = Tables.of(SingleServer.lookUp(connection, config, declared));
            // A missing right or a lasting lock shows here, before the file is made.
            Queries.execute(connection, "SELECT FROM " + table.name() + " LIMIT 0");
            try {
                ShardExpiry.check(connection, table);
            } catch (CommandFailed e) {
                throw new CommandFailed(
                        ExitCode.FAILED,
                        "At the copy's moment, map '" + table.map() + "' had another entry-ttl or other semantics. "
                                + CopyServer.FILE_OF_THAT_TIME,
                        e);
            }
            ShardWarnings.ofInterceptors(connection, declared).ifPresent(say);
            if (declared.sharesTable()
                    && !new SharedTable(declared.schema()).maps(connection).contains(declared.name())) {
                say.accept("warning: the copy has no entries of map '" + declared.name() + "'. --list shows its maps.");
            }
            return table;
        });
    }

    /**
     * Limits a choice to the partitions that the copy's shard had, and says what that leaves out.
     *
     * @throws CommandFailed if a key or partition that was named was on another shard
     */
    public KeyChoice narrow(Table table, KeyChoice choice, Consumer<String> say) {
        Map<Boolean, List<Share>> byPresence = shares(table, choice.partitions()).stream()
                .collect(Collectors.partitioningBy(share -> share.shard().equals(shard)));
        List<Share> here = byPresence.getOrDefault(true, List.of());
        List<Share> elsewhere = byPresence.getOrDefault(false, List.of());
        String named = elsewhere.stream()
                .flatMap(share ->
                        choice.namedIn(share.partitions()).map(what -> share.shard() + " had " + what).stream())
                .collect(Collectors.joining("; "));
        if (!named.isEmpty()) {
            throw lacks("At its moment, " + named + ".");
        }
        String others = elsewhere.stream().map(Share::shard).collect(Collectors.joining(", "));
        if (here.isEmpty()) {
            throw lacks("At its moment, all partitions were on " + others + ".");
        }
        if (!elsewhere.isEmpty()) {
            say.accept("warning: this is a copy of " + shard + ", so the file lacks the keys that were on " + others
                    + ". Export a copy of each shard to get them all.");
        }
        if (table.config().hasUserTable() && choice.namesPartitions()) {
            say.accept("warning: map '" + table.map() + "' is on your own table, whose rows never move with their"
                    + " partitions. Do not import this file to fill the partitions that another shard has lost.");
        }
        return choice.within(here.get(0).partitions());
    }

    private CommandFailed lacks(String reason) {
        return new CommandFailed(
                ExitCode.USAGE,
                "Nothing was exported, because this is a copy of " + shard + ". " + reason
                        + " Export those rows from a copy of their own shard.");
    }

    @Override
    public Placement placement() {
        return placement;
    }

    @Override
    public Connection connect(Share share) throws SQLException {
        if (!share.shard().equals(shard)) {
            throw new IllegalArgumentException("a copy of " + shard + " has no rows of " + share.shard());
        }
        return server.connect();
    }

    @Override
    public boolean follow(Share share, SQLException failure) {
        return false;
    }

    @Override
    public <T> List<T> read(Table table, Set<Integer> partitions, KnownRoutes.Reading<T> reading) {
        List<T> results = new ArrayList<>();
        try {
            for (Share share : shares(table, partitions)) {
                results.add(reading.of(share));
            }
        } catch (SQLException e) {
            throw server.unreadable(e);
        }
        return results;
    }

    /** Members give every schema to every shard. */
    @Override
    public StoredSchemas schemas() {
        return StoredSchemas.from(found -> {
            try (Connection connection = server.connect()) {
                SchemaRows.read(connection).forEach(found);
            }
        });
    }

    @Override
    public String inCheckpoint() {
        return " from " + server.identity();
    }

    @Override
    public String adviceOnDamage(Table table) {
        return "Restore another moment, or choose other keys or partitions. Both need --restart.";
    }
}
