package io.throughline.conformance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** The grid and the stock members that it is compared with. All tests of this module share them. */
final class Clusters implements AutoCloseable {

    /** The failures on each side, by the names of the tests. */
    record Failures(Map<String, Throwable> onStock, Map<String, Throwable> onGrid) {}

    /** For {@code @ExtendWith}. It supplies parameters of the type {@link Clusters}. */
    static final class Shared implements ParameterResolver {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Clusters.class;
        }

        @Override
        public Clusters resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.create(Clusters.class))
                    .computeIfAbsent(Clusters.class, type -> new Clusters(), Clusters.class);
        }
    }

    private final Cluster stock = Cluster.ofStockMembers();
    private final DropInGrid grid;

    private Clusters() {
        try {
            grid = new DropInGrid();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Cluster grid() {
        return grid.cluster();
    }

    /**
     * Runs tests on both sides at the same time.
     *
     * @param threads how many tests run at once on each side
     * @param run runs the test of a name, and returns its failure
     */
    Failures compare(Collection<String> tests, int threads, BiFunction<String, Cluster, Optional<Throwable>> run) {
        Failures failures = new Failures(new ConcurrentSkipListMap<>(), new ConcurrentSkipListMap<>());
        CompletableFuture.allOf(
                        start(tests, threads, test -> run.apply(test, stock), failures.onStock()),
                        start(tests, threads, test -> run.apply(test, grid()), failures.onGrid()))
                .join();
        return failures;
    }

    private static CompletableFuture<Void> start(
            Collection<String> tests,
            int threads,
            Function<String, Optional<Throwable>> run,
            Map<String, Throwable> failures) {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            return CompletableFuture.allOf(tests.stream()
                    .map(test -> CompletableFuture.runAsync(
                            () -> run.apply(test).ifPresent(failure -> failures.put(test, failure)), pool))
                    .toArray(CompletableFuture[]::new));
        } finally {
            pool.shutdown();
        }
    }

    @Override
    public void close() {
        stock.close();
        grid.close();
    }
}
