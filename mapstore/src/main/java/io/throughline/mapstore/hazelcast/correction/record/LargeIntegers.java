package io.throughline.mapstore.hazelcast.correction.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.map.impl.JsonMetadataInitializer;
import com.hazelcast.map.impl.LazyMapEntry;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.JsonMetadataStore;
import com.hazelcast.map.impl.recordstore.JsonMetadataStoreImpl;
import com.hazelcast.query.QueryException;
import com.hazelcast.query.impl.JsonMetadata;
import com.hazelcast.query.impl.Metadata;
import com.hazelcast.query.impl.getters.Extractors;
import java.io.IOException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes a query fail if it reads a JSON integer beyond 64 bits. Hazelcast 5.7.0 does so only for an entry with JSON metadata. Without it,
 * {@code AbstractJsonGetter} takes the number for null, so the query gives a wrong answer. Rows have no metadata, and neither has the
 * memory of most maps, because no heap limit would count it.
 */
public final class LargeIntegers {

    /** Every shorter integer fits into a long. */
    private static final int DIGITS = 19;

    private static final Pattern LONG_NUMBER = Pattern.compile("([:,\\[])\\s*+-?\\d{" + DIGITS + ",}");

    private LargeIntegers() {}

    /** The entry of a row. Unlike metadata, its check also covers attributes with {@code [any]}. Not thread-safe. */
    public static final class CheckedEntry extends LazyMapEntry<Object, Object> {

        private static final long serialVersionUID = 1;

        public CheckedEntry(
                Data key, @Nullable Object value, InternalSerializationService serialization, Extractors extractors) {
            super(key, value, serialization, extractors);
        }

        /** An attribute is such an integer if it reads as null, but has a value once the long numbers are replaced. */
        @Override
        public @Nullable Object getAttributeValue(String attribute) {
            Object value = super.getAttributeValue(attribute);
            if (value != null || !(mayHaveOne(getKeyData()) || mayHaveOne(getValueData()))) {
                return value;
            }
            var copy = new LazyMapEntry<>(
                    shortened(getKeyData()), shortened(getValueData()), serializationService, extractors);
            if (copy.getAttributeValue(attribute) != null) {
                throw new QueryException(
                        "The attribute '" + attribute + "' of a JSON document is an integer beyond 64 bits,"
                                + " which Hazelcast's queries cannot read. Write it as a string, or with a decimal point.");
            }
            return null;
        }

        private Data shortened(Data document) {
            if (!mayHaveOne(document)) {
                return document;
            }
            HazelcastJsonValue json = serializationService.toObject(document);
            return serializationService.toData(
                    new HazelcastJsonValue(LONG_NUMBER.matcher(json.getValue()).replaceAll("$1 0")));
        }
    }

    /** A query of memory makes its own entries. This store keeps nothing, and gives that query metadata for the documents that need it. */
    static JsonMetadataStore metadataOnDemand(GridRecordStore store) {
        return new JsonMetadataStoreImpl() {
            @Override
            public @Nullable JsonMetadata get(Data key) {
                Record<?> record = store.getStorage().get(key);
                return record == null ? null : new Metadata(metadataOf(key), metadataOf(record.getValue()));
            }
        };
    }

    private static @Nullable Object metadataOf(Object document) {
        if (!mayHaveOne(document)) {
            return null;
        }
        try {
            return document instanceof Data data
                    ? JsonMetadataInitializer.INSTANCE.createFromData(data)
                    : JsonMetadataInitializer.INSTANCE.createFromObject(document);
        } catch (IOException | RuntimeException malformed) {
            return null; // Hazelcast has no metadata for such a document either.
        }
    }

    private static boolean mayHaveOne(@Nullable Object document) {
        if (document instanceof HazelcastJsonValue json) {
            return hasManyDigits(json.getValue().getBytes(UTF_8));
        }
        return document instanceof Data data && data.isJson() && hasManyDigits(data.toByteArray());
    }

    private static boolean hasManyDigits(byte[] text) {
        int inARow = 0;
        for (int index = 0; index < text.length && inARow < DIGITS; index++) {
            inARow = text[index] >= '0' && text[index] <= '9' ? inARow + 1 : 0;
        }
        return inARow == DIGITS;
    }
}
