package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the time of the last backup from the metrics of a CloudNativePG instance, which needs no right in Kubernetes. The Barman Cloud
 * plugin reports it since 0.6.0, for the cluster's present folder in the bucket, and reports 0 while that has no backup (its
 * internal/cnpgi/instance/metrics.go). Thread-safe.
 */
final class BarmanPlugin {

    static final int METRICS_PORT = 9187;

    private static final Pattern LAST_BACKUP = Pattern.compile(
            "(?m)^barman_cloud_cloudnative_pg_io_last_available_backup_timestamp(?:\\{.*})? (\\d{1,10}|\\d(?:\\.\\d+)?e\\+09)$");

    /** Each request may make the instance run its monitoring queries. */
    private static final Duration KEPT = Duration.ofMinutes(1);

    private static final int PATIENCE_MILLIS = 2_000;
    private static final int MOST_BYTES = 4 << 20;

    /**
     * @param lastBackup in seconds since 1970
     * @param failure empty if the plugin has answered
     */
    record Answer(long lastBackup, String failure) {}

    private record Kept(Answer answer, Deadline end) {}

    private final int port;
    private final Map<String, Kept> answers = new ConcurrentHashMap<>();

    BarmanPlugin(int port) {
        this.port = port;
    }

    /** @param address of the pod, because CloudNativePG's services lead only to PostgreSQL */
    Answer ask(String address) {
        answers.values().removeIf(kept -> kept.end().hasPassed());
        Kept kept = answers.get(address);
        if (kept == null) {
            kept = new Kept(request(address), Deadline.after(KEPT));
            answers.put(address, kept);
        }
        return kept.answer();
    }

    private Answer request(String address) {
        String place = "port " + port + " of " + address;
        try {
            Matcher metric = LAST_BACKUP.matcher(page(new URI("http", null, address, port, "/metrics", null, null)));
            return metric.find()
                    ? new Answer((long) Double.parseDouble(metric.group(1)), "")
                    : new Answer(
                            0,
                            "the metrics on " + place
                                    + " do not tell of backups. That needs the Barman Cloud plugin 0.6.0 or newer");
        } catch (IOException | URISyntaxException e) {
            return new Answer(
                    0,
                    "the primary's metrics on " + place + " cannot be read: " + e.getMessage()
                            + ". Run this in a member's pod, which must reach that port without TLS");
        }
    }

    private static String page(URI uri) throws IOException {
        HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        request.setInstanceFollowRedirects(false);
        request.setConnectTimeout(PATIENCE_MILLIS);
        request.setReadTimeout(PATIENCE_MILLIS);
        try (InputStream body = request.getInputStream()) {
            return new String(body.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
        } finally {
            request.disconnect();
        }
    }
}
