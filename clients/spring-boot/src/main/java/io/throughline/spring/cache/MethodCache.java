package io.throughline.spring.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/**
 * A cache as one annotated method uses it. It tells the {@link GridCache} which method is calling, which Spring's {@code Cache}
 * interface does not. Thread-safe.
 *
 * <p>The method is passed in a thread-local, because the application may have put decorators of its own between this cache and the
 * grid's. The thread-local is cleared while the method itself runs, since that may call the cache directly.
 *
 * @param cache the grid's cache or a decorator of it
 */
record MethodCache(Cache cache, ThreadLocal<@Nullable Invocation> current, Invocation method) implements Cache {

    @FunctionalInterface
    private interface Step<T extends @Nullable Object, E extends Exception> {
        T run() throws E;
    }

    @Override
    public String getName() {
        return cache.getName();
    }

    @Override
    public Object getNativeCache() {
        return cache.getNativeCache();
    }

    @Override
    public @Nullable ValueWrapper get(Object key) {
        return as(method, () -> cache.get(key));
    }

    @Override
    public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
        return as(method, () -> cache.get(key, type));
    }

    @Override
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        return as(method, () -> cache.get(key, () -> as(null, loader::call)));
    }

    @Override
    public @Nullable CompletableFuture<?> retrieve(Object key) {
        return as(method, () -> cache.retrieve(key));
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        return as(method, () -> cache.retrieve(key, () -> as(null, loader::get)));
    }

    @Override
    public void put(Object key, @Nullable Object result) {
        run(() -> cache.put(key, result));
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object result) {
        return as(method, () -> cache.putIfAbsent(key, result));
    }

    @Override
    public void evict(Object key) {
        run(() -> cache.evict(key));
    }

    @Override
    public boolean evictIfPresent(Object key) {
        return as(method, () -> cache.evictIfPresent(key));
    }

    @Override
    public void clear() {
        run(cache::clear);
    }

    @Override
    public boolean invalidate() {
        return as(method, cache::invalidate);
    }

    private void run(Runnable change) {
        as(method, () -> {
            change.run();
            return true;
        });
    }

    private <T extends @Nullable Object, E extends Exception> T as(@Nullable Invocation caller, Step<T, E> step)
            throws E {
        Invocation before = current.get();
        current.set(caller);
        try {
            return step.run();
        } finally {
            current.set(before);
        }
    }
}
