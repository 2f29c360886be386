package io.throughline.mapstore.member;

import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.hazelcast.node.MapConfigs;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.table.entries.SharedTable;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once of each map that stays in memory and has rows. They come from the time when it was stored, from SQL, or from a resilient client
 * that wrote to a shard. One thread at a time may run this.
 */
final class UnservedRows implements Runnable {

    private static final Logger log = LoggerFactory.getLogger(UnservedRows.class);

    private static final Duration BETWEEN_SEARCHES = Duration.ofMinutes(1);

    private final GridConfig grid;
    private final MapConfigs settings;
    private final SharedTable table;
    private final List<ShardPool> shards;
    private final Set<String> reported = new HashSet<>();
    private Set<String> searched = Set.of();
    private Deadline nextSearch = Deadline.now();

    UnservedRows(GridConfig grid, MapConfigs settings, SharedTable table, List<ShardPool> shards) {
        this.grid = grid;
        this.settings = settings;
        this.table = table;
        this.shards = shards;
    }

    /** Asks the shards only while such a map is in use. */
    @Override
    public void run() {
        Set<String> inMemory = settings.createdMaps().stream()
                .filter(map ->
                        !reported.contains(map) && grid.whyLeftInMemory(map).isPresent())
                .collect(Collectors.toSet());
        if (!inMemory.isEmpty() && (!searched.containsAll(inMemory) || nextSearch.hasPassed())) {
            searched = inMemory;
            nextSearch = Deadline.after(BETWEEN_SEARCHES);
            shards.forEach(this::search);
        }
    }

    private void search(ShardPool shard) {
        try (ShardConnection connection = shard.connect()) {
            for (String map : table.maps(connection.jdbc())) {
                if (searched.contains(map) && reported.add(map)) {
                    log.warn(
                            "{} has rows that no member reads: {}. Otherwise delete the rows, which would come back if the map were stored again",
                            table.name(),
                            grid.missing(map));
                }
            }
        } catch (SQLException failure) {
            log.debug(
                    "{} is asked again later for the maps of {}: {}",
                    shard.shard(),
                    table.name(),
                    failure.getMessage());
        }
    }
}
