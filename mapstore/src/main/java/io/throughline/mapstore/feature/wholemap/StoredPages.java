package io.throughline.mapstore.feature.wholemap;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.internal.iteration.IterationPointer;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.IterationType;
import com.hazelcast.map.impl.iterator.MapEntriesWithCursor;
import com.hazelcast.map.impl.iterator.MapKeysWithCursor;
import com.hazelcast.map.impl.query.QueryResult;
import com.hazelcast.map.impl.query.ResultSegment;
import com.hazelcast.projection.Projection;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.impl.QueryableEntry;
import io.throughline.mapstore.feature.wholemap.StoredRows.Page;
import io.throughline.mapstore.feature.wholemap.StoredRows.Search;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Answers an iterator's requests from a map's rows, in the order of their keys.
 *
 * <p>An iterator sends back the pairs of numbers that came with its last page, and only looks whether the last pair's index is negative,
 * which ends the partition. So the pairs can carry the last key, and any member can continue the iteration.
 */
@SuppressWarnings("rawtypes") // Hazelcast's query classes use raw types.
record StoredPages(StoredRows rows) {

    /** Marks the last pair as ours. In Hazelcast's own pairs this number is the size of a hash table, or -1 at the start. */
    private static final int OURS = -2;

    private static final int START = -1;

    /** The iterator will get each key, so their owners load them first. A map with interceptors is left out, because they would see each value twice. */
    MapKeysWithCursor keys(int partition, IterationPointer[] from, int size) {
        if (rows.hasInterceptors()) {
            return keysOf(page(partition, Search.ofAll(false), from, size));
        }
        // Only with the values is the page bounded by their true size, because PostgreSQL may have compressed them.
        MapKeysWithCursor keys =
                keysOf(page(partition, Search.ofAll(true), from, ReadAhead.pageSize(size, key(from) == null)));
        ReadAhead.load(rows.context().getNodeEngine(), rows.table().map(), keys.getBatch());
        return keys;
    }

    private static MapKeysWithCursor keysOf(Page page) {
        return new MapKeysWithCursor(
                page.entries().stream().map(QueryableEntry::getKeyData).toList(), pointers(page.last()));
    }

    MapEntriesWithCursor entries(int partition, IterationPointer[] from, int size) {
        Page page = page(partition, Search.ofAll(true), from, size);
        List<Map.Entry<Data, Data>> entries = page.entries().stream()
                .map(entry -> Map.entry(entry.getKeyData(), entry.getValueData()))
                .toList();
        return new MapEntriesWithCursor(entries, pointers(page.last()));
    }

    ResultSegment projected(
            int partition, IterationPointer[] from, int size, Predicate predicate, Projection projection) {
        Page page = page(partition, new Search(rows.optimized(predicate), null, true), from, size);
        var serialization = rows.context().getNodeEngine().getSerializationService();
        QueryResult result = new QueryResult(IterationType.VALUE, projection, serialization, Long.MAX_VALUE, false);
        page.entries().forEach(result::add);
        return new ResultSegment(result, pointers(page.last()));
    }

    private Page page(int partition, Search search, IterationPointer[] from, int size) {
        Key after = key(from);
        return rows.page(rows.groupLedBy(partition), search, after, Math.max(1, size));
    }

    private static IterationPointer[] pointers(@Nullable Key last) {
        if (last == null) {
            return new IterationPointer[] {new IterationPointer(-1, OURS)};
        }
        byte[] text = last.text().getBytes(UTF_8);
        int pairs = (text.length + Long.BYTES - 1) / Long.BYTES;
        ByteBuffer numbers = ByteBuffer.wrap(Arrays.copyOf(text, pairs * Long.BYTES));
        IterationPointer[] pointers = new IterationPointer[pairs + 1];
        Arrays.setAll(
                pointers,
                index -> index < pairs
                        ? new IterationPointer(numbers.getInt(), numbers.getInt())
                        : new IterationPointer(text.length, OURS));
        return pointers;
    }

    /** Returns null at the start of an iteration. */
    private @Nullable Key key(IterationPointer[] pointers) {
        IterationPointer end = pointers[pointers.length - 1];
        if (pointers.length == 1 && end.getSize() == START) {
            return null;
        }
        ByteBuffer text = ByteBuffer.allocate(pointers.length * Long.BYTES);
        Arrays.stream(pointers).forEach(pair -> text.putInt(pair.getIndex()).putInt(pair.getSize()));
        if (end.getSize() != OURS || end.getIndex() < 0 || end.getIndex() > text.capacity()) {
            throw begunElsewhere();
        }
        String last = new String(text.array(), 0, end.getIndex(), UTF_8);
        KeyType keys = rows.table().keyType();
        // A page of a user's table can end at a key that the map would refuse, such as one that is too long.
        return rows.table().config().hasUserTable() && keys.javaType() == String.class
                ? keys.fromColumn(last)
                : keys.find(last).orElseThrow(this::begunElsewhere);
    }

    private HazelcastException begunElsewhere() {
        return new HazelcastException("This iteration of map '" + rows.table().map()
                + "' began on a member with another whole-map-calls setting. Begin it again.");
    }
}
