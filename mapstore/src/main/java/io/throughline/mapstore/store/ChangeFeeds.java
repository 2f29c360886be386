package io.throughline.mapstore.store;

import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.FeedStatus;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.feed.ChangeFeed;
import io.throughline.mapstore.feed.FeedMember;
import io.throughline.mapstore.feed.TableLeases;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.correction.HeldEntries;
import io.throughline.mapstore.hazelcast.shared.Keeping;
import io.throughline.mapstore.routing.Routes;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.Table;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** A member's change feeds, one for each shard that has a map with {@code outside-writes: seen-at-once}. Thread-safe. */
final class ChangeFeeds implements AutoCloseable {

    /** Other members begin their leases after their next heartbeat, which comes every two seconds. */
    private static final Duration UNTIL_OTHERS_LEASE = Duration.ofSeconds(3);

    private final HeldEntries entries;
    private final GridConfig config;
    private final Routes routes;
    private final Map<String, ChangeFeed> feeds = new LinkedHashMap<>();

    ChangeFeeds(MemberInternals member, GridConfig config, Routes routes) {
        this.config = config;
        this.entries = new HeldEntries(member);
        this.routes = routes;
    }

    /** Must be called for each shard before any other method. */
    void watch(ShardPool pool, DataSource primary, FeedMember member, MeterRegistry meters) {
        Map<Table, List<Integer>> partitions = new LinkedHashMap<>();
        for (GridMapConfig map : config.tables()) {
            if (map.isWatched() && map.isOn(pool.shard())) {
                partitions.put(
                        Table.of(map),
                        IntStream.range(0, config.partitions())
                                .filter(partition ->
                                        routes.shardOf(map.name(), partition).equals(pool.shard()))
                                .boxed()
                                .toList());
            }
        }
        if (partitions.isEmpty()) {
            ChangeFeed.meterAbsent(pool.shard(), meters);
        } else {
            feeds.put(pool.shard(), new ChangeFeed(pool, primary, partitions, member, meters));
        }
    }

    void start() {
        feeds.values().forEach(ChangeFeed::start);
    }

    private TableLeases leasesOf(Table table, int partition) {
        ChangeFeed feed = Objects.requireNonNull(feeds.get(routes.shardOf(table.map(), partition)));
        return Objects.requireNonNull(feed.tables().get(table.name()));
    }

    /** Returns null unless the map has {@code keep-for}. */
    @Nullable
    Keeping keeping(Table table) {
        if (!table.config().keepsEntries()) {
            return null;
        }
        List<TableLeases> byPartition = IntStream.range(0, entries.partitionCount())
                .mapToObj(partition -> leasesOf(table, partition))
                .toList();
        return new Keeping(
                table.config().keepFor(),
                partition -> byPartition.get(partition).provenMillis(partition));
    }

    void storeBegins(RowAddress row) {
        if (row.table().config().keepsEntries()) {
            entries.storeBegins(row.table().map(), row.partition(), row.key().toObject());
        }
    }

    /** Says that a store of this member has an unknown outcome, so its batch may still commit. */
    void outcomeUnknown(Table table, int partition) {
        if (table.config().keepsEntries()) {
            leasesOf(table, partition).doubt(partition);
        }
    }

    /** Says that a partition is about to become this member's. */
    void gains(int partition) {
        feeds.values().forEach(feed -> feed.tables().values().forEach(leases -> leases.doubt(partition)));
    }

    /**
     * Drops what a partition has brought with it. The previous owner may have evicted an entry after it had sent the copy, or its eviction
     * may not have reached the backup. The copy would then be older than what a client has already read. Only the partition's thread may call this.
     */
    void dropCopies(int partition) {
        entries.mapsIn(partition).stream()
                .filter(map -> config.map(map).filter(GridMapConfig::isWatched).isPresent())
                .forEach(map -> entries.forgetNow(map, partition));
    }

    /** A lease begins by dropping the partition's entries, so an initial load has to wait for this. */
    boolean haveBegun() {
        return feeds.values().stream().allMatch(feed -> feed.hasLeasedFor(UNTIL_OTHERS_LEASE));
    }

    List<FeedStatus> statuses() {
        return feeds.values().stream().map(ChangeFeed::status).toList();
    }

    @Override
    public void close() {
        feeds.values().forEach(ChangeFeed::close);
    }
}
