package io.throughline.bench.infinispan;

import io.throughline.bench.compare.peers.Increment;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.infinispan.Cache;
import org.infinispan.manager.EmbeddedCacheManager;
import org.infinispan.tasks.Task;
import org.infinispan.tasks.TaskContext;
import org.infinispan.tasks.manager.spi.TaskEngine;
import org.infinispan.util.concurrent.BlockingManager;

/**
 * A server task that adds one to the counter, because Hot Rod has no entry processors. The client sends it to the key's owner. One thread
 * runs all increments there, so their conditional writes do not conflict. Thread-safe.
 */
final class IncrementTask implements TaskEngine {

    static final String NAME = "increment";

    private final EmbeddedCacheManager manager;
    private final Executor thread = Executors.newSingleThreadExecutor();

    IncrementTask(EmbeddedCacheManager manager) {
        this.manager = manager;
    }

    @Override
    public String getName() {
        return NAME;
    }

    @Override
    public List<Task> getTasks() {
        return List.of();
    }

    @Override
    public boolean handles(String task) {
        return task.equals(NAME);
    }

    @Override
    public <T> CompletionStage<T> runTask(String task, TaskContext context, BlockingManager blocking) {
        Cache<String, String> cache =
                manager.getCache(context.getCache().orElseThrow().getName());
        return CompletableFuture.runAsync(() -> increment(cache), thread).thenApply(done -> null);
    }

    private static void increment(Cache<String, String> cache) {
        boolean written = false;
        while (!written) {
            String count = cache.get(Increment.KEY);
            String next = Increment.next(count);
            written = count == null
                    ? cache.putIfAbsent(Increment.KEY, next) == null
                    : cache.replace(Increment.KEY, count, next);
        }
    }
}
