package io.throughline.mapstore.routing;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One version of a grid's routes: its shards, and where each partition is. Immutable.
 *
 * @param version 0 until {@code shards enable}, which makes it 1. Each later change raises it.
 * @param id tells the tries for one version apart
 * @param decidedBy the shard that commits this version first. The others get it only when it is durable there.
 * @param changedIn for each shard that has gained or lost partitions, the last version in which it did
 * @param removed the names of former shards. They are never used again, because old files may still give them their old hosts.
 * @param leaders for each partition, the lowest partition that shared its shard when the grid was made
 */
public record Placement(
        long version,
        UUID id,
        String decidedBy,
        List<ShardConfig> shards,
        ShardMap shardMap,
        Map<String, Long> changedIn,
        List<String> removed,
        List<Integer> leaders) {

    public Placement {
        shards = List.copyOf(shards);
        changedIn = Map.copyOf(changedIn);
        removed = List.copyOf(removed);
        leaders = List.copyOf(leaders);
    }

    /** Returns version 0. */
    public static Placement fixed(UUID gridId, List<ShardConfig> shards, ShardMap shardMap) {
        Map<String, Integer> lowest = new HashMap<>();
        List<Integer> leaders = IntStream.range(0, shardMap.partitionCount())
                .mapToObj(partition -> lowest.computeIfAbsent(shardMap.shardOf(partition), shard -> partition))
                .toList();
        return new Placement(0, gridId, "", shards, shardMap, Map.of(), List.of(), leaders);
    }

    /** Returns version 1. It is the same whoever makes it, so each shard can get it by itself. */
    public Placement enabled() {
        return isEnabled() ? this : new Placement(1, id, "", shards, shardMap, changedIn, removed, leaders);
    }

    public boolean isEnabled() {
        return version > 0;
    }

    /** Returns the next version, which the source decides. */
    public Placement afterMove(Collection<Integer> partitions, String source, String receiver) {
        require(has(receiver) && !source.equals(receiver), receiver + " is not another shard of this grid");
        require(
                !partitions.isEmpty()
                        && partitions.stream().map(shardMap::shardOf).allMatch(source::equals),
                "the partitions " + PartitionRanges.of(partitions) + " are not on " + source);
        Map<String, Long> changes = new HashMap<>(changedIn);
        changes.put(source, version + 1);
        changes.put(receiver, version + 1);
        Set<Integer> moved = Set.copyOf(partitions);
        return next(
                source,
                shards,
                partition -> moved.contains(partition) ? receiver : shardMap.shardOf(partition),
                changes,
                removed);
    }

    /** Returns the next version, in which the new shard has no partitions. */
    public Placement with(ShardConfig added) {
        require(
                !has(added.name()) && !removed.contains(added.name()),
                "this grid has or had a shard named " + added.name());
        return next(
                shards.get(0).name(),
                Stream.concat(shards.stream(), Stream.of(added)).toList(),
                shardMap::shardOf,
                changedIn,
                removed);
    }

    /** Returns the next version, which lacks a shard that has no partitions. */
    public Placement without(String shard) {
        require(has(shard) && shardMap.partitionsOf(shard).isEmpty(), shard + " is not an empty shard of this grid");
        List<ShardConfig> others =
                shards.stream().filter(other -> !other.name().equals(shard)).toList();
        Map<String, Long> changes = new HashMap<>(changedIn);
        changes.remove(shard);
        return next(
                others.get(0).name(),
                others,
                shardMap::shardOf,
                changes,
                Stream.concat(removed.stream(), Stream.of(shard)).toList());
    }

    /**
     * As {@link #without(String)}, while these shards do not answer. None of them can decide. One of them may have decided the next version
     * just before it went, so that number is left out.
     */
    public Placement without(String shard, Set<String> lost) {
        Placement next = without(shard);
        if (lost.isEmpty()) {
            return next;
        }
        String decider = next.shards.stream()
                .map(ShardConfig::name)
                .filter(name -> !lost.contains(name))
                .findFirst()
                .orElseThrow();
        return new Placement(
                next.version + 1, next.id, decider, next.shards, next.shardMap, next.changedIn, next.removed, leaders);
    }

    private Placement next(
            String decider,
            List<ShardConfig> listed,
            IntFunction<String> owner,
            Map<String, Long> changes,
            List<String> former) {
        require(isEnabled(), "the shards of this grid are fixed");
        ShardMap map = ShardMap.of(
                shardMap.partitionCount(),
                listed.stream().map(ShardConfig::name).toList(),
                owner);
        return new Placement(version + 1, UUID.randomUUID(), decider, listed, map, changes, former, leaders);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    public boolean has(String shard) {
        return shardMap.shards().contains(shard);
    }

    /** Tells whether a shard has partitions, or a user's table of this file. */
    public boolean uses(String shard, GridConfig file) {
        return (has(shard) && !shardMap.partitionsOf(shard).isEmpty())
                || file.shardsOfUserTables().containsValue(shard);
    }

    /** Tells whether a shard whose own routes have this version serves exactly the partitions that this version gives it. */
    public boolean describes(String shard, long itsVersion) {
        return itsVersion == version || (itsVersion < version && itsVersion >= changedIn.getOrDefault(shard, 0L));
    }

    /**
     * Tells whether a shard was restored from before its last move, given that this version is durable. A receiver that has this version
     * prepared has all its rows, and is only late. Read {@code prepared} before {@code itsVersion}, because the shard may adopt it in between.
     */
    public boolean findsRestored(String shard, long itsVersion, @Nullable Placement prepared) {
        boolean canAdopt = prepared != null && prepared.id.equals(id) && !decidedBy.equals(shard);
        return itsVersion < version && !describes(shard, itsVersion) && !canAdopt;
    }

    /** Returns the shards for a program with this file. The file's hosts win, because each network may have its own names for them. */
    public List<ShardConfig> shardsFor(GridConfig file) {
        return Stream.concat(
                        file.shards().stream().filter(shard -> has(shard.name())),
                        shards.stream().filter(shard -> !file.shardNames().contains(shard.name())))
                .toList();
    }
}
