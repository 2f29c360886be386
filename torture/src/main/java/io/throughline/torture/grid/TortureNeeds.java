package io.throughline.torture.grid;

import io.throughline.mapstore.config.ReadFrom;
import java.time.Duration;

/**
 * What a grid has to have so that it can be struck by some faults.
 *
 * @param network between the members, that can be cut
 * @param disks small ones of their own beneath a shard's nodes
 * @param clocks of members, that can be set
 * @param readFrom whom its members ask after a miss
 * @param ttl the time to live of its map
 */
public record TortureNeeds(boolean network, boolean disks, boolean clocks, ReadFrom readFrom, Duration ttl) {}
