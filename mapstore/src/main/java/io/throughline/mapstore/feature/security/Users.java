package io.throughline.mapstore.feature.security;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.reader.LiveSecurity;
import io.throughline.mapstore.grants.Grants;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.store.MemberShard;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The grid's users. A user exists, and has a right, only as far as all shards agree. An added shard has a say from its first move on, so
 * its administrator has time to create the users there. Thread-safe.
 */
final class Users {

    /** A login must end well within the five seconds that Hazelcast's clients wait for a connection. */
    private static final long LONGEST_WAIT_MILLIS = 1_500;

    private final MemberCore core;
    private final Map<MemberShard, ShardGrants> followed = new LinkedHashMap<>();
    private final List<String> atStart;
    private final Supplier<GridConfig> grid;
    private final LiveSecurity settings;
    private final Runnable whenChanged;
    private Placement placement;
    private volatile List<ShardGrants> shards;
    private volatile boolean known;
    private volatile Map<String, User> byName = Map.of();

    Users(MemberCore core, LiveSecurity settings, Runnable whenChanged) {
        this.core = core;
        this.grid = core.tables()::config;
        this.settings = settings;
        this.whenChanged = whenChanged;
        this.placement = core.liveRoutes().placement();
        this.atStart = core.shards().stream()
                .map(this::grantsOf)
                .map(ShardGrants::name)
                .filter(shard -> placement.uses(shard, core.config()))
                .toList();
        this.shards = withSay();
    }

    synchronized ShardGrants grantsOf(MemberShard shard) {
        return followed.computeIfAbsent(shard, first -> new ShardGrants(shard.access(), grid, this::update));
    }

    synchronized void follow(Placement next) {
        placement = next;
        followed.keySet().retainAll(core.shards());
        if (!withSay().equals(shards)) {
            update();
        }
    }

    /** An added or drained shard that has not answered yet takes nobody's rights, like any other that is silent. */
    private List<ShardGrants> withSay() {
        return followed.values().stream()
                .filter(shard -> hasHadRows(shard.name()))
                .filter(shard -> shard.isKnown() || atStart.contains(shard.name()))
                .toList();
    }

    private boolean hasHadRows(String shard) {
        return !placement.isEnabled()
                || placement.changedIn().containsKey(shard)
                || placement.uses(shard, core.config());
    }

    /** Tells whether each shard that has a say has answered once. */
    boolean areKnown() {
        return known;
    }

    /** Returns the shards that have a say. */
    List<ShardGrants> shards() {
        return shards;
    }

    @Nullable
    User named(String name) {
        return byName.get(name);
    }

    /** Lets a login see the grants that were made just before it. */
    CompletableFuture<?> readSoon() {
        return CompletableFuture.allOf(
                        shards.stream().map(ShardGrants::readSoon).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, LONGEST_WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Must be called when a shard's grants or the settings have changed. */
    synchronized void update() {
        shards = withSay();
        boolean complete = !shards.isEmpty() && shards.stream().allMatch(ShardGrants::isKnown);
        Map<String, Grants> agreed =
                new HashMap<>(shards.isEmpty() ? Map.of() : shards.get(0).users());
        for (ShardGrants shard : shards) {
            Map<String, Grants> there = shard.users();
            agreed.keySet().retainAll(there.keySet());
            agreed.replaceAll((name, grants) -> grants.and(Objects.requireNonNull(there.get(name))));
        }
        Map<String, User> users = new HashMap<>();
        agreed.forEach((name, grants) -> users.put(
                name, new User(name, grants, grid.get(), settings.current().structures())));
        byName = users;
        known = complete;
        whenChanged.run();
    }
}
