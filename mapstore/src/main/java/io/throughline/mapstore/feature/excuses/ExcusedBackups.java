package io.throughline.mapstore.feature.excuses;

import com.hazelcast.cluster.Member;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.properties.ClusterProperty;
import io.micrometer.core.instrument.Counter;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.feature.excuses.BackupRelay.Caller;
import io.throughline.mapstore.hazelcast.hook.BackupHooks;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.store.MemberShard;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Answers writes without a backup that has fallen behind (docs/internals/write-path.md).
 *
 * <p><b>Invariant.</b> If a write returns before a member has it, that member serves no older copy as the key's owner. Hazelcast keeps this
 * by waiting for the backup timeout, after which the older copy has expired. Here the owner first records an excuse on the shards, and a
 * promoted member keeps its copies only if it can record trust there. The two {@link Claims} exclude each other, and each lasts for at least
 * a backup timeout after its last use. A migration needs no claim, because it replaces the new owner's copies with the old owner's.
 *
 * <p>Safety does not depend on when a member counts as behind. {@code ExcuseModelTest} searches the rules. Thread-safe.
 */
public final class ExcusedBackups implements Feature {

    /** A member with this attribute asks the shards before it keeps its copies. No other member may be excused. */
    private static final String ATTRIBUTE = "throughline.excusable";

    private static final Duration TICK = Duration.ofMillis(50);
    private static final int PATIENCE_TICKS = 8;

    /**
     * An entry with a time to live of its own can outlast the backup timeout. Within this time, Hazelcast has replaced a stalled member, or
     * has compared its copies with the owner's ({@code hazelcast.partition.backup.sync.interval}, 30 s).
     */
    private static final Duration AFTER_EXCUSE = Duration.ofMinutes(1);

    private final MemberCore core;
    private final NodeEngineImpl engine;
    private final Duration backupTimeout;
    private final Claims claims;
    private final Counter skipped;
    private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("throughline-excuses"));
    private volatile @Nullable BackupRelay relay;
    private volatile @Nullable PromotedCopies promoted;

    public ExcusedBackups(MemberCore core) {
        this.core = core;
        this.engine = core.member().engine();
        this.backupTimeout =
                Duration.ofMillis(engine.getProperties().getMillis(ClusterProperty.OPERATION_BACKUP_TIMEOUT_MILLIS));
        // A claim that a failover can undo is worth nothing, whatever on-degraded says.
        CommitGuard guard = new CommitGuard(core.config().durability(), true, false);
        this.claims =
                new Claims(() -> core.shards().stream().map(MemberShard::pool).toList(), guard, threads);
        this.skipped = Counter.builder("throughline.backups.excused")
                .description("Backups that writes did not wait for, because their member had fallen behind")
                .register(core.meters());
    }

    @Override
    public void install() {
        BackupHooks hooks = engine.getServiceOrNull(BackupHooks.SERVICE_NAME);
        if (hooks != null) {
            core.patches().install(Patch.EXCUSED_BACKUPS, others -> {
                BackupRelay created = new BackupRelay(engine, this::newBackup);
                hooks.install(engine, created, created::passes, created::await);
                relay = created;
            });
        }
    }

    private BackupMember newBackup(Member member) {
        Duration replaced =
                Duration.ofMillis(engine.getProperties().getMillis(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS));
        Duration beyond = longer(AFTER_EXCUSE, backupTimeout);
        return new BackupMember(
                member,
                new Backlog<>(
                        PATIENCE_TICKS,
                        longer(replaced, backupTimeout).dividedBy(TICK),
                        core.heapLimits().unacknowledgedBackups()),
                member.getAttribute(ATTRIBUTE) == null
                        ? null
                        : () -> claims.excuse(member.getUuid(), BackupMember.USE_OF_EXCUSE, beyond),
                skipped);
    }

    private static Duration longer(Duration first, Duration second) {
        return first.compareTo(second) > 0 ? first : second;
    }

    @Override
    public void start() {
        BackupRelay installed = relay;
        if (installed == null) {
            return;
        }
        promoted = new PromotedCopies(engine, claims, backupTimeout);
        engine.getLocalMember().setAttribute(ATTRIBUTE, "1");
        threads.execute(() -> watch(installed));
    }

    private void watch(BackupRelay relay) {
        PeriodicTask task = new PeriodicTask("looks for backups that have fallen behind", threads::isShutdown);
        while (!threads.isShutdown()) {
            LockSupport.parkNanos(this, TICK.toNanos());
            task.run(() -> {
                relay.backups().forEach(backup -> release(relay, backup.tick()));
                relay.backups()
                        .removeIf(backup -> backup.isIdle()
                                && engine.getClusterService()
                                                .getMember(backup.member().getUuid())
                                        == null);
            });
        }
    }

    /** An application's code may run where its call completes, and must not hold up the watch. */
    private void release(BackupRelay relay, List<Caller> callers) {
        if (!callers.isEmpty()) {
            threads.execute(() -> callers.forEach(relay::acknowledge));
        }
    }

    @Override
    public void afterPromotion(int partition) {
        PromotedCopies copies = promoted;
        if (copies != null) {
            copies.check(partition);
        }
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
