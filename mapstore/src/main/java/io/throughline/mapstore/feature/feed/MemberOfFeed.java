package io.throughline.mapstore.feature.feed;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.store.BackgroundLoads;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.writer.Ownership;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Connects one shard's change feed with the member's memory, its writer and its lanes. */
record MemberOfFeed(MemberCore core, MemberShard shard, HeldEntries entries) implements FeedMember {

    @Override
    public UUID uuid() {
        return core.member().hazelcast().getCluster().getLocalMember().getUuid();
    }

    @Override
    public boolean serves() {
        return core.serves();
    }

    @Override
    public Ownership.State ownershipOf(int partition) {
        return shard.writer().ownershipOf(partition);
    }

    /** Once the lane has given a batch up, the next load raises the member's epoch first. */
    @Override
    public boolean isSettled(Table table, int partition, long sinceNanos) {
        return !shard.writer().routes().hasLeft(table.map(), partition)
                && shard.writer().mayWriteNow(partition)
                && !shard.lanes().isWritingSince(sinceNanos);
    }

    @Override
    public int partitionOf(Key key) {
        return entries().partitionOf(key.toObject());
    }

    /** A query cache also has entries of partitions in which the map has not been used. */
    private List<String> mapsOf(Table table, int partition) {
        Set<String> maps = new HashSet<>(entries().mapsIn(partition));
        maps.addAll(entries().mapsWithQueryCaches());
        return maps.stream()
                .filter(map -> core.config()
                        .map(map)
                        .filter(found ->
                                found.declaredAs().equals(table.config().declaredAs()))
                        .isPresent())
                .toList();
    }

    @Override
    public CompletableFuture<?> forget(Table table, int partition, @Nullable Map<String, List<Key>> keysByMap) {
        List<CompletableFuture<?>> drops = new ArrayList<>();
        for (String map : mapsOf(table, partition)) {
            if (keysByMap == null) {
                drops.add(entries().forget(map, partition, null));
            } else if (keysByMap.containsKey(map)) {
                drops.add(entries()
                        .forget(
                                map,
                                partition,
                                keysByMap.get(map).stream().map(Key::toObject).toList()));
            }
        }
        return CompletableFuture.allOf(drops.toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public @Nullable CompletableFuture<Comparison> compare(Table table, int partition) {
        List<String> maps = new ArrayList<>(mapsOf(table, partition));
        Collections.shuffle(maps);
        for (String map : maps) {
            CompletableFuture<HeldEntries.Sample> sample = entries().sample(map, partition);
            if (sample != null) {
                return sample.thenCompose(picked -> compare(picked.map(), picked));
            }
        }
        return null;
    }

    private record Compared(String entry, boolean differs, HeldEntries.Sample sample) implements Comparison {

        @Override
        public CompletableFuture<Boolean> isStillServed() {
            return sample.isUnchanged();
        }
    }

    private static CompletableFuture<Comparison> compare(MapWiring map, HeldEntries.Sample sample) {
        CompletableFuture<Comparison> result = new CompletableFuture<>();
        Object key = sample.key();
        String entry = "the key " + RowOperation.shown(map.table().keyType().print(key)) + " of map "
                + map.table().map();
        boolean sent = new BackgroundLoads(map).read(key, (row, failure) -> {
            if (failure == null) {
                result.complete(new Compared(entry, !sample.has(row), sample));
            } else {
                result.completeExceptionally(failure);
            }
        });
        if (!sent) {
            result.cancel(false);
        }
        return result;
    }
}
