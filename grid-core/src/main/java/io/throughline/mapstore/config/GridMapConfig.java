package io.throughline.mapstore.config;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A Hazelcast map that is written through.
 *
 * @param schema the PostgreSQL schema of the map's table on every shard: lower-case letters, digits and underscores
 * @param maxValueBytes a larger value is refused before anything is sent
 * @param readFrom who answers after a miss
 * @param refreshAhead an entry that is read after this share of its time to live is loaded anew; 0: none is
 * @param initialLoad which rows are brought into memory when the grid starts
 * @param pattern the pattern whose maps share the table; null for a map that is declared by its name
 * @param wholeMapCalls what {@code size}, queries, iterators and {@code clear} see
 * @param entryTtl whether an entry's own time to live is stored with its row
 * @param userTable null if the rows are in a table that Throughline has made. Otherwise {@code schema} is the grid's own, and
 *     {@code keyFormat} is known only once the table has been {@linkplain #with looked up}.
 * @param keepFor how long an entry may stay in memory while the change feed is proven alive; zero for the time to live only
 */
public record GridMapConfig(
        String name,
        ValueFormat valueFormat,
        String schema,
        int maxValueBytes,
        ReadFrom readFrom,
        double refreshAhead,
        InitialLoad initialLoad,
        KeyFormat keyFormat,
        @Nullable MapPattern pattern,
        WholeMapCalls wholeMapCalls,
        EntryTtl entryTtl,
        @Nullable UserTableConfig userTable,
        OutsideWrites outsideWrites,
        Duration keepFor,
        Semantics semantics) {

    /** How long memory holds a copy of a plain map's entry. That map's own time to live belongs to its rows. */
    public static final Duration PLAIN_COPY_TTL = Duration.ofSeconds(5);

    /** The schema of the maps that {@code undeclared-maps: store} writes through. */
    public static final String UNDECLARED_SCHEMA = "undeclared_maps";

    /** Returns the settings of a map with text keys, a table of its own, and the default for everything else. */
    public static GridMapConfig withDefaults(String name, ValueFormat valueFormat, String schema, int maxValueBytes) {
        return new GridMapConfig(
                name,
                valueFormat,
                schema,
                maxValueBytes,
                ReadFrom.PRIMARY,
                0,
                InitialLoad.NONE,
                KeyFormat.TEXT,
                null,
                WholeMapCalls.UNSTATED,
                EntryTtl.MEMORY,
                null,
                OutsideWrites.AFTER_TTL,
                Duration.ZERO,
                Semantics.CACHE);
    }

    /** Returns the settings of one of this pattern's maps. */
    public GridMapConfig named(String map) {
        return new GridMapConfig(
                map,
                valueFormat,
                schema,
                maxValueBytes,
                readFrom,
                refreshAhead,
                initialLoad,
                keyFormat,
                pattern,
                wholeMapCalls,
                entryTtl,
                userTable,
                outsideWrites,
                keepFor,
                semantics);
    }

    /** Returns the settings of a map on a user's table, completed with what the shard has said about that table. */
    public GridMapConfig with(TableShape shape) {
        return new GridMapConfig(
                name,
                valueFormat,
                schema,
                maxValueBytes,
                readFrom,
                refreshAhead,
                initialLoad,
                shape.hasSpeltKey()
                        ? KeyFormat.TEXT
                        : shape.key().kind().keyFormat().orElseThrow(),
                pattern,
                wholeMapCalls,
                entryTtl,
                Objects.requireNonNull(userTable).with(shape),
                outsideWrites,
                keepFor,
                semantics);
    }

    /** Tells whether the rows are in one of the user's own tables. */
    public boolean hasUserTable() {
        return userTable != null;
    }

    /** Tells whether a shard has rows of this map. */
    public boolean isOn(String shard) {
        return userTable == null || userTable.shard().equals(shard);
    }

    /** Tells whether the values are Compact records of a table's columns. */
    public boolean hasRecords() {
        return userTable != null && userTable.recordType() != null;
    }

    /** Returns whether {@code size}, queries and iterators see the rows. */
    public boolean isScanned() {
        return wholeMapCalls == WholeMapCalls.STORED || wholeMapCalls == WholeMapCalls.UNSTATED;
    }

    /** Returns whether an entry's own time to live is stored with its row. */
    public boolean rowsExpire() {
        return entryTtl == EntryTtl.ROW;
    }

    /** Tells the user of a map whose rows do not expire what would let them. */
    public String wayToExpiry() {
        if (hasUserTable()) {
            return "The rows of your own table cannot expire, so use a map with a table of the grid's.";
        }
        return (keepsEntries() ? "Remove keep-for and set" : "Set") + " entry-ttl: row for " + declaredAs()
                + " in throughline.yaml (docs/guides/expiry.md#switching-a-map).";
    }

    /** Returns whether the map behaves like one without a store. Such a map is also scanned, and its rows expire. */
    public boolean isPlain() {
        return semantics == Semantics.PLAIN;
    }

    /** Returns how long memory holds an entry, given the map's {@code time-to-live-seconds} in Hazelcast's settings. */
    public int secondsInMemory(int timeToLiveSeconds) {
        return isPlain() ? (int) PLAIN_COPY_TTL.toSeconds() : timeToLiveSeconds;
    }

    /** Returns whether the table has the triggers of the change feed. */
    public boolean isWatched() {
        return outsideWrites == OutsideWrites.SEEN_AT_ONCE;
    }

    /** Returns whether entries may outlast their time to live. */
    public boolean keepsEntries() {
        return !keepFor.isZero();
    }

    /** Returns whether the table holds all maps of a pattern, and so has the column {@code map}. */
    public boolean sharesTable() {
        return pattern != null;
    }

    /** Returns the name or the pattern under which throughline.yaml declares the map. */
    public String declaredAs() {
        return pattern == null ? name : pattern.toString();
    }

    /** Returns the key of throughline.yaml that declares the map, for messages. */
    public String setting() {
        return MapPattern.ALL.equals(pattern) && schema.equals(UNDECLARED_SCHEMA)
                ? "undeclared-maps"
                : "maps." + declaredAs();
    }

    /** The map's table as it stands in SQL. Quoted, as a schema may be named like a keyword. */
    public String table() {
        return userTable == null
                ? "\"" + schema + "\".entries"
                : userTable.knownShape().name();
    }

    /** Tells whether keys or values have the format {@code any}. */
    public boolean isSerialized() {
        return hasSerializedKeys() || valueFormat == ValueFormat.ANY;
    }

    public boolean hasSerializedKeys() {
        return keyFormat == KeyFormat.ANY;
    }
}
