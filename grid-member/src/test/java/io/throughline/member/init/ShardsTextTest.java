package io.throughline.member.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardsTextTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# top\nshards:\n  a:  # first\n    hosts: [\"a:1\"] # here\n  b:\n    hosts: [\"b:1\"]\n\n# our maps\nmaps: {}\n",
                "shards:\r\n    a:\r\n      hosts:\r\n      - a:1\r\n    b:\r\n      hosts:\r\n      - b:1\r\n# our maps\r\nmaps: {}\r\n",
                "shards: {a: {hosts: ['a:1']}, b: {hosts: ['b:1']}}\n# our maps\nmaps:\n  x: &same {value-format: text}\n\n  z: *same\n"
            })
    void edits_keep_comments_and_layout_and_can_be_repeated(String yaml) {
        for (String name : List.of("shard-3", "no", "010")) {
            ShardConfig shard = new ShardConfig(name, List.of(new HostAndPort("::1", 5432)));
            String added = ShardsText.withShard(yaml, shard);
            assertThat(ShardsText.withShard(added, shard)).isEqualTo(added).contains("[::1]:5432");
            assertThat(ShardsText.withoutShard(added, name)).isEqualTo(yaml);
            assertThat(ShardsText.withoutShard(yaml, name)).isEqualTo(yaml);
        }
        assertThat(ShardsText.withoutShard(yaml, "b"))
                .contains("a:1", "# our maps")
                .doesNotContain("b:");
        assertThat(ShardsText.withResharding(yaml + "# others\nundeclared-maps: refuse\n"))
                .containsPattern("# others\\Rundeclared");
        assertThat(ShardsText.withResharding(yaml).split("resharding: true\\R", -1))
                .hasSize(2)
                .satisfies(parts -> assertThat(String.join("", parts)).isEqualTo(yaml));
    }
}
