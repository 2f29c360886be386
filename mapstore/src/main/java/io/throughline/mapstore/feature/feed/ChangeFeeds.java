package io.throughline.mapstore.feature.feed;

import io.throughline.mapstore.FeedStatus;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.table.Table;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A member's change feeds, one for each shard that has a map with {@code outside-writes: seen-at-once}. Thread-safe. */
public final class ChangeFeeds implements Feature {

    /** Other members begin their leases after their next heartbeat, which comes every two seconds. */
    private static final Duration UNTIL_OTHERS_LEASE = Duration.ofSeconds(3);

    private final MemberCore core;
    private final HeldEntries entries;
    private final GridConfig config;
    private final Map<MemberShard, ChangeFeed> feeds = new ConcurrentHashMap<>();
    private final Map<String, Map<String, TableLeases>> leasesByTable = new ConcurrentHashMap<>();

    public ChangeFeeds(MemberCore core) {
        this.core = core;
        this.config = core.config();
        this.entries = new HeldEntries(core.member());
    }

    @Override
    public void attach(MemberShard shard) {
        List<Supplier<Table>> watched = config.tables().stream()
                .filter(map -> map.isWatched() && map.isOn(shard.name()))
                .map(core.tables()::follow)
                .toList();
        if (watched.isEmpty()) {
            ChangeFeed.meterAbsent(shard.name(), core.meters());
        } else {
            ChangeFeed feed = new ChangeFeed(
                    shard.pool(),
                    shard.access().primary(),
                    watched,
                    config.partitions(),
                    new FeedRoutes(shard, core.liveRoutes()),
                    new MemberOfFeed(core, shard, entries),
                    core.meters());
            feeds.put(shard, feed);
            feed.tables().forEach((table, leases) -> leasesOf(table).put(shard.name(), leases));
            shard.add(feed);
        }
    }

    @Override
    public void beforeRouting(Placement next) {
        feeds.keySet().retainAll(core.shards());
        List<String> shards = core.shards().stream().map(MemberShard::name).toList();
        leasesByTable.values().forEach(leases -> leases.keySet().retainAll(shards));
    }

    private Map<String, TableLeases> leasesOf(String table) {
        return leasesByTable.computeIfAbsent(table, first -> new ConcurrentHashMap<>());
    }

    @Override
    public @Nullable MapFeature forMap(MapWiring map) {
        Table table = map.table();
        if (!table.config().keepsEntries()) {
            return null;
        }

        return new KeptMap(
                table.config().keepFor(),
                partition -> core.lanes().of(table.map(), partition).shard(),
                leasesOf(table.config().declaredAs()),
                entries);
    }

    @Override
    public void beforeGain(int partition) {
        feeds.values().forEach(feed -> feed.tables().values().forEach(leases -> leases.doubt(partition)));
    }

    /**
     * Drops what a partition has brought with it. The previous owner may have evicted an entry after it had sent the copy, or its eviction
     * may not have reached the backup. The copy would then be older than what a client has already read.
     */
    @Override
    public void beforeServing(int partition) {
        entries.mapsIn(partition).stream()
                .filter(map -> config.map(map).filter(GridMapConfig::isWatched).isPresent())
                .forEach(map -> entries.forgetNow(map, partition));
    }

    /** A lease begins by dropping the partition's entries, so an initial load has to wait for this. */
    public boolean haveBegun() {
        Placement routes = core.liveRoutes().placement();
        return feeds.entrySet().stream()
                .filter(feed -> routes.uses(feed.getKey().name(), config))
                .allMatch(feed -> feed.getValue().hasLeasedFor(UNTIL_OTHERS_LEASE));
    }

    public List<FeedStatus> statuses() {
        return core.shards().stream()
                .map(feeds::get)
                .filter(Objects::nonNull)
                .map(ChangeFeed::status)
                .toList();
    }
}
