package io.throughline.torture.grid;

import io.throughline.localmembers.MemberProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Reads the members' counters all through a run, because a member that is killed takes its counters with it. Thread-safe. */
public final class MetricsWatch implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final TortureGrid grid;
    private final HttpClient http = HttpClient.newHttpClient();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Map<MemberProcess, FeedCounts> latest = new ConcurrentHashMap<>();
    private final Map<MemberProcess, Long> combined = new ConcurrentHashMap<>();

    public MetricsWatch(TortureGrid grid) {
        this.grid = grid;
    }

    @SuppressWarnings(
            "FutureReturnValueIgnored") // the run reads once more, which throws what would have ended the timer
    public void start() {
        timer.scheduleWithFixedDelay(this::read, 0, INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    /** Returns the sums over all members so far. */
    public FeedCounts feed() {
        return latest.values().stream().reduce(FeedCounts.NONE, FeedCounts::plus);
    }

    /** Returns how many writes so far were covered by the store of another operation. */
    public long combined() {
        return combined.values().stream().mapToLong(Long::longValue).sum();
    }

    public synchronized void read() {
        for (MemberProcess member : grid.local().members()) {
            try {
                HttpRequest request = HttpRequest.newBuilder(member.healthUrl().resolve("/metrics"))
                        .timeout(INTERVAL)
                        .build();
                HttpResponse<String> page = http.send(request, HttpResponse.BodyHandlers.ofString());
                // The member's successor answers on the same port.
                if (page.statusCode() == 200 && member.isAlive()) {
                    latest.put(member, FeedCounts.parse(page.body()));
                    combined.put(member, FeedCounts.sum(page.body(), "throughline_stores_combined_total", ""));
                }
            } catch (IOException | IllegalStateException e) {
                // The member is down, stalled or starting. Its last counts stand.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
