package io.throughline.mapstore.hazelcast.correction.index;

import com.hazelcast.config.IndexConfig;
import com.hazelcast.config.IndexType;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.monitor.impl.PerIndexStats;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.util.HashUtil;
import com.hazelcast.map.impl.JsonMetadataInitializer;
import com.hazelcast.map.impl.operation.MapFetchIndexOperation;
import com.hazelcast.query.impl.CachedQueryEntry;
import com.hazelcast.query.impl.IndexCopyBehavior;
import com.hazelcast.query.impl.IndexImpl;
import com.hazelcast.query.impl.Metadata;
import com.hazelcast.query.impl.QueryableEntry;
import com.hazelcast.query.impl.getters.Extractors;
import io.throughline.mapstore.hazelcast.access.Serialization;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An index that leaves out the entries that it cannot hold. Hazelcast's own (5.7.0) throws for them, and so fails the operation that
 * brings the entry into memory or takes it out: a get, a write whose row is already stored, an expiry or a migration.
 *
 * <p><b>Invariant.</b> Each entry that Hazelcast has put and not removed is either wholly in the index or noted as left out. While one
 * is left out, {@link GridIndexes} has queries scan the map. All attributes are read and checked before the index is changed, so an
 * entry is never inserted in part. An entry is removed by the attributes that were inserted, so it leaves nothing behind.
 *
 * <p>Thread-safe, given that the calls for one key come from its partition's thread.
 */
@SuppressWarnings("rawtypes") // Hazelcast's signatures have raw types.
final class TolerantIndex extends IndexImpl {

    private static final Logger log = LoggerFactory.getLogger(TolerantIndex.class);

    private static final StackWalker CALLERS = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final Runnable beforeSqlScan;
    private final String map;
    private final int partitions;

    /** The attribute by which a bitmap index tells entries apart; null for other indexes. */
    private final @Nullable String uniqueKey;

    private final List<String> attributes;
    private final AttributeTypes types = new AttributeTypes();
    private final Map<Data, IndexedAttributes> indexed = new ConcurrentHashMap<>();
    private final Set<Object> uniqueKeysInUse = ConcurrentHashMap.newKeySet();
    private final Set<Data> leftOut = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean warned = new AtomicBoolean();

    TolerantIndex(
            Node node,
            IndexConfig config,
            InternalSerializationService serialization,
            Extractors extractors,
            IndexCopyBehavior copyBehavior,
            PerIndexStats stats,
            int partitions,
            String map,
            Runnable beforeSqlScan) {
        super(node, config, serialization, extractors, copyBehavior, stats, partitions, map);
        this.beforeSqlScan = beforeSqlScan;
        this.map = map;
        this.partitions = partitions;
        this.uniqueKey = config.getType() == IndexType.BITMAP
                ? config.getBitmapIndexOptions().getUniqueKey()
                : null;
        List<String> names = new ArrayList<>(List.of(getComponents()));
        if (uniqueKey != null) {
            names.add(uniqueKey);
        }
        this.attributes = List.copyOf(names);
    }

    boolean lacksEntries() {
        return !leftOut.isEmpty();
    }

    @Override
    public void putEntry(
            CachedQueryEntry entry, @Nullable CachedQueryEntry old, QueryableEntry toStore, OperationSource source) {
        Data key = entry.getKeyData();
        try {
            IndexedAttributes next = read(entry);
            if (keepsItsPlace(indexed.get(key), next)) {
                super.putEntry(next, indexed.get(key), toStore, source);
            } else {
                remove(key, source);
                insert(next, toStore, source);
            }
            indexed.put(key, next);
            forgetLeftOut(key);
        } catch (RuntimeException | LinkageError unfit) {
            noteLeftOut(key);
            remove(key, source);
            warnOnce(key, unfit);
        }
    }

    @Override
    public void removeEntry(CachedQueryEntry entry, OperationSource source) {
        remove(entry.getKeyData(), source);
        forgetLeftOut(entry.getKeyData());
    }

    /**
     * Hazelcast SQL reads an index without the optimizer, but not while an update of a partition is pending ({@code
     * MapFetchIndexOperation}, 5.7.0). So each entry that is left out counts as such an update.
     */
    private void noteLeftOut(Data key) {
        if (leftOut.add(key)) {
            beginPartitionUpdate();
        }
    }

    /** Only a mark ends a pending update, so the partition is given the mark that it has already. */
    private void forgetLeftOut(Data key) {
        if (leftOut.remove(key)) {
            int partition = HashUtil.hashToIndex(key.getPartitionHash(), partitions);
            if (hasPartitionIndexed(partition)) {
                markPartitionAsIndexed(partition);
            } else {
                markPartitionAsUnindexed(partition);
            }
        }
    }

    private IndexedAttributes read(CachedQueryEntry<?, ?> entry) {
        @Nullable Object[] values = new Object[attributes.size()];
        for (int position = 0; position < values.length; position++) {
            String attribute = attributes.get(position);
            values[position] = entry.getAttributeValue(attribute);
            if (values[position] == null) {
                checkThatScanCanRead(entry, attribute);
            } else if (position < getComponents().length) {
                types.check(attribute, values[position]);
            }
        }
        return new IndexedAttributes(entry.getKeyData(), attributes, values);
    }

    /**
     * An index reads JSON without its metadata, and then takes a whole number beyond 64 bits for null ({@code
     * AbstractJsonGetter.getValue}, 5.7.0). A scan reads with the metadata, and throws for such a number.
     */
    private void checkThatScanCanRead(CachedQueryEntry<?, ?> entry, String attribute) {
        Data value = entry.getValueData();
        CachedQueryEntry<?, ?> scanned = new CachedQueryEntry<>(ss, entry.getKeyData(), value, extractors);
        try {
            scanned.setMetadata(new Metadata(null, JsonMetadataInitializer.INSTANCE.createFromData(value)));
        } catch (IOException e) {
            throw new IllegalArgumentException(e);
        }
        scanned.getAttributeValue(attribute);
    }

    /** An update in place is atomic for queries. A bitmap index can do it only while the entry's unique key stays the same. */
    private boolean keepsItsPlace(@Nullable IndexedAttributes previous, IndexedAttributes next) {
        return previous != null && Objects.equals(uniqueKeyOf(previous), uniqueKeyOf(next));
    }

    private @Nullable Object uniqueKeyOf(IndexedAttributes entry) {
        return uniqueKey == null ? null : entry.getAttributeValue(uniqueKey);
    }

    private void insert(IndexedAttributes entry, QueryableEntry toStore, OperationSource source) {
        Object unique = uniqueKeyOf(entry);
        if (unique != null && !uniqueKeysInUse.add(unique)) {
            throw new IllegalArgumentException("another entry has the same " + uniqueKey + ", the index's unique key");
        }
        try {
            super.putEntry(entry, null, toStore, source);
        } catch (RuntimeException refused) {
            releaseUniqueKey(entry);
            throw refused;
        }
    }

    private void remove(Data key, OperationSource source) {
        IndexedAttributes previous = indexed.remove(key);
        if (previous != null) {
            super.removeEntry(previous, source);
            releaseUniqueKey(previous);
        }
    }

    private void releaseUniqueKey(IndexedAttributes entry) {
        Object unique = uniqueKeyOf(entry);
        if (unique != null) {
            uniqueKeysInUse.remove(unique);
        }
    }

    private void warnOnce(Data key, Throwable reason) {
        if (warned.compareAndSet(false, true)) {
            log.warn(
                    "index {} of map {} cannot hold the entry with key {}: {}. Reads and writes are not affected. While such an"
                            + " entry is in this member's memory, queries of the map scan it, which is slower. Give the attribute"
                            + " one type in all values, and the members the entry's classes. This is logged once for each index",
                    getName(),
                    map,
                    shown(key),
                    reason.getMessage());
        }
    }

    private Object shown(Data key) {
        try {
            return ss.toObject(key);
        } catch (RuntimeException | LinkageError noClass) {
            return Serialization.fromHazelcast(key);
        }
    }

    /**
     * Every index scan of Hazelcast's SQL asks for this first, and the other methods that all of them call are final (5.7.0). {@link
     * IndexScanProbe} checks that when a member starts.
     */
    @Override
    public IndexConfig getConfig() {
        if (CALLERS.getCallerClass() == MapFetchIndexOperation.class) {
            beforeSqlScan.run();
        }
        return super.getConfig();
    }
}
