package io.throughline.mapstore.feature.wholemap;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.routing.Routes;
import io.throughline.mapstore.store.ShardAccess;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;

/** A member's scanners, one for each shard. A member without maps to scan has none. Thread-safe. */
public final class Scanners implements AutoCloseable {

    /** Makes the threads on which scans run. */
    public static final ThreadFactory THREADS = task -> {
        Thread thread = new Thread(task, "throughline-scan");
        thread.setDaemon(true);
        return thread;
    };

    private final Routes routes;
    private final Map<String, ShardScanner> byShard = new HashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(THREADS);

    public Scanners(GridConfig config, Routes routes, List<ShardAccess> shards) {
        this.routes = routes;
        if (config.hasScannedMaps()) {
            for (ShardAccess shard : shards) {
                byShard.put(
                        shard.config().name(),
                        new ShardScanner(shard.config(), config, shard.primary(), shard.connections()));
            }
        }
    }

    public ShardScanner of(String map, int partition) {
        return Objects.requireNonNull(byShard.get(routes.shardOf(map, partition)));
    }

    Collection<ShardScanner> all() {
        return byShard.values();
    }

    /** Works on several shards at the same time. It returns, or throws the first shard's failure, only when all have ended. */
    public <T> List<T> sideBySide(List<ShardScanner> shards, Function<ShardScanner, T> work) {
        List<CompletableFuture<T>> results = new ArrayList<>();
        for (ShardScanner shard : shards) {
            boolean last = results.size() == shards.size() - 1;
            results.add(CompletableFuture.supplyAsync(() -> work.apply(shard), last ? Runnable::run : threads));
        }
        try {
            CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
        return results.stream().map(CompletableFuture::join).toList();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        byShard.values().forEach(ShardScanner::close);
    }
}
