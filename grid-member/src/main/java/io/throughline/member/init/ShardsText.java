package io.throughline.member.init;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Edits the shards in the text of a throughline.yaml, and keeps its comments and layout. Each edit can be repeated, and throws a
 * {@link io.throughline.mapstore.GridConfigException} if the file's style does not allow it. Stateless.
 */
public final class ShardsText {

    private static final String SHARDS = "shards";

    private ShardsText() {}

    public static String withResharding(String yaml) {
        Map<Object, Object> wanted = DropIn.settingsOf(yaml);
        wanted.put("resharding", true);
        return MapsText.edit(
                yaml, wanted, text -> text.withSetting("resharding", "true").yaml(), "Add 'resharding: true'");
    }

    /** A shard that the file has already keeps its hosts. */
    public static String withShard(String yaml, ShardConfig shard) {
        List<String> hosts = shard.hosts().stream().map(HostAndPort::toString).toList();
        // YAML reads some names without quotes as numbers or truth values.
        String name = shard.name().matches("[a-z].*[-\\d].*") ? shard.name() : '"' + shard.name() + '"';
        String line = name + ": {hosts: [\"" + String.join("\", \"", hosts) + "\"]}";
        return MapsText.edit(
                yaml,
                changed(yaml, shards -> shards.putIfAbsent(shard.name(), Map.of("hosts", hosts))),
                text -> text.with(SHARDS, line),
                "Add '" + line + "' to its block shards");
    }

    public static String withoutShard(String yaml, String name) {
        return MapsText.edit(
                yaml,
                changed(yaml, shards -> shards.remove(name)),
                text -> text.without(SHARDS, name),
                "Take " + name + " out of its block shards");
    }

    private static Map<Object, Object> changed(String yaml, Consumer<Map<Object, Object>> change) {
        Map<Object, Object> settings = DropIn.settingsOf(yaml);
        Map<Object, Object> shards = DropIn.copyOf(settings.get(SHARDS));
        change.accept(shards);
        settings.put(SHARDS, shards);
        return settings;
    }
}
