package io.throughline.mapstore.hazelcast.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.internal.util.HashUtil;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.row.KeyType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks {@code clients/vectors/keys.json} against Hazelcast and against {@link KeyPartition}. The Python client checks the same file.
 * Every key is written as a string there, because many JSON parsers round large numbers. A key without a format is text.
 */
class KeyPartitionTest {

    private static final Path VECTORS = Path.of("..", "clients", "vectors", "keys.json");

    private static final InternalSerializationService SERIALIZATION = new DefaultSerializationServiceBuilder().build();

    private static Stream<JsonNode> keys() throws IOException {
        return StreamSupport.stream(
                new ObjectMapper().readTree(VECTORS.toFile()).spliterator(), false);
    }

    @ParameterizedTest
    @MethodSource("keys")
    void a_key_belongs_to_the_partition_of_the_vectors(JsonNode vector) {
        String format = vector.path("format").asText("text");
        KeyType type = KeyType.of(KeyFormat.valueOf(format.toUpperCase(Locale.ROOT)));
        Object key = type.parse(vector.get("key").textValue());
        Data serialized = SERIALIZATION.toData(key);

        for (Map.Entry<String, JsonNode> partition : vector.get("partitions").properties()) {
            int count = Integer.parseInt(partition.getKey());
            assertThat(partition.getValue().intValue())
                    .as("the partition out of %d", count)
                    .isEqualTo(HashUtil.hashToIndex(serialized.getPartitionHash(), count))
                    .isEqualTo(KeyPartition.of(type, key, count));
        }
    }
}
