package io.throughline.mapstore.row;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import java.io.File;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpectedRowTest {

    private static boolean matches(Kind kind, String expected, String row) {
        return new ExpectedRow(
                        List.of(new Column("a", "a", kind, false, false, true)), new HazelcastJsonValue(expected))
                .matches(new HazelcastJsonValue(row));
    }

    @Test
    void two_spellings_match_only_if_they_are_in_one_group() throws IOException {
        for (JsonNode vector : new ObjectMapper().readTree(new File("../clients/vectors/equal-fields.json"))) {
            Kind kind = Kind.valueOf(vector.path("kind").asText());
            Map<String, JsonNode> groups = new HashMap<>();
            vector.path("groups")
                    .forEach(group -> group.forEach(text -> groups.put("{\"a\":" + text.asText() + "}", group)));

            groups.forEach((one, left) -> groups.forEach((other, right) -> assertThat(matches(kind, one, other))
                    .as("%s: %s and %s", kind, one, other)
                    .isEqualTo(left.equals(right))));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"a\":null,\"b\":null}", "[]", "null", "{\"a\":null", ""})
    void a_value_with_other_fields_does_not_match(String expected) {
        assertThat(matches(Kind.TEXT, expected, "{\"a\":null}")).isFalse();
    }
}
