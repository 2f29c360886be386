package io.throughline.mapstore.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowDocumentsTest {

    private static final Column ID = new Column("id", "id", Kind.BIGINT, false, true, false);
    private static final KeyType KEYS = KeyType.of(KeyFormat.LONG);
    private static final RowDocuments DOCUMENTS = new RowDocuments(
            new TableShape(
                    "t",
                    false,
                    ID,
                    0,
                    false,
                    List.of(
                            ID,
                            column("day", Kind.DATE, false),
                            column("days", Kind.DATE, true),
                            column("clock", Kind.TIME, false),
                            column("local", Kind.TIMESTAMP, false),
                            column("instant", Kind.TIMESTAMPTZ, false),
                            column("bytes", Kind.BYTEA, false),
                            column("a", Kind.JSON, false),
                            column("b", Kind.JSON, false)),
                    false,
                    List.of(new TableShape.KeyPart(ID, 0, false))),
            KEYS);

    private static Column column(String name, Kind kind, boolean array) {
        return new Column(name, name, kind, array, false, true);
    }

    private static String written(Object value) throws InvalidRowException {
        return ((RowFields) DOCUMENTS
                        .check(KEYS.check(7L), value, Integer.MAX_VALUE)
                        .column())
                .json();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [1]                                  | not a JSON object
            {"nmae":1}                           | 'nmae' has no column
            {"a":1,"a":2}                        | 'a' twice
            {"id":8}                             | must be the key
            {"day":"01/02/2026"}                 | 2026-01-31
            {"day":"today"}                      | 2026-01-31
            {"day":"2026-01-02T10:00:00"}        | 2026-01-31
            {"days":[["2026-01-02"],["1.2.26"]]} | '1.2.26'
            {"days":"{1/2/2026}"}                | 2026-01-31
            {"clock":"10:00+02"}                 | 13:30:00
            {"local":"2026-01-02T10:00:00Z"}     | without an offset
            {"instant":"2026-01-02T10:00:00"}    | with an offset
            {"bytes":"AP8="}                     | hexadecimal
            """)
    void what_postgresql_would_misread_is_refused(String value, String cause) {
        assertThatThrownBy(() -> written(new HazelcastJsonValue(value))).hasMessageContaining(cause);
    }

    @Test
    void the_text_of_a_records_json_field_cannot_add_fields() {
        assertThatThrownBy(() -> written(GenericRecordBuilder.compact("T")
                        .setString("a", "1,\"b\":2")
                        .build()))
                .hasMessageContaining("in the field 'a'");
    }

    @Test
    void random_values_keep_their_text_and_damaged_ones_are_refused_with_a_code() throws InvalidRowException {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            String a = value(random, 3);
            String b = value(random, 3);
            String document = " { \"b\" :" + b + " ,\n\"id\":7,\"a\": " + a + "}";

            assertThat(written(new HazelcastJsonValue(document))).isEqualTo("{\"a\":" + a + ",\"b\":" + b + "}");

            String damaged = new StringBuilder(document)
                    .deleteCharAt(random.nextInt(document.length()))
                    .toString();
            assertThat(catchThrowable(() -> written(new HazelcastJsonValue(damaged))))
                    .matches(thrown -> thrown == null || thrown instanceof InvalidRowException);
        }
    }

    /** Jackson reads a text of more than 32,768 characters in pieces. */
    private static String value(Random random, int depth) {
        List<String> plain = List.of(
                "1.500",
                "-0",
                "1e400",
                "null",
                "true",
                "\"\"",
                "\"\\ud800\\\"}]é😀\"",
                "\"" + "x".repeat(random.nextInt(50) == 0 ? 40_000 : 5) + "\"");
        return switch (depth == 0 ? 0 : random.nextInt(4)) {
            case 1 -> "[ " + value(random, depth - 1) + "," + value(random, depth - 1) + "]";
            case 2 -> "{\"x\" : " + value(random, depth - 1) + " }";
            default -> plain.get(random.nextInt(plain.size()));
        };
    }
}
