package io.throughline.member.console;

import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.internal.BaseBackup;
import io.throughline.mapstore.internal.ShardReport;
import io.throughline.mapstore.internal.WalArchive;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last that each shard's primary said of its standbys, writers and archive. It is asked only while somebody looks, one question at a time,
 * on a thread of its own: a shard that hangs keeps no answer waiting for long. Thread-safe.
 */
public final class ShardLooks {

    private static final Logger log = LoggerFactory.getLogger(ShardLooks.class);

    private static final Duration FRESH = Duration.ofMillis(1_500);
    private static final Duration PATIENCE = Duration.ofMillis(500);

    /** @param ageMillis how long ago it said so; negative if it never answered */
    record Look(@Nullable ShardReport report, long ageMillis) {

        static final Look NONE = new Look(null, -1);

        WalArchive archive() {
            return report == null ? WalArchive.unknown("its primary has not answered") : report.archive();
        }
    }

    private static final class Known {
        @Nullable
        ShardReport report;

        long answeredNanos;
        long askedNanos;
        boolean isAsked;
    }

    private final Throughline grid;
    private final Executor threads;
    private final Map<String, Known> shards = new LinkedHashMap<>();

    public ShardLooks(Throughline grid, Executor threads) {
        this.grid = grid;
        this.threads = threads;
    }

    public synchronized void ask() {
        List<String> names = grid.config().shardNames();
        shards.keySet().retainAll(names);
        names.forEach(shard -> shards.putIfAbsent(shard, new Known()));
        shards.forEach((shard, known) -> {
            boolean isFresh = known.report != null && System.nanoTime() - known.answeredNanos < FRESH.toNanos();
            if (!known.isAsked && !isFresh) {
                known.isAsked = true;
                known.askedNanos = System.nanoTime();
                threads.execute(() -> poll(shard, known));
            }
        });
    }

    private void poll(String shard, Known known) {
        ShardReport report = null;
        try {
            report = grid.report(shard);
        } catch (SQLException | IllegalArgumentException e) {
            log.debug("{} has no primary that answers, or has just been removed", shard, e);
        } finally {
            answered(known, report);
        }
    }

    private synchronized void answered(Known known, @Nullable ShardReport report) {
        known.isAsked = false;
        if (report != null) {
            known.report = report;
            known.answeredNanos = System.nanoTime();
        }
        notifyAll();
    }

    /** Waits for those that were asked just now. */
    synchronized void awaitAnswers() throws InterruptedException {
        while (true) {
            long now = System.nanoTime();
            long nanos = shards.values().stream()
                    .filter(known -> known.isAsked)
                    .mapToLong(known -> known.askedNanos + PATIENCE.toNanos() - now)
                    .max()
                    .orElse(0);
            if (nanos <= 0) {
                return;
            }
            wait(nanos / 1_000_000 + 1);
        }
    }

    public WalArchive archive(String shard) {
        return latest().getOrDefault(shard, Look.NONE).archive();
    }

    public BaseBackup backup(String shard) {
        ShardReport report = latest().getOrDefault(shard, Look.NONE).report();
        return report == null ? BaseBackup.unknown("its primary has not answered") : report.backup();
    }

    synchronized Map<String, Look> latest() {
        Map<String, Look> looks = new LinkedHashMap<>();
        shards.forEach((shard, known) -> looks.put(
                shard,
                new Look(
                        known.report,
                        known.report == null
                                ? -1
                                : Duration.ofNanos(System.nanoTime() - known.answeredNanos)
                                        .toMillis())));
        return looks;
    }
}
