package io.throughline.mapstore.store;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.partition.Partition;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.attempt.OpenedAttempts;
import io.throughline.mapstore.batch.MapLanes;
import io.throughline.mapstore.batch.PendingWrite;
import io.throughline.mapstore.batch.ShardLanes;
import io.throughline.mapstore.compact.SchemaRows;
import io.throughline.mapstore.hazelcast.access.Evictions;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.correction.RowEnds;
import io.throughline.mapstore.hazelcast.shared.Keeping;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.InvalidRowException;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.writer.Ownership;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * What a map's store needs: how its values become rows, and the way from a key to its partition and to the one shard
 * that owns it. Thread-safe.
 */
public final class MapWiring {

    private final HazelcastInstance hazelcast;
    private final OpenedAttempts attempts;
    private final Table table;
    private final MapLanes mapLanes;
    private final Duration writeTimeout;
    private final Duration readTimeout;
    private final Evictions evictions;
    private final Ownership ownership;
    private final boolean sharesCommits;
    private final LongPredicate hasSchema;
    private final ChangeFeeds feeds;
    private final @Nullable Keeping keeping;

    MapWiring(
            HazelcastInstance hazelcast,
            OpenedAttempts attempts,
            Table table,
            MapLanes mapLanes,
            Duration writeTimeout,
            Duration readTimeout,
            Evictions evictions,
            Ownership ownership,
            boolean sharesCommits,
            LongPredicate hasSchema,
            ChangeFeeds feeds) {
        this.hazelcast = hazelcast;
        this.attempts = attempts;
        this.table = table;
        this.mapLanes = mapLanes;
        this.writeTimeout = writeTimeout;
        this.readTimeout = readTimeout;
        this.evictions = evictions;
        this.ownership = ownership;
        this.sharesCommits = sharesCommits;
        this.hasSchema = hasSchema;
        this.feeds = feeds;
        this.keeping = feeds.keeping(table);
    }

    @Nullable
    Keeping keeping() {
        return keeping;
    }

    ChangeFeeds feeds() {
        return feeds;
    }

    OpenedAttempts attempts() {
        return attempts;
    }

    Table table() {
        return table;
    }

    /** @throws RefusedException if no row can have this key */
    RowAddress address(Verb verb, Object key) {
        return address(verb, key, partitionOf(key).getPartitionId());
    }

    /** As {@link #address(Verb, Object)}, for a caller that knows the key's partition. */
    RowAddress address(Verb verb, Object key, int partition) {
        return RowAddress.of(verb, table, key, partition, lanesOf(partition).shard());
    }

    /** @throws RefusedException if the row is damaged, or no client could read it */
    Object value(RowAddress row, Object column) {
        Object value = row.value(column);
        requireSchemas(Verb.LOAD, row, value);
        return value;
    }

    /** @throws UnknownOutcomeException if memory cannot hold the row that a put has left in a user's table */
    static Object readBack(PendingWrite put) {
        RowAddress row = put.row().address();
        String document = put.stored();
        if (document == null) {
            throw row.operation(Verb.PUT)
                    .unknown(
                            ErrorCode.VALUE_TOO_LARGE,
                            "the row was written, and with its other columns it has more than max-value-bytes, which is "
                                    + row.table().config().maxValueBytes(),
                            "Raise max-value-bytes, or omit the large column.",
                            null);
        }
        try {
            return row.table().value(document);
        } catch (InvalidRowException unfit) {
            throw row.operation(Verb.PUT)
                    .unknown(
                            unfit.code(),
                            "the row was written, and " + unfit.fault(),
                            "Correct the row, omit the column, or use value-format: json.",
                            null);
        }
    }

    /** @throws RefusedException if the key or the value is a Compact object whose schema no shard has */
    void requireSchemas(Verb verb, RowAddress row, Object value) {
        requireSchema(verb, row, "key", row.key().toObject());
        requireSchema(verb, row, "value", value);
    }

    private void requireSchema(Verb verb, RowAddress row, String part, Object object) {
        OptionalLong id = object instanceof Serialized serialized ? serialized.compactSchema() : OptionalLong.empty();
        if (id.isPresent() && !hasSchema.test(id.getAsLong())) {
            throw row.operation(verb)
                    .refused(
                            ErrorCode.SCHEMA_MISSING,
                            "the " + part + " needs the Compact schema with id " + id.getAsLong() + ", which is not in "
                                    + SchemaRows.TABLE,
                            "Restore that table from a backup, or let a client write an object of the same version of the class. Then try again.",
                            null);
        }
    }

    Duration writeTimeout() {
        return writeTimeout;
    }

    Duration readTimeout() {
        return readTimeout;
    }

    Partition partitionOf(Object key) {
        return hazelcast.getPartitionService().getPartition(Serialization.forHazelcast(key));
    }

    boolean sharesCommits() {
        return sharesCommits;
    }

    Ownership ownership() {
        return ownership;
    }

    ShardLanes lanesOf(int partition) {
        return mapLanes.of(table.map(), partition);
    }

    /** Tells the listeners that an entry has expired. If its row was damaged, they get no old value. */
    void announceExpired(RowAddress row, Object column) {
        Object value;
        try {
            value = value(row, column);
        } catch (RefusedException unreadable) {
            value = null;
        }
        new RowEnds(MemberInternals.of(hazelcast))
                .announce(table.map(), row.partition(), row.key().toObject(), value);
    }

    /** Evicts an entry after a store with an unknown outcome. */
    void evict(Object key) {
        int partition = partitionOf(key).getPartitionId();
        feeds.outcomeUnknown(table, partition);
        evictions.evict(table.map(), key, partition);
    }
}
