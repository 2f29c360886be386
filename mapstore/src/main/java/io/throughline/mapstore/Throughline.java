package io.throughline.mapstore;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridConfigReader;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.hazelcast.PatientNode;
import io.throughline.mapstore.internal.ShardReport;
import io.throughline.mapstore.internal.StoredRow;
import io.throughline.mapstore.schema.CheckedGrid;
import io.throughline.mapstore.schema.SchemaCheck;
import io.throughline.mapstore.schema.SchemaMigration;
import io.throughline.mapstore.settings.HazelcastBuild;
import io.throughline.mapstore.settings.HazelcastSettings;
import io.throughline.mapstore.shard.RowLook;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardLook;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.shard.ShardProbe;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberStores;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's half of the grid: the way from its Hazelcast maps to the shards.
 *
 * <pre>{@code
 * Config config = Config.load();
 * HazelcastInstance member = Throughline.open(Path.of("throughline.yaml")).join(config);
 * IMap<String, String> kv = member.getMap("kv");
 * }</pre>
 *
 * <p>Thread-safe. It ends with the member that it joined; {@link #close} is for one that never joined.
 */
public final class Throughline implements AutoCloseable {

    static final String USER_CONTEXT_KEY = Throughline.class.getName();

    /** Longer than unknown writers are watched for; a shard that is down is not waited for any longer. */
    private static final Duration UNKNOWN_WRITERS_WATCHED = Duration.ofSeconds(8);

    private static final String REASON_OF_REFUSAL = "Reason of failure for node join: ";
    private static final Pattern MISMATCH =
            Pattern.compile("A Configuration mismatch was detected: (.*) Node is going to shutdown");

    private static final Logger log = LoggerFactory.getLogger(Throughline.class);

    private final GridConfig config;
    private final CheckedGrid grid;
    private final MeterRegistry meters;
    private final ShardConnections connections;
    private final List<ShardPool> pools;
    private final List<Consumer<String>> fencedListeners = new CopyOnWriteArrayList<>();
    private final AtomicBoolean ending = new AtomicBoolean();
    private volatile @Nullable MemberStores stores;
    private volatile @Nullable String turnedAway;

    private Throughline(GridConfig config, CheckedGrid grid, MeterRegistry meters) {
        this.config = config;
        this.grid = grid;
        this.meters = meters;
        this.connections = new ShardConnections(
                config.database().name(), config.database().credentials(), config.connections(), "throughline member");
        this.pools = config.shards().stream()
                .map(shard -> new ShardPool(
                        shard.name(),
                        connections.primaryOf(shard),
                        config.connections().poolSize(),
                        config.connections().poolSize(),
                        config.connections().connectTimeout(),
                        meters))
                .toList();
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
        GridConfig config = new GridConfigReader().read(throughlineYaml);
        if (config.migration() != null) {
            SchemaMigration.migrate(config);
        }
        return new Throughline(config, SchemaCheck.verify(config), meters);
    }

    /**
     * Makes the grid on its shards, or brings its schema up to date, without becoming a member of it: where members are not
     * to hold the password of the role that owns the tables.
     *
     * @param owner the role to use; null takes the migration section of the file
     * @return what was looked after
     * @throws GridConfigException if the file can't be used as it is, or gives no role either
     * @throws StartRefusedException if the shards can't be reached or changed, or aren't of the grid that the file describes
     */
    public static GridConfig migrate(Path throughlineYaml, @Nullable MigrationConfig owner) {
        GridConfig config = new GridConfigReader().read(throughlineYaml);
        MigrationConfig migration = owner == null ? config.migration() : owner;
        if (migration == null) {
            throw new GridConfigException(throughlineYaml + " has no migration section, and no password file of the"
                    + " owner was given: there is no role to make tables with");
        }
        SchemaMigration.migrate(config, migration);
        return config;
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
            HazelcastSettings.complete(hazelcast, config);
            HazelcastSettings.check(hazelcast, config);
            hazelcast.getUserContext().put(USER_CONTEXT_KEY, this);
            hazelcast.addListenerConfig(new ListenerConfig(new ThroughlineListener()));
            HazelcastInstance member = start(hazelcast);
            leaveAnotherGridsCluster(member);
            giveWayToAnotherGrid(member);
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

    private HazelcastInstance start(Config hazelcast) {
        try {
            return PatientNode.start(hazelcast);
        } catch (IllegalStateException e) {
            String reason = turnedAway;
            throw reason == null ? e : new StartRefusedException(reason, e);
        }
    }

    /** Why a cluster turned this member away stands in Hazelcast's log only ({@code BeforeJoinCheckFailureOp} and {@code ConfigMismatchOp}, 5.7). */
    private void noteRefusal(LogRecord line) {
        String text = String.valueOf(line.getMessage());
        int reason = text.indexOf(REASON_OF_REFUSAL);
        Matcher mismatch = MISMATCH.matcher(text);
        if (reason >= 0) {
            turnedAway = text.substring(reason + REASON_OF_REFUSAL.length());
        } else if (mismatch.find()) {
            turnedAway =
                    "the cluster that this member found has other settings (expected: its own, found: this member's): "
                            + mismatch.group(1)
                            + ". Give hazelcast.yaml the same, or correct join in it; a cluster-name of its own keeps a grid apart from"
                            + " its neighbours";
        }
    }

    /** The oldest member turns strangers away; one that is older than this version, or without Throughline, doesn't. */
    private void leaveAnotherGridsCluster(HazelcastInstance member) {
        List<String> strangers = attached().strangersThatStay();
        if (!strangers.isEmpty()) {
            member.getLifecycleService().terminate();
            throw new StartRefusedException("the cluster that this member found isn't its grid's: "
                    + String.join(", ", strangers)
                    + " " + (strangers.size() == 1 ? "writes" : "write") + " to none of the shards of " + config.file()
                    + ". Correct join in hazelcast.yaml, or end what runs there without Throughline; a cluster-name of its own"
                    + " keeps a grid apart from its neighbours");
        }
    }

    /** Another grid's living writers are known as such when they have been watched for a few seconds. */
    private void giveWayToAnotherGrid(HazelcastInstance member) {
        List<String> shards = attached().shardsOfAnotherGrid(UNKNOWN_WRITERS_WATCHED);
        if (!shards.isEmpty()) {
            member.getLifecycleService().terminate();
            throw new StartRefusedException("another grid writes to " + String.join(" and ", shards)
                    + ": living writers that this member's list doesn't have. Either this member's join configuration"
                    + " doesn't find its cluster, or " + config.file() + " names another grid's shards");
        }
    }

    /**
     * Tells when this member has been fenced, or merged after a split when it was in use: others have taken its place, and
     * it terminates its Hazelcast instance. An application that embeds a member starts a new one then, or ends. Called once, on a thread of
     * its own, before the instance ends; with the reason.
     */
    public Throughline onFenced(Consumer<String> listener) {
        fencedListeners.add(listener);
        return this;
    }

    /** Called before the member joins a cluster, so that no partition is gained unseen. */
    synchronized void attachOnce(HazelcastInstance hazelcast) {
        if (stores != null) {
            return;
        }
        stores = new MemberStores(
                hazelcast,
                config,
                grid.gridId(),
                grid.shardMap(),
                pools,
                connections,
                meters,
                shard -> endOnce(hazelcast, "has been fenced on " + shard));
        hazelcast.getLoggingService().addLogListener(Level.SEVERE, event -> noteRefusal(event.getLogRecord()));
    }

    void mergeBegins() {
        MemberStores attached = stores;
        if (attached != null) {
            attached.mergeBegins();
        }
    }

    /**
     * A merge gave it a new UUID, which is none of the writers that it registered. One that was asked for nothing yet goes on with
     * it: where members start one by one beside one that is left, each would merge with it, end, and start again alone.
     */
    void merged(HazelcastInstance hazelcast) {
        MemberStores attached = stores;
        if (attached == null || attached.mergeEnds()) {
            log.info("merged into another cluster, and goes on: nothing had been asked of this member");
        } else {
            endAfterMerge(hazelcast);
        }
    }

    private MemberStores attached() {
        return Objects.requireNonNull(stores, "attached when the member started");
    }

    void endAfterMerge(HazelcastInstance hazelcast) {
        endOnce(hazelcast, "was on the smaller side of a split and has lost its identity");
    }

    private void endOnce(HazelcastInstance hazelcast, String fate) {
        if (ending.compareAndSet(false, true)) {
            new Thread(() -> end(hazelcast, fate), "throughline-fenced").start();
        }
    }

    private void end(HazelcastInstance hazelcast, String fate) {
        String reason = "this member " + fate + ": it was silent or cut off, and others have taken its place. What it"
                + " holds is worthless; start it again, and it joins with a new identity";
        log.error("{}", reason);
        fencedListeners.forEach(listener -> listener.accept(reason));
        hazelcast.getLifecycleService().terminate();
    }

    /** When it has joined, and so knows the cluster's time. */
    void warnOfClock() {
        String remark = clockRemark();
        if (!remark.isEmpty()) {
            log.warn("{}", remark);
        }
    }

    MapWiring wire(String map) {
        return attached().wire(map);
    }

    public GridConfig config() {
        return config;
    }

    /** Whether this member has joined, and has lately heard a majority of {@code members}: else it refuses to serve. */
    public boolean hearsMajority() {
        MemberStores attached = stores;
        return attached != null && attached.hearsMajority();
    }

    /** What is wrong with this member's clock and what follows; empty where it agrees with the cluster's, or hasn't joined. */
    public String clockRemark() {
        MemberStores attached = stores;
        return attached == null ? "" : attached.clockRemark();
    }

    /**
     * The members of this one's cluster, by address, that may own partitions and write to no shard of this grid: what is put there
     * is in memory only. Asks a shard where a member doesn't say whose it is: not for a thread that must answer soon.
     */
    public List<String> strangers() {
        MemberStores attached = stores;
        return attached == null ? List.of() : attached.strangers();
    }

    /**
     * Maps in this member's memory that neither throughline.yaml nor hazelcast.yaml names: no shard has them, and they are lost
     * with the members. None where {@code undeclared-maps} says what is to become of such maps.
     */
    public List<String> undeclaredMaps() {
        MemberStores attached = stores;
        return attached == null ? List.of() : attached.undeclaredMaps();
    }

    /** How far the maps with {@code initial-load} are in memory: known to the member that loads them, and empty on the others. */
    public List<LoadProgress> initialLoads() {
        MemberStores attached = stores;
        return attached == null ? List.of() : attached.initialLoads();
    }

    /**
     * Asks every shard how it is, one after the other. Each takes at most {@code connect-timeout} and one {@code
     * socket-timeout}: not for a thread that must answer soon.
     */
    public List<ShardHealth> health() {
        return pools.stream().map(ShardProbe::of).toList();
    }

    /**
     * Asks this shard's primary who follows it and who writes to it. Takes as long as {@link #health} for one shard.
     *
     * @throws SQLException if no primary answers
     */
    public ShardReport report(String shard) throws SQLException {
        return ShardLook.of(poolOf(shard));
    }

    private ShardPool poolOf(String shard) {
        return pools.stream()
                .filter(pool -> pool.shard().equals(shard))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no shard " + shard));
    }

    /**
     * The row of a key; empty where its shard has none. Takes as long as {@link #report}.
     *
     * @param partition of the key
     * @param withValue whether to read the value's beginning, too
     * @throws IllegalArgumentException if throughline.yaml has no such map
     * @throws SQLException if no primary answers
     */
    public Optional<StoredRow> row(String map, String key, int partition, boolean withValue) throws SQLException {
        GridMapConfig mapConfig = config.map(map).orElseThrow(() -> new IllegalArgumentException(config.missing(map)));
        return RowLook.of(poolOf(shardOf(partition)), mapConfig, key, withValue);
    }

    /**
     * Tells when this member, as the oldest of its cluster, turns another away that isn't of its grid: that one's address and the
     * reason. To be called once this member has joined.
     */
    public void onRefusedJoin(BiConsumer<String, String> listener) {
        attached().onRefusedJoin(listener);
    }

    /** The shard that has the rows of this partition. */
    public String shardOf(int partition) {
        return grid.shardMap().shardOf(partition);
    }

    /** Finishes what is under way, gives up the right to write, and closes the connections. Idempotent. */
    @Override
    public void close() {
        MemberStores attached = stores;
        if (attached != null) {
            attached.close();
        }
        pools.forEach(ShardPool::close);
    }
}
