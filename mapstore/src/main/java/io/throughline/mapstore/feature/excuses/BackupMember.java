package io.throughline.mapstore.feature.excuses;

import com.hazelcast.cluster.Member;
import io.micrometer.core.instrument.Counter;
import io.throughline.mapstore.feature.excuses.BackupRelay.Caller;
import io.throughline.mapstore.feature.excuses.Claims.Claim;
import io.throughline.mapstore.writer.GridMembers;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Another member as the backup of this member's partitions. One thread at a time calls {@link #tick}, and any thread the other methods. */
final class BackupMember {

    /** How long an owner acts on one claim. It renews the claim halfway, which bounds the commits and log lines that excuses cause. */
    static final Duration USE_OF_EXCUSE = Duration.ofSeconds(10);

    private static final Duration AFTER_REFUSAL = Duration.ofMillis(500);

    private static final Logger log = LoggerFactory.getLogger(BackupMember.class);

    private final Member member;
    private final Backlog<Caller> backlog;
    private final @Nullable Supplier<Claim> excuses;
    private final Counter skipped;
    private volatile @Nullable Claim granted;
    private @Nullable Claim asked;
    private boolean refusalLogged;
    private boolean fullLogged;

    /** @param excuses null if the member would keep its copies after a promotion all the same */
    BackupMember(Member member, Backlog<Caller> backlog, @Nullable Supplier<Claim> excuses, Counter skipped) {
        this.member = member;
        this.backlog = backlog;
        this.excuses = excuses;
        this.skipped = skipped;
    }

    /** Notes a backup that is about to be sent, and tells whether its caller has to wait for it. */
    boolean awaits(long id, int bytes, Caller caller) {
        boolean waits = backlog.add(id, bytes, caller, isExcused());
        if (!waits) {
            skipped.increment();
        }
        return waits;
    }

    /** Returns the caller, if it still waits. */
    @Nullable
    Caller acknowledged(long id) {
        return backlog.acknowledge(id);
    }

    private boolean isExcused() {
        Claim claim = granted;
        return claim != null && claim.nanosLeft() > 0;
    }

    /** Returns the callers that need not wait for this member any longer. */
    List<Caller> tick() {
        if (!backlog.tick() || excuses == null) {
            refusalLogged = false;
            fullLogged = false;
            return List.of();
        }
        renew(excuses);
        if (backlog.isFull() && !fullLogged) {
            fullLogged = true;
            log.warn("Writes wait for their backups on member {}, because too much is queued for it.", name());
        }
        // The check and the release take one lock, so that every released backup was sent while the excuse was usable.
        List<Caller> released;
        synchronized (backlog) {
            released = isExcused() ? backlog.release() : List.of();
        }
        skipped.increment(released.size());
        return released;
    }

    private void renew(Supplier<Claim> shards) {
        Claim claim = asked;
        if (claim == null) {
            asked = shards.get();
            return;
        }
        if (!claim.refusal().isDone()) {
            return;
        }
        if (claim.isGranted()) {
            if (!isExcused() && claim.nanosLeft() > 0) {
                log.info(
                        "Member {} is excused: it is slow to acknowledge backups, so writes do not wait for it until it has caught up.",
                        name());
            }
            granted = claim;
        } else if (!refusalLogged && claim.nanosLeft() > 0) {
            refusalLogged = true;
            log.warn(
                    "Member {} is slow to acknowledge backups, and cannot be excused, so writes wait for it. {}",
                    name(),
                    claim.refusal().join().orElseThrow());
        }
        Duration pause = claim.isGranted() ? USE_OF_EXCUSE.dividedBy(2) : AFTER_REFUSAL;
        if (claim.nanosLeft() < USE_OF_EXCUSE.minus(pause).toNanos()) {
            asked = shards.get();
        }
    }

    private String name() {
        return GridMembers.text(member.getAddress());
    }

    Member member() {
        return member;
    }

    boolean isIdle() {
        return backlog.isIdle();
    }
}
