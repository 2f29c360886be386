package io.throughline.torture;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Counts the direct writes of the resilient Java clients that needed no commit of their own. Thread-safe. */
final class SharedCommits {

    private static final String ROWS_OF_COMMITS = "throughline.client.direct.batch.rows";

    /** They are kept here, because a client removes a shard's meter when the shard is removed. */
    private final List<DistributionSummary> commits = new CopyOnWriteArrayList<>();

    /** Returns a registry for one client. */
    MeterRegistry newRegistry() {
        MeterRegistry registry = new SimpleMeterRegistry();
        registry.config().onMeterAdded(meter -> {
            if (meter instanceof DistributionSummary rows
                    && meter.getId().getName().equals(ROWS_OF_COMMITS)) {
                commits.add(rows);
            }
        });
        return registry;
    }

    /** A commit of five writes counts as four. */
    long writes() {
        return commits.stream()
                .mapToLong(rows -> Math.round(rows.totalAmount()) - rows.count())
                .sum();
    }
}
