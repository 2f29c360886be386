package io.throughline.mapstore;

/**
 * How one member reads the changes that others make on one shard.
 *
 * @param lagSeconds the time since the moment up to which all changes are proven to be seen. It is normally below 3, because the proof
 *     includes the member's heartbeat. Kept entries are served only while it is below the time to live.
 * @param problem why changes are not seen at once, and what to do; empty if they are
 * @param leasesEnded how often a partition's entries had to be dropped because a change might have been missed
 * @param mismatches how many of the sampled entries differed from their rows
 */
public record FeedStatus(String shard, double lagSeconds, String problem, long leasesEnded, long mismatches) {}
