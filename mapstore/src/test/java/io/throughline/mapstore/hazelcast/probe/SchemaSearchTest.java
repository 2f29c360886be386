package io.throughline.mapstore.hazelcast.probe;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.internal.serialization.impl.compact.Schema;
import com.hazelcast.internal.serialization.impl.compact.SchemaService;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.Serialized;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SchemaSearchTest {

    private final Random random = new Random(1);
    private final Map<Long, Schema> written = new HashMap<>();
    private final SerializationService serialization = new DefaultSerializationServiceBuilder()
            .setSchemaService(new SchemaService() {
                @Override
                public @Nullable Schema get(long id) {
                    return written.get(id);
                }

                @Override
                public void put(Schema schema) {
                    putLocal(schema);
                }

                @Override
                public void putLocal(Schema schema) {
                    written.put(schema.getSchemaId(), schema);
                }
            })
            .build();

    /** The sizes lie around the limits at which the offsets get wider. */
    private GenericRecord tree(String type, int depth) {
        GenericRecordBuilder record = GenericRecordBuilder.compact(type).setInt32("fixed", -55);
        if (depth == 0) {
            return record.build();
        }
        String itemType = "Item" + random.nextInt();
        return record.setString("before", "x".repeat(random.nextInt(260) + (random.nextInt(20) == 0 ? 65_300 : 0)))
                .setGenericRecord("child", random.nextBoolean() ? null : tree("Child" + random.nextInt(), depth - 1))
                .setArrayOfGenericRecord(
                        "items",
                        random.nextBoolean()
                                ? null
                                : new GenericRecord[] {null, tree(itemType, depth - 1), tree(itemType, depth - 1)})
                .build();
    }

    @Test
    void it_finds_exactly_the_schemas_that_hazelcast_has_written_and_survives_a_piece_of_an_object() {
        for (int round = 0; round < 1_000; round++) {
            written.clear();
            GenericRecord tree = tree("Root", random.nextInt(4));
            Object object = switch (round % 3) {
                case 0 -> tree;
                case 1 -> new HashMap<>(Map.of(-55, new Object[] {"text", tree}));
                default -> serialization.toData(tree).toByteArray();
            };
            byte[] bytes = serialization.toData(object).toByteArray();
            SchemaSearch search =
                    new SchemaSearch(id -> Optional.ofNullable(written.get(id)).map(Serialization::fromHazelcast));

            Set<CompactSchema> found = search.in(new Serialized(bytes));

            assertThat(found).extracting(CompactSchema::id).containsExactlyInAnyOrderElementsOf(written.keySet());
            assertThat(search.in(new Serialized(
                            Arrays.copyOf(bytes, random.nextInt(Serialized.PAYLOAD_OFFSET, bytes.length)))))
                    .isSubsetOf(found);
        }
    }
}
