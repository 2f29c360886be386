package io.throughline.member.init;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.member.config.YamlText;
import java.util.List;

/**
 * Edits the shards in the text of a throughline.yaml, and keeps its comments and layout. Each edit can be repeated, and throws a
 * {@link io.throughline.mapstore.GridConfigException} if the file's style does not allow it. Stateless.
 */
public final class ShardsText {

    private static final String SHARDS = "shards";

    private ShardsText() {}

    public static String withResharding(String yaml) {
        return new YamlText(yaml).with(List.of("resharding"), "true").yaml();
    }

    /** A shard that the file has already keeps its hosts. */
    public static String withShard(String yaml, ShardConfig shard) {
        return new YamlText(yaml).withEntry(SHARDS, entry(shard)).yaml();
    }

    /** Returns the shard's line in the list of shards. */
    public static String entry(ShardConfig shard) {
        List<String> hosts = shard.hosts().stream().map(HostAndPort::toString).toList();
        // YAML reads some names without quotes as numbers or truth values.
        String name = shard.name().matches("[a-z].*[-\\d].*") ? shard.name() : '"' + shard.name() + '"';
        return name + ": {hosts: [\"" + String.join("\", \"", hosts) + "\"]}";
    }

    public static String withoutShard(String yaml, String name) {
        return new YamlText(yaml).without(List.of(SHARDS, name)).yaml();
    }
}
