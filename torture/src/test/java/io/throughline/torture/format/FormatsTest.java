package io.throughline.torture.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.row.KeyType;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.workload.KeyGroups;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class FormatsTest {

    private static final List<ClientKind> JAVA = List.of(ClientKind.PLAIN);

    private final RowDecoder decoder =
            new RowDecoder(new Formats(KeyFormat.ANY, ValueFormat.ANY), new KeyTable(KeyFormat.ANY, JAVA));

    private static Stream<String> names(String workload) {
        return IntStream.range(0, 200).mapToObj(number -> workload + "-0-" + number);
    }

    private static List<String> types(KeyTable keys, String workload) {
        return names(workload)
                .map(keys::key)
                .map(key -> key.contains(":") ? key.substring(0, key.indexOf(':')) : "string")
                .distinct()
                .toList();
    }

    @Test
    void the_seeds_reach_every_pair_of_formats() {
        assertThat(LongStream.range(0, 100).mapToObj(Formats::ofSeed).distinct())
                .hasSize(KeyFormat.values().length * ValueFormat.values().length);
    }

    @ParameterizedTest
    @EnumSource(names = {"TEXT", "LONG", "INTEGER", "UUID"})
    void each_name_has_a_key_of_its_own_in_the_partition_of_the_name(KeyFormat format) {
        KeyTable keys = new KeyTable(format, JAVA);
        List<String> texts = names("bulk").map(keys::key).toList();

        assertThat(texts.stream().map(keys::name))
                .containsExactlyElementsOf(names("bulk").toList());
        assertThat(texts).allSatisfy(text -> {
            Object key = KeyTexts.key(text);
            assertThat(key).isInstanceOf(KeyType.of(format).javaType());
            assertThat(KeyPartition.of(KeyType.of(format), key, KeyGroups.PARTITIONS))
                    .isEqualTo(KeyPartition.of(keys.name(text), KeyGroups.PARTITIONS));
        });
    }

    @Test
    void keys_of_any_type_suit_the_workload_and_its_clients() {
        KeyTable keys = new KeyTable(KeyFormat.ANY, List.of(ClientKind.PLAIN, ClientKind.PYTHON));

        assertThat(types(new KeyTable(KeyFormat.ANY, JAVA), "reg"))
                .containsOnly("string", "long", "uuid", "compact", "aware");
        assertThat(types(keys, "destroyed")).containsOnly("string", "long", "uuid", "aware");
        assertThat(types(keys, "reg")).containsOnly("string", "long", "uuid", "compact");
        assertThat(types(keys, "routed")).containsOnly("string");
        assertThat(types(keys, "table-mixed")).containsOnly("long");
        assertThat(new KeyTable(KeyFormat.TEXT, JAVA).key("table-mixed-0-1")).startsWith("[");
    }

    @ParameterizedTest
    @EnumSource
    void every_value_gives_its_text_back(ValueTexts values) {
        assertThat(names("c1.2"))
                .allSatisfy(text ->
                        assertThat(ValueTexts.text(values.stored(-7L, text))).isEqualTo(text));
    }

    @Test
    void an_order_that_is_not_the_whole_row_of_its_put_has_another_text() {
        String row = OrderRows.row(-7L, "c1.2-3");

        assertThat(List.of(OrderRows.put("c1.2-3"), row.replace("3.01", "3.005"), row.replace("C1.2-3", "C1.2-2")))
                .allSatisfy(document -> assertThat(OrderRows.text(document)).isEqualTo(document));
    }

    /** A Compact object of the schema 7 with the text "v". */
    private static byte[] compactRow() {
        ByteBuffer row = ByteBuffer.allocate(27)
                .put((byte) 1)
                .putInt(-55)
                .putLong(7)
                .putInt(5)
                .putInt(1);
        row.put((byte) 'v').put((byte) 0);
        CRC32 checksum = new CRC32();
        checksum.update(row.array(), 0, row.position());
        return row.putInt((int) checksum.getValue()).array();
    }

    @Test
    void a_value_whose_schema_is_not_stored_is_not_decoded() {
        assertThat(decoder.value(compactRow(), schema -> schema == 7)).isEqualTo("v");
        assertThat(decoder.value(compactRow(), schema -> false)).contains("the schema 7 is not stored");
    }

    @Test
    void a_value_with_any_byte_changed_is_not_decoded() {
        for (int index = 0; index < compactRow().length; index++) {
            byte[] row = compactRow();
            row[index]++;
            assertThat(decoder.value(row, schema -> true)).startsWith("undecodable");
        }
    }

    @Test
    void a_key_that_has_lost_its_partition_hash_is_not_decoded() {
        ByteBuffer key = ByteBuffer.allocate(15).putInt(9).putInt(-11).putInt(3);
        key.put("a@b".getBytes(StandardCharsets.UTF_8));

        assertThat(decoder.name(key.array())).isEqualTo("a@b");
        assertThat(decoder.name(key.putInt(0, 0).array())).startsWith("undecodable");
    }
}
