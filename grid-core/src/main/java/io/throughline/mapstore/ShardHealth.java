package io.throughline.mapstore;

/**
 * How a shard looked to one probe.
 *
 * @param writable whether it acknowledges writes
 * @param primary {@code host:port}, empty where none was found
 * @param synchronousStandbys connected physical standbys that can acknowledge a commit; 0 unless {@code durability} is {@code standbys}
 * @param streamingStandbys connected physical standbys; 0 unless {@code durability} is {@code standbys}
 * @param reason why it is not writable. If it is writable, this is a warning, or empty when all is well
 */
public record ShardHealth(
        String shard,
        boolean writable,
        String primary,
        int synchronousStandbys,
        int streamingStandbys,
        String reason) {}
