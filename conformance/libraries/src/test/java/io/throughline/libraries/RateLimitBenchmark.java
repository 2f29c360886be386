package io.throughline.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.grid.hazelcast.Bucket4jHazelcast;
import io.throughline.localpostgres.handmade.HandMadeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures Bucket4j on one bucket of a drop-in grid, with and without shared commits. The two grids take turns in this JVM. The build does
 * not run it; docs/internals/contributing.md has the command.
 */
class RateLimitBenchmark {

    private static final int THREADS = 64;
    private static final int ROUNDS = 7;
    private static final long TOKENS = 1_000_000_000;
    private static final Duration WARM_UP = Duration.ofSeconds(20);
    private static final Duration TURN = Duration.ofSeconds(2);

    private static final class Side implements AutoCloseable {

        private final ExecutorService callers = Executors.newFixedThreadPool(THREADS);
        private final Deployment members;
        private final Bucket bucket;
        private long taken;

        Side(Site site, boolean combines) throws IOException, InterruptedException {
            EmbeddedMembers embedded = EmbeddedMembers.ofGrid(site);
            members = embedded;
            Files.writeString(
                    site.folder().resolve("throughline.yaml"),
                    "speed-ups: {combined-processors: " + combines + "}\n",
                    StandardOpenOption.APPEND);
            bucket = Bucket4jHazelcast.<String>entryProcessorBasedBuilder(
                            embedded.start().getMap("buckets"))
                    .expirationAfterWrite(
                            ExpirationAfterWriteStrategy.basedOnTimeForRefillingBucketUpToMax(Duration.ofMinutes(1)))
                    .build()
                    .getProxy(
                            "api",
                            () -> BucketConfiguration.builder()
                                    .addLimit(limit ->
                                            limit.capacity(TOKENS).refillIntervally(TOKENS, Duration.ofDays(1)))
                                    .build());
        }

        /** Returns the tokens that were taken each second. */
        double rate(Duration time) throws InterruptedException, ExecutionException {
            long before = taken;
            long begun = System.nanoTime();
            Callable<Long> caller = () -> {
                long count = 0;
                while (System.nanoTime() - begun < time.toNanos() && bucket.tryConsume(1)) {
                    count++;
                }
                return count;
            };
            for (Future<Long> count : callers.invokeAll(Collections.nCopies(THREADS, caller))) {
                taken += count.get();
            }
            double rate = (taken - before) * 1e9 / (System.nanoTime() - begun);
            assertThat(bucket.getAvailableTokens()).isEqualTo(TOKENS - taken);
            return rate;
        }

        @Override
        public void close() {
            callers.shutdown();
            members.stop();
        }
    }

    @Test
    void threads_take_tokens_from_one_bucket(@TempDir Path folder) throws Exception {
        double[] shared = new double[ROUNDS];
        double[] alone = new double[ROUNDS];
        try (HandMadeServer server = HandMadeServer.start("max_connections = 200");
                Side on = new Side(Site.create("shared", folder, server), true);
                Side off = new Side(Site.create("alone", folder, server), false)) {
            on.rate(WARM_UP);
            off.rate(WARM_UP);
            for (int round = 0; round < ROUNDS; round++) {
                shared[round] = on.rate(TURN);
                alone[round] = off.rate(TURN);
            }
        }
        print("Tokens a second with shared commits", shared);
        print("Tokens a second without", alone);
        print(
                "Ratio",
                IntStream.range(0, ROUNDS)
                        .mapToDouble(round -> shared[round] / alone[round])
                        .toArray());
    }

    private static void print(String title, double[] rounds) {
        double[] sorted = Arrays.stream(rounds).sorted().toArray();
        System.out.printf(
                Locale.ROOT, "%s: %.1f (%.1f to %.1f)%n", title, sorted[ROUNDS / 2], sorted[0], sorted[ROUNDS - 1]);
    }
}
