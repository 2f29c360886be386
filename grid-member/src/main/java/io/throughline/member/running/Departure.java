package io.throughline.member.running;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.lease.MemberLease;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a member out of the grid without clients noticing. Hazelcast's graceful shutdown migrates the partitions and then closes the
 * connections at once. A client that has not yet learned the new owners loses the answers to its latest requests, and cannot know whether
 * they were stored. So the member first becomes a lite member, which owns no partitions and forwards requests. It shuts down when every
 * client has the new partition table and all forwarded requests have been answered.
 *
 * <p>A member does not leave while the others need it for their majority. It waits for the missing one, as long as a handover may take.
 */
final class Departure {

    private static final Logger log = LoggerFactory.getLogger(Departure.class);

    /** Clients are told of moved partitions after 500 ms at most (Hazelcast 5.7, ClusterViewListenerService). */
    private static final Duration UNTIL_CLIENTS_KNOW = Duration.ofSeconds(1);

    /** How long forwarded requests may wait for their commits. After that, a client may be told that the outcome is unknown. */
    private static final Duration UNTIL_ANSWERED = Duration.ofSeconds(5);

    private static final Duration UNTIL_SENT = Duration.ofMillis(200);
    private static final Duration UNTIL_NEXT_PROMOTION = Duration.ofSeconds(1);
    private static final Duration LOOK = Duration.ofMillis(5);

    private final HazelcastInstance hazelcast;
    private final MemberLease lease;
    private final Duration within;
    private boolean isDemoted;

    Departure(HazelcastInstance hazelcast) {
        this.hazelcast = hazelcast;
        this.lease = MemberLease.of(hazelcast);
        this.within = within(hazelcast.getConfig());
    }

    /** To be called before the member starts: one setting bounds both ways of handing over. */
    static void prepare(Config config) {
        config.setProperty(
                ClusterProperty.DEMOTE_MAX_WAIT.getName(),
                Long.toString(within(config).toSeconds()));
    }

    private static Duration within(Config config) {
        return Duration.ofSeconds(
                new HazelcastProperties(config).getSeconds(ClusterProperty.GRACEFUL_SHUTDOWN_MAX_WAIT));
    }

    /** How long handing over may take; {@code hazelcast.graceful.shutdown.max.wait}. */
    Duration within() {
        return within;
    }

    /** False if it took longer than allowed, and so may have left without handing all over. */
    boolean go() {
        lease.announceLeaving();
        Deadline patience = Deadline.after(within);
        Deadline handover;
        // Hazelcast cannot call a handover off. So a member that is needed afterwards votes again, gets partitions
        // back, and starts over.
        do {
            awaitMajority(patience);
            if (!canServe()) {
                return false;
            }
            handover = Deadline.after(within);
            isDemoted = isDemoted || handOver();
            if (!canServe()) {
                return false; // The handover has ended only because this member was found to hang, or was fenced.
            }
        } while (isDemoted && isNeededWhileForwarding(patience));
        // After a handover that has failed, Hazelcast would not begin another (5.7.0, MigrationManagerImpl).
        if (!isDemoted && mustStay(patience)) {
            awaitMajority(patience);
            if (!canServe()) {
                return false;
            }
            handover = Deadline.after(within);
        }
        hazelcast.shutdown();
        // Hazelcast doesn't say whether it handed all over: it gives up, in silence, when its time is over.
        return isDemoted || !handover.hasPassed();
    }

    /** False if this member has been fenced, or if a handover would need a thread that hangs. */
    private boolean canServe() {
        return lease.hang().isEmpty() && hazelcast.getLifecycleService().isRunning();
    }

    private boolean isNeeded() {
        return lease.isNeededForMajority() && canServe();
    }

    private boolean mustStay(Deadline patience) {
        return isNeeded() && !patience.hasPassed();
    }

    private void awaitMajority(Deadline patience) {
        if (!isNeeded()) {
            return;
        }
        log.warn(
                "This member waits with leaving, because another member is silent or lost, and the rest would have no majority."
                        + " To stop the whole grid at once, ask the other members to leave too.");
        while (isNeeded()) {
            if (patience.hasPassed()) {
                log.warn("This member leaves after {} s, although the rest will have no majority.", within.toSeconds());
                return;
            }
            if (isDemoted) {
                voteAgain();
            }
            pause(LOOK);
        }
    }

    /** A lite member does not count towards a majority. The promotion needs the oldest member, which may be the one that is lost. */
    private void voteAgain() {
        Cluster cluster = hazelcast.getCluster();
        try {
            if (cluster.getLocalMember().isLiteMember()) {
                cluster.promoteLocalLiteMember();
            }
        } catch (RuntimeException e) {
            log.warn("This member could not become a data member again: {}", e.getMessage());
            pause(UNTIL_NEXT_PROMOTION);
        }
        isDemoted = cluster.getLocalMember().isLiteMember();
    }

    /** False where there is no one to hand over to, or it took too long. */
    private boolean handOver() {
        Cluster cluster = hazelcast.getCluster();
        boolean wasLite = cluster.getLocalMember().isLiteMember();
        try {
            cluster.demoteLocalDataMember();
            return true;
        } catch (RuntimeException e) {
            // The oldest member sends the new member list before it answers, and may be lost in between.
            if (!wasLite && cluster.getLocalMember().isLiteMember()) {
                return true;
            }
            log.info(
                    "This member shuts down with its partitions, because it is the last one or its handover took too long: {}",
                    e.getMessage());
            return false;
        }
    }

    /** Forwards requests until none is left, or until the others need this member. */
    private boolean isNeededWhileForwarding(Deadline patience) {
        MemberInternals member = MemberInternals.of(hazelcast);
        // The count of invocations includes Hazelcast's own calls to other members, so it is enough to see zero once.
        return becomesNeeded(patience, UNTIL_CLIENTS_KNOW, () -> false)
                || becomesNeeded(patience, UNTIL_ANSWERED, () -> member.pendingInvocations() == 0)
                || becomesNeeded(patience, UNTIL_SENT, () -> false);
    }

    private boolean becomesNeeded(Deadline patience, Duration atMost, BooleanSupplier isOver) {
        Deadline end = Deadline.after(atMost);
        while (!mustStay(patience)) {
            if (end.hasPassed() || isOver.getAsBoolean()) {
                return false;
            }
            pause(LOOK);
        }
        return true;
    }

    private static void pause(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
