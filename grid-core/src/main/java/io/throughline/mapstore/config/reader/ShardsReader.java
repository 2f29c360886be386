package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.HostSyntax;
import io.throughline.mapstore.config.ShardConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads {@code shards}. */
final class ShardsReader {

    private final Map<String, String> shardByHost = new HashMap<>();

    List<ShardConfig> read(Section root) {
        List<ShardConfig> shards = new ArrayList<>();
        root.named(Keys.SHARDS, false).forEach((name, section) -> shards.add(shard(name, section)));
        if (shards.size() > ShardConfig.MOST_SHARDS) {
            root.problem(
                    Keys.SHARDS,
                    "names " + shards.size() + " shards; " + ShardConfig.MOST_SHARDS + " at most, as every member"
                            + " holds a pool of connections to each");
        }
        return shards;
    }

    private ShardConfig shard(String name, Section section) {
        ShardConfig shard = new ShardConfig(name, hosts(section, name));
        section.refuseUnknownKeys();
        return shard;
    }

    private List<HostAndPort> hosts(Section section, String shard) {
        List<Section.Item> items = section.items(Keys.HOSTS);
        if (items.size() > ShardConfig.MOST_HOSTS) {
            section.problem(
                    Keys.HOSTS,
                    "names " + items.size() + " hosts; " + ShardConfig.MOST_HOSTS
                            + " at most, as each is tried in turn when the primary is looked for");
        }
        List<HostAndPort> hosts = new ArrayList<>();
        items.forEach(item -> host(item, shard, hosts));
        return hosts;
    }

    private void host(Section.Item item, String shard, List<HostAndPort> hosts) {
        try {
            HostAndPort host = HostSyntax.parse(item.text());
            String other = shardByHost.putIfAbsent(host.toString().toLowerCase(Locale.ROOT), shard);
            if (other != null) {
                item.problem(host + " is listed "
                        + (other.equals(shard) ? "twice" : "for " + other + " too; a node belongs to one shard"));
            }
            hosts.add(host);
        } catch (IllegalArgumentException e) {
            item.problem(String.valueOf(e.getMessage()));
        }
    }
}
