package io.throughline.mapstore;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.throughline.mapstore.admin.ShardQueries;
import io.throughline.mapstore.bundle.SharedLibraries;
import io.throughline.mapstore.cluster.FallbackLog;
import io.throughline.mapstore.cluster.JoinRefusal;
import io.throughline.mapstore.cluster.NamedMembers;
import io.throughline.mapstore.cluster.OtherGrids;
import io.throughline.mapstore.cluster.Termination;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.config.reader.LiveSecurity;
import io.throughline.mapstore.hazelcast.PatchedNode;
import io.throughline.mapstore.hazelcast.transport.OpenPorts;
import io.throughline.mapstore.hazelcast.transport.Transport;
import io.throughline.mapstore.internal.ShardReport;
import io.throughline.mapstore.internal.StoredRow;
import io.throughline.mapstore.member.MemberStores;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.migration.TableWatch;
import io.throughline.mapstore.routing.LiveRoutes;
import io.throughline.mapstore.schema.CheckedGrid;
import io.throughline.mapstore.schema.SchemaCheck;
import io.throughline.mapstore.settings.HazelcastBuild;
import io.throughline.mapstore.settings.HazelcastSettings;
import io.throughline.mapstore.settings.SecureSettings;
import io.throughline.mapstore.store.ConnectedShards;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.ShardAccess;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a member's Hazelcast maps to the shards.
 *
 * <pre>{@code
 * Config config = Config.load();
 * HazelcastInstance member = Throughline.open(Path.of("throughline.yaml")).join(config);
 * IMap<String, String> kv = member.getMap("kv");
 * }</pre>
 *
 * <p>An application that was written for stock Hazelcast calls {@link #newHazelcastInstance(Config)} instead.
 *
 * <p>Thread-safe. This object closes when its member shuts down. Call {@link #close} only if it never joined.
 */
public final class Throughline implements AutoCloseable {

    static final String USER_CONTEXT_KEY = Throughline.class.getName();

    static {
        FallbackLog.installIfNeeded();
    }

    private static final Logger log = LoggerFactory.getLogger(Throughline.class);

    private final GridConfig config;
    private final TableWatch tableWatch;
    private final CheckedGrid grid;
    private final MeterRegistry meters;
    private final LiveRoutes routes;
    private final ConnectedShards shards;
    private final ShardQueries queries;
    private final JoinRefusal joinRefusal = new JoinRefusal();
    private final Termination termination = new Termination();
    private final Set<String> nearCached = ConcurrentHashMap.newKeySet();
    private volatile @Nullable MemberStores stores;

    private Throughline(TableWatch tableWatch, CheckedGrid grid, MeterRegistry meters) {
        this.tableWatch = tableWatch;
        this.config = tableWatch.tables().config();
        this.grid = grid;
        this.meters = meters;
        this.routes = new LiveRoutes(grid.durable(), config.shardsOfUserTables());
        this.shards = new ConnectedShards(config, meters);
        this.queries = new ShardQueries(tableWatch.tables(), shards);
    }

    /**
     * Takes the place of {@code Hazelcast.newHazelcastInstance}: it calls {@link #open(Path)} and {@link #embed}, and throws what they throw.
     * throughline.yaml or its folder is named by the Hazelcast or system property {@code throughline.config}, or else by the variable
     * {@code THROUGHLINE_CONFIG}. The default is the folder {@code config}.
     *
     * @param hazelcast null stands for the file that Hazelcast finds by itself
     */
    public static HazelcastInstance newHazelcastInstance(@Nullable Config hazelcast) {
        Config given = hazelcast == null ? Config.load() : hazelcast;
        return open(EmbeddedStart.findSettings(given)).embed(given);
    }

    /** As {@link #newHazelcastInstance(Config)}, with the hazelcast.xml or hazelcast.yaml that Hazelcast finds by itself. */
    public static HazelcastInstance newHazelcastInstance() {
        return newHazelcastInstance(null);
    }

    /**
     * Returns the running member with the configuration's instance name, or starts it as {@link #newHazelcastInstance(Config)} does.
     *
     * @throws StartRefusedException if that member was started without Throughline
     */
    public static HazelcastInstance getOrCreateHazelcastInstance(@Nullable Config hazelcast) {
        return EmbeddedStart.getOrCreate(hazelcast == null ? Config.load() : hazelcast);
    }

    /** As {@link #getOrCreateHazelcastInstance(Config)}, with the file that Hazelcast finds by itself. */
    public static HazelcastInstance getOrCreateHazelcastInstance() {
        return getOrCreateHazelcastInstance(null);
    }

    /** As {@link #open(Path, MeterRegistry)}, with Micrometer's global registry. */
    public static Throughline open(Path throughlineYaml) {
        return open(throughlineYaml, Metrics.globalRegistry);
    }

    /**
     * Reads the configuration, brings the schema up to date where it has a migration section, and checks the shards.
     *
     * @throws GridConfigException if the file can't be used as it is
     * @throws StartRefusedException if the shards can't be reached, or don't agree with the file
     */
    public static Throughline open(Path throughlineYaml, MeterRegistry meters) {
        HazelcastBuild.check();
        SharedLibraries.check();
        GridConfig config = new GridConfigReader().read(throughlineYaml);
        if (config.migration() != null) {
            SchemaMigration.migrate(config);
        }
        CheckedGrid grid = SchemaCheck.verify(config);
        return new Throughline(
                TableWatch.open(config.withShards(grid.placement().shardsFor(config))), grid, meters);
    }

    /**
     * Creates or updates the grid's schema on the shards without starting a member. Use it if members must not hold the password of the
     * role that owns the tables.
     *
     * @param owner the role to use; null takes the migration section of the file
     * @return the configuration that was read
     * @throws GridConfigException if the file can't be used as it is, or gives no role either
     * @throws StartRefusedException if the shards can't be reached or changed, or aren't of the grid that the file describes
     */
    public static GridConfig migrate(Path throughlineYaml, @Nullable MigrationConfig owner) {
        GridConfig config = new GridConfigReader().read(throughlineYaml);
        SchemaMigration.migrate(config, SchemaMigration.ownerOf(config, owner));
        return config;
    }

    /** Returns the SQL that {@link #migrate} would run with the same arguments, and changes nothing. It throws what that method throws. */
    public static String migrationScript(Path throughlineYaml, @Nullable MigrationConfig owner) {
        GridConfig config = new GridConfigReader().read(throughlineYaml);
        return SchemaMigration.dryRun(config, SchemaMigration.ownerOf(config, owner));
    }

    /**
     * Removes the triggers of {@code outside-writes: seen-at-once} from all tables of the grid's shards. Running members then see changes
     * after the time to live. The next migration creates the triggers again for each map that still has the setting.
     *
     * @param owner as for {@link #migrate}
     */
    public static void removeTriggers(Path throughlineYaml, @Nullable MigrationConfig owner) {
        GridConfig config = new GridConfigReader().read(throughlineYaml);
        SchemaMigration.removeTriggers(config, SchemaMigration.ownerOf(config, owner));
    }

    /**
     * Starts a member whose maps are written through. Maps of throughline.yaml that the configuration doesn't name get
     * backup-count 2 and a TTL of 5 s. When the member shuts down, so does this.
     *
     * @param hazelcast is completed by this call
     * @throws StartRefusedException if a setting would break a promise; nothing is started then
     */
    public HazelcastInstance join(Config hazelcast) {
        try {
            nearCached.forEach(map -> HazelcastSettings.addNearCache(hazelcast, map));
            HazelcastSettings.complete(hazelcast, config);
            HazelcastSettings.check(hazelcast, config);
            OpenPorts.narrow(hazelcast, config);
            NamedMembers.install(hazelcast.getNetworkConfig());
            hazelcast.getUserContext().put(USER_CONTEXT_KEY, this);
            // A listener that an earlier member left in this Config would be handed the new member, and close it with
            // the earlier one.
            hazelcast
                    .getListenerConfigs()
                    .removeIf(listener -> listener.getImplementation() instanceof ThroughlineListener);
            hazelcast.addListenerConfig(new ListenerConfig(new ThroughlineListener()));
            Transport transport = transportFor(hazelcast);
            HazelcastInstance member =
                    joinRefusal.explain(() -> PatchedNode.start(hazelcast, config.switchedOff(), transport));
            OtherGrids.leaveSharedShards(member, attached(), config.file());
            return member;
        } catch (LinkageError e) {
            close();
            HazelcastBuild.check(e);
            throw e;
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private @Nullable Transport transportFor(Config hazelcast) {
        SecurityConfig security = config.security();
        if (security == null) {
            return null;
        }
        SecureSettings.check(hazelcast, config.file());
        return new Transport(new LiveSecurity(config.file(), security), meters);
    }

    /**
     * As {@link #join}, for a configuration that was written for stock Hazelcast. It also sets and logs the properties that a grid needs,
     * and waits up to {@code connections.start-timeout} for a majority of the members.
     */
    public HazelcastInstance embed(Config hazelcast) {
        HazelcastInstance member;
        // The Config carries this object to its member, so members that share one start in turn.
        synchronized (hazelcast) {
            try {
                EmbeddedStart.fit(hazelcast, config);
            } catch (RuntimeException e) {
                close();
                throw e;
            }
            member = join(hazelcast);
        }
        EmbeddedStart.awaitMajority(this);
        return member;
    }

    /**
     * Registers a listener for the case that other members have taken this member's place. That happens when it is fenced, or when it is
     * merged after a network split and has already served requests. The member then terminates its Hazelcast instance, and the
     * application should start a new one or exit. The listener receives the reason. It is called once, on a separate thread, before the
     * instance ends.
     */
    public Throughline onFenced(Consumer<String> listener) {
        termination.addListener(listener);
        return this;
    }

    /**
     * Gives this member a Near Cache for a map. Call it before {@link #join}. It weakens the promise that a get returns the latest write,
     * as {@link NearCaches} describes.
     *
     * @param map the name of one map of the grid, and not a pattern
     * @throws GridConfigException if throughline.yaml has no such map. This object is then closed.
     * @throws IllegalStateException if the member has started already
     */
    public Throughline nearCache(String map) {
        if (stores != null) {
            throw new IllegalStateException("the member has started already. Call nearCache before join");
        }
        if (map.contains("*") || config.map(map).isEmpty()) {
            close();
            throw new GridConfigException("this member cannot have a Near Cache for " + map + ": "
                    + (map.contains("*") ? "a member takes no pattern, so name each map" : config.missing(map)));
        }
        nearCached.add(map);
        return this;
    }

    /** Called before the member joins a cluster, so that it notices every partition that it gains. */
    synchronized void attachOnce(HazelcastInstance hazelcast) {
        if (stores != null) {
            return;
        }
        OpenPorts.check(hazelcast, config);
        stores = new MemberStores(
                hazelcast,
                tableWatch.tables(),
                grid.gridId(),
                routes,
                shards,
                meters,
                shard -> termination.fenced(hazelcast, shard));
        joinRefusal.watchLogOf(hazelcast);
        tableWatch.start();
    }

    void mergeBegins() {
        MemberStores attached = stores;
        if (attached != null) {
            attached.mergeBegins();
        }
    }

    /**
     * A merge gives the member a new UUID, under which it has not registered as a writer, so it must end. A member that has served
     * nothing yet may go on. Otherwise members that start one by one beside a surviving member would each merge with it, end, and start
     * alone again.
     */
    void merged(HazelcastInstance hazelcast) {
        MemberStores attached = stores;
        if (attached == null || (attached.mergeEnds() && attached.strangers().isEmpty())) {
            log.info("merged into another cluster, and goes on: nothing had been asked of this member");
        } else {
            endAfterMerge(hazelcast);
        }
    }

    private MemberStores attached() {
        return Objects.requireNonNull(stores, "attached when the member started");
    }

    void endAfterMerge(HazelcastInstance hazelcast) {
        termination.merged(hazelcast);
    }

    /** Called after the join, when the member knows the other members and the cluster's time. */
    void joined(HazelcastInstance hazelcast) {
        OtherGrids.leaveStrangers(hazelcast, attached());
        String remark = clockRemark();
        if (!remark.isEmpty()) {
            log.warn("{}", remark);
        }
    }

    MapWiring wire(String map) {
        return attached().wire(map);
    }

    /** Returns the grid of a member, also of one that Hazelcast's own code has started with the {@link ThroughlineListener}. */
    public static Optional<Throughline> of(HazelcastInstance member) {
        return Optional.ofNullable((Throughline) member.getUserContext().get(USER_CONTEXT_KEY));
    }

    /**
     * Returns what has become of each change that Throughline makes to Hazelcast, or an empty list before the member has started. A
     * missing correction {@linkplain PatchStatus#breaksPromise breaks a promise}. This call does not block.
     */
    public List<PatchStatus> patches() {
        MemberStores attached = stores;
        return attached == null ? List.of() : attached.patches();
    }

    /** Returns the settings, with the shards that the grid has now. */
    public GridConfig config() {
        return tableWatch
                .tables()
                .config()
                .withShards(shards.all().stream().map(ShardAccess::config).toList());
    }

    /**
     * Returns the cause and the way out for each map that this member refuses because of its table, by the map's name. Such a map comes
     * back by itself once the table can be used. This call does not block.
     */
    public Map<String, String> mapsOutOfService() {
        return tableWatch.tables().outages();
    }

    /** Whether this member has joined and has recently heard from a majority of {@code members}. If not, it refuses requests. */
    public boolean hearsMajority() {
        MemberStores attached = stores;
        return attached != null && attached.hearsMajority();
    }

    /**
     * Describes how this member's clock differs from the cluster's, and the consequences. The text is empty if the clocks agree or the
     * member has not joined.
     */
    public String clockRemark() {
        MemberStores attached = stores;
        return attached == null ? "" : attached.clockRemark();
    }

    /**
     * Returns the addresses of cluster members that may own partitions but write to no shard of this grid. Entries on those members are
     * in memory only. This call does not block.
     */
    public List<String> strangers() {
        MemberStores attached = stores;
        return attached == null ? List.of() : List.copyOf(attached.strangers().keySet());
    }

    /**
     * Returns the maps that this member refuses although Hazelcast's configuration would keep them in memory, because throughline.yaml
     * neither declares nor excludes them. The list has at most 100 names.
     */
    public List<String> undeclaredMaps() {
        MemberStores attached = stores;
        return attached == null ? List.of() : attached.undeclaredMaps();
    }

    /** Returns the progress of the maps with {@code initial-load}. The list is empty except on the member that loads them. */
    public List<LoadProgress> initialLoads() {
        MemberStores attached = stores;
        return attached == null ? List.of() : attached.initialLoads();
    }

    /** Returns the state of this member's change feed on each shard that has a map with {@code outside-writes: seen-at-once}. */
    public List<FeedStatus> changeFeeds() {
        MemberStores attached = stores;
        return attached == null ? List.of() : attached.changeFeeds();
    }

    /**
     * Checks the shards one after the other. Each check takes at most {@code connect-timeout} plus one {@code socket-timeout}, so do not
     * call this method on a thread that must answer quickly.
     */
    public List<ShardHealth> health() {
        MemberStores attached = stores;
        return attached == null ? queries.health() : attached.health();
    }

    /**
     * Asks the shard's primary for its standbys and writers. This can take as long as one check of {@link #health} for each host.
     *
     * @throws SQLException if no primary answers
     */
    public ShardReport report(String shard) throws SQLException {
        return queries.report(shard);
    }

    /**
     * Reads a key's row from its shard, or returns nothing if there is none. This can take as long as {@link #report}.
     *
     * @param partition of the key
     * @param withValue whether to read the value's beginning, too
     * @throws IllegalArgumentException if throughline.yaml has no such map
     * @throws SQLException if no primary answers
     */
    public Optional<StoredRow> row(String map, String key, int partition, boolean withValue) throws SQLException {
        return queries.row(routes, partition, map, key, withValue);
    }

    /**
     * Registers a listener that is called when this member, as the oldest of its cluster, refuses a member of another grid. The listener
     * receives that member's address and the reason. Call this method after the member has joined.
     */
    public void onRefusedJoin(BiConsumer<String, String> listener) {
        attached().onRefusedJoin(listener);
    }

    /** Returns the shard that has this map's rows of a partition. */
    public String shardOf(String map, int partition) {
        return routes.routes().shardOf(map, partition);
    }

    /** The shard that has the rows of this partition, except for those in users' own tables. */
    public String shardOf(int partition) {
        return routes.placement().shardMap().shardOf(partition);
    }

    /** Finishes the writes in progress, gives up the right to write, and closes the connections. Idempotent. */
    @Override
    public void close() {
        tableWatch.close();
        MemberStores attached = stores;
        if (attached != null) {
            attached.close();
        }
        shards.close();
    }
}
