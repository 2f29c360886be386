package io.throughline.mapstore.feature.loading;

import io.throughline.mapstore.LoadProgress;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.InitialLoad;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.correction.record.WholeMaps;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.store.ClientErrors;
import io.throughline.mapstore.table.Table;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings whole maps into memory, on behalf of all members: reads the keys of each shard, and has their owners load the rows. So it doesn't
 * matter if partitions move meanwhile.
 *
 * <p>Each shard has a queue of its own, so that one that is down keeps none of the others waiting. Thread-safe.
 */
final class MapLoads implements WholeMaps, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(MapLoads.class);
    private static final Duration FOR_EVER = Duration.ofNanos(Long.MAX_VALUE);

    private final MemberInternals member;
    private final Function<String, Table> tables;
    private final KeySources sources;
    private final Map<String, CompletableFuture<Void>> queues = new ConcurrentHashMap<>();
    private final Duration patience;
    private final SpareMemory memory;
    private final Map<String, CompletableFuture<Void>> asked = new ConcurrentHashMap<>();
    private final List<List<ShardLoad>> initial = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    /** @param patience how long whoever calls {@code loadAll} waits for a shard that doesn't answer */
    MapLoads(
            MemberInternals member,
            Function<String, Table> tables,
            KeySources sources,
            Duration patience,
            SpareMemory memory) {
        this.member = member;
        this.tables = tables;
        this.patience = patience;
        this.memory = memory;
        this.sources = sources;
    }

    /** Goes on until it is done, whatever happens to the shards. */
    void loadAtStart(String map, InitialLoad which) {
        log.info(
                "initial-load of {}: {}; each entry stays in memory for {} s (time-to-live-seconds)",
                map,
                which.name().toLowerCase(Locale.ROOT),
                tables.apply(map)
                        .config()
                        .secondsInMemory(member.hazelcast()
                                .getConfig()
                                .findMapConfig(map)
                                .getTimeToLiveSeconds()));
        List<ShardLoad> loads = loads(map, which, FOR_EVER);
        initial.add(loads);
        var unused = begin(loads);
    }

    /** Of {@link #loadAtStart}. */
    List<LoadProgress> progress() {
        return initial.stream().map(MapLoads::progress).toList();
    }

    private static LoadProgress progress(List<ShardLoad> shards) {
        return new LoadProgress(
                shards.get(0).map(),
                shards.stream().mapToLong(ShardLoad::entries).sum(),
                (int) shards.stream().mapToInt(ShardLoad::percent).average().orElse(0),
                shards.stream().allMatch(ShardLoad::ended),
                shards.stream()
                        .map(ShardLoad::remark)
                        .filter(remark -> !remark.isEmpty())
                        .collect(Collectors.joining("; ")));
    }

    @Override
    public void load(String map, boolean replace) {
        List<ShardLoad> loads = loads(map, InitialLoad.ALL, patience);
        CompletableFuture<Void> load = CompletableFuture.runAsync(
                        () -> prepare(map, replace, loads), MapLoads::inThread)
                .thenCompose(prepared -> begin(loads));
        asked.merge(map, load, (before, now) -> before.isDone() ? now : CompletableFuture.allOf(before, now));
    }

    /** What is in memory stays there if a shard is down. */
    private void prepare(String map, boolean replace, List<ShardLoad> loads) {
        if (replace) {
            loads.forEach(ShardLoad::awaitShard);
            new MemberMaps(member).dropCopies(map);
        }
    }

    @Override
    public boolean isLoaded(String map) {
        CompletableFuture<Void> load = asked.get(map);
        if (load == null) {
            return true;
        }
        if (!load.isDone()) {
            return false;
        }
        asked.remove(map, load);
        try {
            load.join();
            return true;
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RefusedException refused ? ClientErrors.of(refused) : failed;
        }
    }

    private List<ShardLoad> loads(String map, InitialLoad which, Duration patience) {
        Table table = tables.apply(map);
        table.pages(); // A view is refused here, where the caller hears of it.
        List<Share> shares = sources.shares(table, null);
        return shares.stream()
                .map(share -> new ShardLoad(
                        sources,
                        share,
                        table,
                        which,
                        new OwnersOfKeys(new MemberMaps(member), map, memory),
                        memory,
                        shares.size(),
                        patience,
                        () -> closed))
                .toList();
    }

    private CompletableFuture<Void> begin(List<ShardLoad> loads) {
        return CompletableFuture.allOf(loads.stream().map(this::enqueue).toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> enqueue(ShardLoad load) {
        return Objects.requireNonNull(queues.compute(
                load.shard(),
                (shard, before) -> before == null
                        ? CompletableFuture.runAsync(load, MapLoads::inThread)
                        : before.handle((done, failed) -> null).thenRunAsync(load, MapLoads::inThread)));
    }

    private static void inThread(Runnable load) {
        Daemons.start("throughline-load", load);
    }

    boolean isClosed() {
        return closed;
    }

    /** What is under way ends soon. */
    @Override
    public void close() {
        closed = true;
    }
}
