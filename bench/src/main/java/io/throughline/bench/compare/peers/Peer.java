package io.throughline.bench.compare.peers;

import io.throughline.bench.load.format.KeyForm;
import io.throughline.mapstore.config.EntryTtl;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.InitialLoad;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.OutsideWrites;
import io.throughline.mapstore.config.ReadFrom;
import io.throughline.mapstore.config.Semantics;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.config.WholeMapCalls;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.row.KeyType;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What is measured side by side. */
public enum Peer {
    THROUGHLINE("Throughline, as it ships", Grid.THROUGHLINE, Access.MAP),
    RESILIENT("Throughline through the resilient Java map", Grid.THROUGHLINE, Access.RESILIENT),
    DIRECT(
            "the resilient Java map's putAllDirect and getAllDirect, which bypass the members",
            Grid.THROUGHLINE,
            Access.RESILIENT),
    BASELINE("another build of Throughline, whose jars --baseline names", Grid.THROUGHLINE, Access.MAP),
    OBJECTS("Throughline with long keys, and each text in a Compact object", Grid.THROUGHLINE, Access.OBJECTS),
    KEPT("Throughline with outside-writes: seen-at-once and keep-for: 6h", Grid.THROUGHLINE, Access.MAP),
    NEAR("Throughline with a Near Cache in the client, which has room for all keys", Grid.THROUGHLINE, Access.MAP),
    EMBEDDED(
            "Throughline called inside one of its three members. Only that member's third of the keys is local,"
                    + " and its costs count as the client's",
            Grid.THROUGHLINE,
            Access.MEMBER),
    SECURE(
            "Throughline that checks an ordinary user's rights, with TLS for clients and members",
            Grid.THROUGHLINE,
            Access.MAP),
    MAPSTORE(
            "a MapStore of one upsert a store, HikariCP, Hazelcast's default pool of 16 threads",
            Grid.UPSERT,
            Access.MAP),
    JDBC("straight JDBC to the shards, one upsert a put, no grid", Grid.NONE, Access.JDBC),
    GENERIC("Hazelcast 5.6's GenericMapStore, write-through, a map for each shard", Grid.GENERIC, Access.MAP_PER_SHARD),
    IGNITE(
            "Apache Ignite 2.18 with its CacheJdbcPojoStore, write-through, a cache for each shard",
            Grid.OTHER,
            Access.OTHER_PER_SHARD),
    INFINISPAN(
            "Infinispan 16.0 with its SQL table store, write-through, a cache for each shard",
            Grid.OTHER,
            Access.OTHER_PER_SHARD),
    TABLE(
            "Throughline on a table of ten typed columns on the first shard, rows as JSON",
            Grid.THROUGHLINE,
            Access.TABLE_JSON),
    TABLE_JDBC("straight JDBC to such a table, one upsert a put; compared with table", Grid.NONE, Access.TABLE_JDBC),
    NO_STORE("limit: the same grid, a map without a MapStore", Grid.PLAIN, Access.MAP);

    /** What its members run. */
    public enum Grid {
        /** No members. */
        NONE,
        THROUGHLINE,
        UPSERT,
        /** A map without a store. */
        PLAIN,
        GENERIC,
        /** Not Hazelcast. */
        OTHER
    }

    /** How it is loaded. */
    public enum Access {
        MAP,
        RESILIENT,
        /** The load generator is a member, and calls its own map. */
        MEMBER,
        /** A map with {@code key-format: long} and {@code value-format: any}. */
        OBJECTS,
        /** A client that chooses between two maps, one for each shard: a store that knows one database only. */
        MAP_PER_SHARD,
        /** Likewise, with the client of a grid that isn't Hazelcast. */
        OTHER_PER_SHARD,
        JDBC,
        /** A map whose values are {@link Customer}s as JSON. */
        TABLE_JSON,
        TABLE_JDBC
    }

    /** The {@code keep-for} of the map of {@link #KEPT}. */
    public static final Duration KEEP_FOR = Duration.ofHours(6);

    /** A peer is paused while others are measured, so its members and clients must bear this much silence from each other. */
    public static final Duration LONGEST_PAUSE = Duration.ofDays(1);

    /** The user of a peer that {@link #hasLogins}. It is no administrator, whose requests would skip the checks. */
    public static final String USER = "bench";

    /** The largest value that can be measured, and room for the object around it. */
    private static final int MAX_VALUE_BYTES = (1 << 20) + 1024;

    private final String title;
    private final Grid grid;
    private final Access access;

    Peer(String title, Grid grid, Access access) {
        this.title = title;
        this.grid = grid;
        this.access = access;
    }

    /** As on the command line: {@code table-jdbc}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Peer> named(String id) {
        return Arrays.stream(values()).filter(peer -> peer.id().equals(id)).findFirst();
    }

    public String title() {
        return title;
    }

    public Grid grid() {
        return grid;
    }

    public Access access() {
        return access;
    }

    /** The schema of its table. A table that Throughline creates is in its map's schema. */
    public String schema() {
        return hasThroughlinesTable() ? mapName() : "peer_" + name().toLowerCase(Locale.ROOT);
    }

    private String mapName() {
        return this == OBJECTS || this == KEPT || this == NEAR || this == RESILIENT || this == DIRECT
                ? id()
                : PeerMember.MAP;
    }

    /** Returns the map and the table that it writes to. For a table of ten columns, this describes the view that the proof reads. */
    public GridMapConfig map() {
        return this == OBJECTS || hasColumns()
                ? new GridMapConfig(
                        mapName(),
                        this == OBJECTS ? ValueFormat.ANY : ValueFormat.TEXT,
                        schema(),
                        MAX_VALUE_BYTES,
                        ReadFrom.PRIMARY,
                        0,
                        InitialLoad.NONE,
                        KeyFormat.LONG,
                        null,
                        WholeMapCalls.MEMORY,
                        EntryTtl.MEMORY,
                        null,
                        OutsideWrites.AFTER_TTL,
                        Duration.ZERO,
                        Semantics.CACHE)
                : GridMapConfig.withDefaults(mapName(), ValueFormat.TEXT, schema(), MAX_VALUE_BYTES);
    }

    /** Returns the partition of the key that has this name. All rows of a table of ten columns are where partition 0 is. */
    public int partition(String name, int partitions) {
        if (hasColumns()) {
            return 0;
        }
        KeyFormat format = map().keyFormat();
        return KeyPartition.of(KeyType.of(format), KeyForm.of(format).key(name), partitions);
    }

    /** Whether Throughline creates the table of this peer. */
    public boolean hasThroughlinesTable() {
        return grid == Grid.THROUGHLINE && !hasColumns();
    }

    /** Whether its rows are in a {@link CustomerTable}. */
    public boolean hasColumns() {
        return this == TABLE || this == TABLE_JDBC;
    }

    /** Returns the peer of Throughline's that this one is compared with. */
    public Peer comparedWith() {
        return this == TABLE_JDBC ? TABLE : THROUGHLINE;
    }

    /** Whether it is a second grid of Throughline's. Two grids in one database would fence each other. */
    public boolean hasOwnDatabase() {
        return this == BASELINE || this == EMBEDDED || hasLogins();
    }

    public boolean hasLogins() {
        return this == SECURE;
    }

    /** Returns the peer whose members serve this one. */
    public Peer host() {
        return grid == Grid.THROUGHLINE && !hasOwnDatabase() ? THROUGHLINE : this;
    }

    /** Whether an acknowledged put is on the shards. */
    public boolean stores() {
        return this != NO_STORE;
    }
}
