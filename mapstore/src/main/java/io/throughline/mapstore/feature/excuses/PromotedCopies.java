package io.throughline.mapstore.feature.excuses;

import com.hazelcast.map.impl.MapService;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.feature.excuses.Claims.Claim;
import io.throughline.mapstore.hazelcast.correction.record.ForgetOperation;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.lease.MemberLease;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops the copies of a partition in which this member has been promoted, unless the shards confirm that nobody has excused it.
 *
 * <p>After an expulsion, it always drops them. The expelled member may have stored a write without sending its backups, and may yet
 * acknowledge that write when it resumes.
 *
 * <p>The partition's thread waits for the shards' answer, so no kind of read can come between. One claim serves all partitions of a promotion.
 * Thread-safe.
 */
final class PromotedCopies {

    private static final Duration USE_OF_TRUST = Duration.ofSeconds(3);
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(PromotedCopies.class);

    private final NodeEngineImpl engine;
    private final Claims claims;
    private final Duration backupTimeout;
    private @Nullable Claim trust;
    private Deadline nextLog = Deadline.now();

    PromotedCopies(NodeEngineImpl engine, Claims claims, Duration backupTimeout) {
        this.engine = engine;
        this.claims = claims;
        this.backupTimeout = backupTimeout;
    }

    /** Must be called on the partition's thread, when it takes no more backups and has served nothing yet. */
    void check(int partition) {
        List<String> maps = engine
                .<MapService>getService(MapService.SERVICE_NAME)
                .getMapServiceContext()
                .getPartitionContainer(partition)
                .getAllRecordStores()
                .stream()
                .filter(records -> records instanceof GridRecordStore
                        && !records.getStorage().isEmpty())
                .map(records -> records.getName())
                .toList();
        if (!maps.isEmpty() && (followsExpulsion() || !isTrusted())) {
            maps.forEach(map -> new ForgetOperation(map, null).runNow(engine, partition));
        }
    }

    private synchronized boolean followsExpulsion() {
        boolean expelled = MemberLease.of(engine).hasExpelledLately();
        if (expelled && nextLog.hasPassed()) {
            nextLog = Deadline.after(USE_OF_TRUST);
            logDrop("A member has just been expelled");
        }
        return expelled;
    }

    private static void logDrop(String reason) {
        log.info(
                "This member has been promoted, and drops its backup replicas of those partitions, which may be old. {}",
                reason);
    }

    /** A pause after the check of the time does no harm, because the partition gets no new copies and the old ones expire. */
    private synchronized boolean isTrusted() {
        if (trust == null || trust.nanosLeft() <= 0) {
            try {
                trust = claims.trust(engine.getLocalMember().getUuid(), USE_OF_TRUST, backupTimeout);
            } catch (RuntimeException shuttingDown) {
                return false; // Hazelcast would log the exception, and serve the copies.
            }
            trust.refusal()
                    .completeOnTimeout(
                            Optional.of("A shard has not answered in time"), PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                    .join()
                    .ifPresent(PromotedCopies::logDrop);
        }
        return trust.isGranted();
    }
}
