package io.throughline.mapstore.shard;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** What is counted for a shard. Thread-safe. */
public final class ShardMetrics {

    private final MeterRegistry meters;
    private final List<Tag> tags;
    private final DistributionSummary batchRows;
    private final Timer commits;
    private final DistributionSummary stackHeight;
    private final Counter combined;
    private final DistributionSummary loadKeys;
    private final Counter standbyKeys;
    private final Counter standbyRefusals;
    private final DistributionSummary standbyLag;
    private final Counter refreshes;
    private final Counter refreshesDropped;
    private final Counter retries;
    private final Counter degraded;
    private final Counter expired;

    public ShardMetrics(MeterRegistry meters, String shard) {
        this.meters = meters;
        this.tags = List.of(Tag.of("shard", shard));
        this.batchRows = DistributionSummary.builder("throughline.batch.rows")
                .description("Rows in each committed batch")
                .tags(tags)
                .register(meters);
        this.commits = Timer.builder("throughline.commit")
                .description("From sending a batch to its commit on the quorum")
                .tags(tags)
                .publishPercentileHistogram()
                .register(meters);
        this.stackHeight = DistributionSummary.builder("throughline.stores.stacked")
                .description("Stores that their lane began together, on its own thread")
                .tags(tags)
                .register(meters);
        this.combined = Counter.builder("throughline.stores.combined")
                .description("Queued writes that shared the store of an earlier write in their partition")
                .tags(tags)
                .register(meters);
        this.loadKeys = DistributionSummary.builder("throughline.load.keys")
                .description("Keys in each query that refills the cache, for which an operation waited")
                .tags(tags)
                .register(meters);
        this.standbyKeys = Counter.builder("throughline.standby.loads")
                .description("Keys that standbys have looked up")
                .tags(tags)
                .register(meters);
        this.standbyRefusals = Counter.builder("throughline.standby.refusals")
                .description("Queries that a standby left to the primary, as it had not replayed enough")
                .tags(tags)
                .register(meters);
        this.standbyLag = DistributionSummary.builder("throughline.standby.lag")
                .description("How much of the primary's log a standby had still to replay when it was asked")
                .baseUnit("bytes")
                .tags(tags)
                .register(meters);
        this.refreshes = refreshes("sent");
        this.refreshesDropped = refreshes("dropped");
        this.degraded = Counter.builder("throughline.batch.degraded")
                .description("Batches committed without synchronous replication")
                .tags(tags)
                .register(meters);
        this.expired = Counter.builder("throughline.rows.expired")
                .description("Entries that were removed from their rows because their time to live had ended")
                .tags(tags)
                .register(meters);
        this.retries = Counter.builder("throughline.batch.retries")
                .description("Batches that had to be sent again")
                .tags(tags)
                .register(meters);
    }

    private Counter refreshes(String outcome) {
        return Counter.builder("throughline.refreshes")
                .description("Loads in the background, of entries that were read shortly before their end")
                .tags(tags)
                .tag("outcome", outcome)
                .register(meters);
    }

    public void committed(int rows, long nanos) {
        batchRows.record(rows);
        commits.record(nanos, TimeUnit.NANOSECONDS);
    }

    public void stacked(int stores) {
        stackHeight.record(stores);
    }

    public void combined(int writes) {
        combined.increment(writes);
    }

    public void loaded(int keys) {
        loadKeys.record(keys);
    }

    /** Also for nobody, unlike {@link #loaded}. */
    public void loadedFromStandby(int keys) {
        standbyKeys.increment(keys);
    }

    /** @param behind bytes of the primary's log */
    public void askedStandby(long behind, boolean fresh) {
        standbyLag.record((double) behind);
        if (!fresh) {
            standbyRefusals.increment();
        }
    }

    /** @param sent false where too many loads waited */
    public void refreshed(boolean sent) {
        (sent ? refreshes : refreshesDropped).increment();
    }

    /** A batch was committed while synchronous replication was not in force. */
    public void degraded() {
        degraded.increment();
    }

    public void expired(int rows) {
        expired.increment(rows);
    }

    public void retried() {
        retries.increment();
    }

    /** @param lane write or load */
    public void queue(String lane, IntSupplier waiting) {
        Gauge.builder("throughline.queue.waiting", waiting, IntSupplier::getAsInt)
                .description("Operations that wait for a batch")
                .tags(tags)
                .tag("lane", lane)
                .strongReference(true)
                .register(meters);
    }
}
