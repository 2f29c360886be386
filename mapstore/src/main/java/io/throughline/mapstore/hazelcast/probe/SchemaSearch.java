package io.throughline.mapstore.hazelcast.probe;

import com.hazelcast.internal.serialization.impl.compact.FieldDescriptor;
import com.hazelcast.nio.serialization.FieldKind;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.Serialized;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * Finds the Compact schemas that a serialized object needs, without a deserializer. No request lists a cluster's schemas, so their ids
 * have to come from the bytes.
 *
 * <p>Inside a list or any other object, Hazelcast writes a Compact object as its type id and its schema's id. Every such type id counts as
 * a candidate, and the cluster says whether the schema exists. The Compact fields of a Compact object have no type id, and are found
 * through their offsets, as Hazelcast's CompactInternalGenericRecord reads them. Compressed or encrypted objects are not found.
 *
 * <p>For one thread.
 */
public final class SchemaSearch {

    private static final int MOST_REMEMBERED_IDS = 100_000;

    private record Known(CompactSchema schema, List<FieldDescriptor> nested) {}

    private final LongFunction<Optional<CompactSchema>> cluster;
    private final Map<Long, Optional<Known>> answers = new HashMap<>();

    public SchemaSearch(LongFunction<Optional<CompactSchema>> cluster) {
        this.cluster = cluster;
    }

    /** Returns those schemas of the object that the cluster has. */
    public Set<CompactSchema> in(Serialized object) {
        ByteBuffer bytes = ByteBuffer.wrap(object.bytes());
        Set<CompactSchema> found = new HashSet<>();
        // A field lies behind the start of its object, so one pass reaches all of them.
        BitSet fields = new BitSet();
        for (int start = Serialized.PAYLOAD_OFFSET; start <= bytes.limit() - Long.BYTES; start++) {
            if (fields.get(start) || bytes.getInt(start - Integer.BYTES) == Serialized.COMPACT_TYPE) {
                Known known = known(bytes.getLong(start)).orElse(null);
                if (known != null) {
                    found.add(known.schema());
                    markFields(bytes, start + Long.BYTES, known, fields);
                }
            }
        }
        return found;
    }

    private Optional<Known> known(long id) {
        if (answers.size() > MOST_REMEMBERED_IDS) {
            answers.clear();
        }
        return answers.computeIfAbsent(
                id,
                absent -> cluster.apply(id)
                        .map(schema -> new Known(
                                schema,
                                Serialization.toHazelcast(schema).getFields().stream()
                                        .filter(field -> field.getKind() == FieldKind.COMPACT
                                                || field.getKind() == FieldKind.ARRAY_OF_COMPACT)
                                        .toList())));
    }

    private static void markFields(ByteBuffer bytes, int body, Known known, BitSet starts) {
        try {
            for (FieldDescriptor field : known.nested()) {
                int place = place(bytes, body + Integer.BYTES, bytes.getInt(body), field.getIndex());
                if (place > 0 && field.getKind() == FieldKind.ARRAY_OF_COMPACT) {
                    for (int item = 0; item < bytes.getInt(place + Integer.BYTES); item++) {
                        starts.set(place(bytes, place + 2 * Integer.BYTES, bytes.getInt(place), item));
                    }
                } else {
                    starts.set(place);
                }
            }
        } catch (IndexOutOfBoundsException incomplete) {
            // The application has stored only a piece of a serialized object, so there is nothing more to find.
        }
    }

    /** Returns where a field or an item begins, or 0 if it is null. The offsets follow the content, and its length decides their width. */
    private static int place(ByteBuffer bytes, int content, int length, int index) {
        int offsets = content + length;
        int offset;
        if (length < 0xFF) {
            offset = Byte.toUnsignedInt(bytes.get(offsets + index));
        } else if (length < 0xFFFF) {
            offset = Short.toUnsignedInt(bytes.getShort(offsets + index * Short.BYTES));
        } else {
            offset = bytes.getInt(offsets + index * Integer.BYTES);
        }
        return offset >= 0 && offset < length ? Objects.checkIndex(content + offset, bytes.limit()) : 0;
    }
}
