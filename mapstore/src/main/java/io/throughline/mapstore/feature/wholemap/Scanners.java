package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.routing.LiveRoutes;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.store.ShardAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A member's scanners, one for each shard. A member without maps to scan has none. Thread-safe. */
public final class Scanners implements AutoCloseable {

    /** Makes the threads on which scans run. */
    public static final ThreadFactory THREADS = Daemons.named("throughline-scan");

    private final GridConfig config;
    private final LiveRoutes routes;
    private final Consumer<String> follower;
    private final Map<String, ShardScanner> byShard = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(THREADS);

    /** @param follower exchanges routes with the named shard */
    public Scanners(GridConfig config, LiveRoutes routes, Consumer<String> follower) {
        this.config = config;
        this.routes = routes;
        this.follower = follower;
    }

    /** Returns the task that gives a shard its scanner for as long as it is open. */
    public MemberShard.Task taskFor(ShardAccess shard) {
        String name = shard.config().name();
        return new MemberShard.Task() {
            @Override
            public void start() {
                byShard.put(
                        name, new ShardScanner(shard.config(), config, shard.primary(), shard.connections(), routes));
            }

            @Override
            public void close() {
                Optional.ofNullable(byShard.remove(name)).ifPresent(ShardScanner::close);
            }
        };
    }

    Placement placement() {
        return routes.placement();
    }

    public ShardScanner of(Share share) {
        ShardScanner scanner = byShard.get(share.shard());
        if (scanner == null) {
            throw new MovedException(share.shard(), "this member has closed the shard");
        }
        return scanner;
    }

    /** Repeats a reading until the shards have confirmed all its shares. Each try must take the {@link #placement} anew. */
    <T> T following(GridMapConfig map, Supplier<T> reading) {
        Backoff backoff = new Backoff();
        long version = -1;
        long deadline = 0;
        while (true) {
            try {
                return reading.get();
            } catch (MovedException moved) {
                if (threads.isShutdown()) {
                    throw new HazelcastInstanceNotActiveException();
                }
                follower.accept(moved.shard());
                if (placement().version() > version) {
                    version = placement().version();
                    deadline = System.nanoTime() + config.read().timeout().toNanos();
                } else if (System.nanoTime() - deadline > 0
                        || Thread.currentThread().isInterrupted()) {
                    throw new RefusedException(
                            ErrorCode.SHARD_UNAVAILABLE,
                            "scan of map '" + map.name() + "' (" + moved.shard()
                                    + "): the shard and this member have not agreed on the routes for "
                                    + config.read().timeout().toMillis() + " ms (read.timeout): " + moved.getMessage()
                                    + ". './grid doctor' shows whether a move is unfinished or the shard was restored.",
                            null);
                } else {
                    backoff.pause();
                }
            }
        }
    }

    /** Works on several shards at the same time. It returns, or throws the first shard's failure, only when all have ended. */
    public <T> List<T> sideBySide(List<Share> shards, Function<Share, T> work) {
        List<CompletableFuture<T>> results = new ArrayList<>();
        for (Share shard : shards) {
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
