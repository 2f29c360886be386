package io.throughline.mapstore.member;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.hazelcast.node.OrderedLeave;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.store.MemberShard;
import java.time.Duration;
import java.util.List;

/** Opens a member's shards with their features, follows when shards are added or removed, and closes them. Thread-safe. */
final class OpenShards {

    /** A shard that does not answer must not keep a member from leaving. */
    private static final Duration FAREWELL = Duration.ofSeconds(2);

    private final MemberCore core;
    private final List<Feature> features;
    private final OrderedLeave leave;

    OpenShards(MemberCore core, List<Feature> features) {
        this.core = core;
        this.features = features;
        this.leave = OrderedLeave.watch(core.member());
    }

    void open() {
        core.liveRoutes().beforeChange(this::follow);
        core.shards().forEach(this::open);
    }

    private void open(MemberShard shard) {
        features.forEach(feature -> feature.attach(shard));
        shard.open(
                core.member()::isAdmitted, () -> leave.begun() || !core.shards().contains(shard));
    }

    private void follow(Placement next) {
        List<MemberShard> before = core.shards();
        for (ShardConfig shard : next.shardsFor(core.config())) {
            if (before.stream().noneMatch(known -> known.name().equals(shard.name()))) {
                open(core.addShard(shard));
            }
        }
        // A shard with a user's table stays, even if the file of whoever removed it did not have that map.
        List<MemberShard> removed = before.stream()
                .filter(shard -> next.removed().contains(shard.name()))
                .filter(shard -> !core.config().shardsOfUserTables().containsValue(shard.name()))
                .toList();
        removed.forEach(core::removeShard);
        features.forEach(feature -> feature.beforeRouting(next));
        core.route(next);
        for (MemberShard shard : removed) {
            // The current thread may be one of the shard's lanes.
            Daemons.start("throughline-" + shard.name() + "-removal", () -> retire(shard));
        }
    }

    private void retire(MemberShard shard) {
        shard.close();
        // "shards remove" waits for this member's last write there, which closing the pool would break off.
        shard.awaitClosed(core.config().write().timeout());
        shard.pool().close();
        core.meters().getMeters().stream()
                .filter(meter -> meter.getId().getName().startsWith("throughline.")
                        && shard.name().equals(meter.getId().getTag("shard")))
                .forEach(core.meters()::remove);
    }

    /** Ends the features' tasks. The last writes still follow moves, but only between the shards that are open by now. */
    void endTasks() {
        core.liveRoutes().beforeChange(next -> {
            if (core.shards().stream()
                    .map(MemberShard::name)
                    .toList()
                    .containsAll(next.shardMap().shards())) {
                core.route(next);
            }
        });
        core.shards().forEach(MemberShard::endTasks);
    }

    /** Waits until the closed shards have recorded the member's departure. */
    void awaitClosed() {
        long end = System.nanoTime() + FAREWELL.toNanos();
        core.shards().forEach(shard -> shard.awaitClosed(Duration.ofNanos(end - System.nanoTime())));
    }
}
