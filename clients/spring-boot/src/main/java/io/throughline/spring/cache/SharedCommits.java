package io.throughline.spring.cache;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Starts many writes before it waits for one, so that they share commits. Stateless. */
final class SharedCommits {

    private static final int WRITES_AT_ONCE = 256;

    private SharedCommits() {}

    /** @param ended hears of each item, with its failure or null */
    static <T> void write(
            List<T> items, Function<T, CompletableFuture<?>> write, BiConsumer<T, @Nullable RuntimeException> ended) {
        items.stream().gather(Gatherers.windowFixed(WRITES_AT_ONCE)).forEach(window -> {
            List<CompletableFuture<?>> started = window.stream()
                    .<CompletableFuture<?>>map(
                            item -> CompletableFuture.completedFuture(item).thenCompose(write::apply))
                    .toList();
            for (int index = 0; index < window.size(); index++) {
                RuntimeException failure = null;
                try {
                    var _ = join(started.get(index));
                } catch (RuntimeException failed) {
                    failure = failed;
                }
                ended.accept(window.get(index), failure);
            }
        });
    }

    static <T> T join(CompletableFuture<T> write) {
        try {
            return write.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }
}
