package io.throughline.cli.shards;

import io.throughline.mapstore.config.HostAndPort;

/**
 * One PostgreSQL server of a shard.
 *
 * @param name such as {@code shard-1/node-2}, or {@code shard-1/db1:5432} for a server that {@code ./grid up} does not run
 * @param local whether {@code ./grid up} runs it
 * @param pid 0 if it is not known
 */
public record ShardNode(String name, HostAndPort host, boolean local, long pid) {

    String shard() {
        return name.substring(0, name.indexOf('/'));
    }

    public static ShardNode elsewhere(String shard, HostAndPort host) {
        return new ShardNode(shard + "/" + host, host, false, 0);
    }
}
