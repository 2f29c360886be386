package io.throughline.mapstore.config;

import io.throughline.mapstore.config.text.Forms;
import java.util.List;
import java.util.Optional;

/**
 * @param hosts the primary and its standbys, in any order: whichever is primary is found at each connect
 */
public record ShardConfig(String name, List<HostAndPort> hosts) {

    public static final int MOST_SHARDS = 64;
    public static final int MOST_HOSTS = 9;

    public ShardConfig {
        hosts = List.copyOf(hosts);
    }

    /** Returns a sentence if throughline.yaml would not accept this name. */
    public static Optional<String> faultOfName(String name) {
        return Forms.SHARD.objection(name).map(objection -> "The shard's name " + objection + ".");
    }
}
