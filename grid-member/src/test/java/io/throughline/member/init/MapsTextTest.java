package io.throughline.member.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MapsTextTest {

    private static final String MAP = "'orders': {table: 'orders', value-format: json, shard: main}";

    /** What stands between « and » is added. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "maps:\n  kv: {value-format: text} # mine\n«  MAP\n»\n# About writes\nwrite: {timeout: 9s}\n",
                "# 🍵🍵🍵 maps:\n'maps':\n    kv:\n        value-format: text\n        # schema: kv\n«    MAP\n»members: 1\n",
                "maps:\n  kv:\n# a note\n\n    value-format: text«\n  MAP\n»",
                "maps:\n  kv: {\n    value-format: text\n  }\n«  MAP\n»",
                "maps:\n  kv:\n    value-format: >-\n      text\n«  MAP\n»members: 1\n",
                "maps: {«MAP, »kv: {value-format: text}} # {mine}\n",
                "maps: {«MAP»}\n",
                "maps: # none yet\n«  MAP\n»members: 1\n",
                "undeclared-maps: store\n«\nmaps:\n  MAP\n»"
            })
    void a_map_is_added_and_every_other_character_stays(String file) {
        assertThat(new MapsText(file.replaceAll("«[^»]*»", ""))
                        .withTable("orders", "main")
                        .yaml())
                .isEqualTo(file.replaceAll("[«»]", "").replace("MAP", MAP));
    }

    @Test
    void a_name_that_is_taken_gets_the_schema_and_then_a_number() {
        List<String> tables = List.of("sales.orders", "orders", "\"Old.Sales\".orders", "kv", "\"it's\"");
        MapsText text = new MapsText("maps: {kv: {value-format: text}, public.kv: {value-format: text}}");
        for (String table : tables) {
            text = text.withTable(table, "main");
        }

        assertThat(tables.stream().map(text::mapOn).flatMap(Optional::stream))
                .containsExactly("orders", "public.orders", "Old.Sales.orders", "public.kv-2", "it's");
    }

    @Test
    void a_table_gets_no_second_map_under_another_spelling() {
        MapsText text = new MapsText("maps: {mine: {table: orders}}");

        assertThat(text.withTable("PUBLIC.\"orders\"", "main")).isEqualTo(text);
        assertThat(text.mapOn("\"Orders\"")).isEmpty();
        assertThatThrownBy(() -> text.withTable("a\nb", "main")).hasMessageContaining("control characters");
    }
}
