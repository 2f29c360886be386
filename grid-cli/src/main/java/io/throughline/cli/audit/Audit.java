package io.throughline.cli.audit;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.admin.CurrentShards;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.StoredSchemas;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares memory, primaries and standbys of one map while the grid runs. First what the members
 * hold with the primary's rows; then all rows of each shard with its standbys; then every key that differed once is looked
 * at again, as a write in the middle looks like a difference too. One use.
 */
public final class Audit {

    /** Of one shard: more would only be more of the same. */
    private static final int MOST_SUSPECTS = 10_000;

    /** Expired entries are swept, clocks read and answers sent within this. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private static final int MOST_TRIES = 3;

    /**
     * What to audit and how.
     *
     * @param partitions all where it is empty
     * @param timeToLive of the map's entries
     * @param withValues whether the beginning of values is shown
     * @param repair whether entries in memory that differ are evicted
     */
    public record Options(Set<Integer> partitions, Duration timeToLive, boolean withValues, boolean repair) {

        public Options {
            partitions = Set.copyOf(partitions);
        }
    }

    private final RunningGrid grid;
    private final AuditConnections connections;
    private final Options options;
    private final Table table;
    private final MemberEntries members;
    private final Table.Audit queries;
    private final int[] partitions;
    private final ProgressLine line;
    private final Map<ShardNodes, Set<String>> suspects = new LinkedHashMap<>();
    private AuditProgress progress;

    public Audit(
            RunningGrid grid,
            HazelcastInstance client,
            AuditConnections connections,
            GridMapConfig map,
            Options options,
            ProgressLine line) {
        int count = grid.config().partitions();
        this.grid = grid;
        this.connections = connections;
        this.options = options;
        this.table = Tables.of(map);
        this.members = new MemberEntries(client, table, count, options.withValues());
        this.queries = table.audit(options.partitions(), options.withValues(), members::partitionOf);
        this.partitions = IntStream.range(0, count)
                .filter(partition ->
                        options.partitions().isEmpty() || options.partitions().contains(partition))
                .toArray();
        this.line = line;
        this.progress = new AuditProgress(line, partitions.length);
    }

    /** @throws CommandFailed if the members, or all shards, can't be read */
    public AuditResult run() throws InterruptedException {
        long begun = System.nanoTime();
        for (int tries = 0; tries < MOST_TRIES; tries++) {
            Optional<AuditResult> result = runOnce(tries == 0 ? grid.config() : CurrentShards.of(grid.config()), begun);
            if (result.isPresent()) {
                return result.get();
            }
            suspects.clear();
            progress = new AuditProgress(line, partitions.length);
        }
        throw new CommandFailed(
                ExitCode.FAILED,
                "Partitions moved between shards during each of " + MOST_TRIES + " audits of map '" + table.map()
                        + "'. Audit it when './grid shards' shows no move.");
    }

    /** Returns nothing if a move has come between. */
    private Optional<AuditResult> runOnce(GridConfig config, long begun) throws InterruptedException {
        try {
            AuditedShards shards = new AuditedShards(grid, config, table.map(), connections);
            shards.all().forEach(shard -> suspects.put(shard, new LinkedHashSet<>()));
            compareMemory(shards);
            compareRows(shards);
            SecondLooks.Verdicts outcome = lookAgain(shards);
            Set<String> unawaited = suspects.keySet().stream()
                    .flatMap(shard -> shard.unawaited().stream())
                    .collect(Collectors.toSet());
            Findings findings = new Findings(members::dropCopy, options.repair(), unawaited);
            List<Difference> differences = new ArrayList<>(findings.different(outcome));
            if (table.config().isSerialized()) {
                differences.addAll(
                        new ValuesPass(table, new StoredSchemas(config), members::partitionOf, options.partitions())
                                .run(shards));
            }
            if (shards.areOutdated()) {
                return Optional.empty();
            }
            return Optional.of(new AuditResult(
                    partitions.length,
                    progress.entries(),
                    progress.rows(),
                    outcome.passing(),
                    differences,
                    findings.undecided(outcome),
                    shards.leftOut(),
                    Duration.ofNanos(System.nanoTime() - begun)));
        } finally {
            progress.end();
        }
    }

    private void compareMemory(AuditedShards shards) {
        MemoryPass pass = new MemoryPass(members, queries, progress);
        for (ShardNodes shard : shards.all()) {
            List<Integer> owned = IntStream.of(partitions)
                    .filter(partition -> shards.ownerOf(partition).equals(shard.shard()))
                    .boxed()
                    .toList();
            try {
                pass.run(owned, shard, keys -> add(shards, shard, keys));
            } catch (SQLException e) {
                shards.leaveOut(shard, e);
            }
        }
    }

    private void compareRows(AuditedShards shards) throws InterruptedException {
        new RowsPass(shards, table, progress)
                .suspects(shard -> new RowsWalk(shard, queries, shards, members::partitionOf, MOST_SUSPECTS))
                .forEach((shard, keys) -> add(shards, shard, keys));
    }

    private void add(AuditedShards shards, ShardNodes shard, Collection<String> keys) {
        Set<String> all = suspects.getOrDefault(shard, new LinkedHashSet<>());
        keys.stream().limit(MOST_SUSPECTS - all.size()).forEach(all::add);
        if (all.size() == MOST_SUSPECTS) {
            shards.cutShort(
                    shard, "more than " + MOST_SUSPECTS + " keys differ; what comes after them was not compared");
        }
    }

    private SecondLooks.Verdicts lookAgain(AuditedShards shards) throws InterruptedException {
        Duration grace = options.timeToLive().plus(MARGIN);
        Map<ShardNodes, List<Suspect>> toLookAt = new LinkedHashMap<>();
        suspects.forEach((shard, keys) -> toLookAt.put(
                shard,
                keys.stream().map(key -> new Suspect(shard.shard(), key, grace)).toList()));
        return new SecondLooks(members, queries, shards, grace, progress).run(toLookAt);
    }
}
